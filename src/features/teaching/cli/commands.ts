/** A teacher's commands, in the order of the help. */
import { play } from '../editor/cli/play.ts';
import { grade } from '../grading/cli/grade.ts';
import { quiz } from '../quiz/cli/quiz.ts';
import { scorm, zip } from '../sites/cli/packages.ts';

export { fileKinds } from '../files/cli/file-kinds.ts';

export const commands = [play, grade, quiz, scorm, zip];
