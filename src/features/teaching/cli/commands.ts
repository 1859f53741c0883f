/** A teacher's commands, in the order of the help. */
import type { FileKind } from '../../../cli/file-kinds.ts';
import { play } from '../editor/cli/command.ts';
import { grade } from '../grading/cli/command.ts';
import { quiz } from '../quiz/cli/command.ts';
import { scorm, zip } from '../sites/cli/commands.ts';

export const commands = [play, grade, quiz, scorm, zip];

export async function loadFileKinds(): Promise<readonly FileKind[]> {
  return (await import('../files/cli/file-kinds.ts')).fileKinds;
}
