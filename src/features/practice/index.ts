/** "Be a replica", and the questions of exams. */
import type { Feature } from '../../registry/feature.ts';

export const practice: Feature = { id: 'practice', order: 2 };
