/** The tools of a teacher: the editor, assignments, quizzes and grading. */
import type { Feature } from '../../registry/feature.ts';

export const teaching: Feature = { id: 'teaching', order: 6, commands: 'teaching' };
