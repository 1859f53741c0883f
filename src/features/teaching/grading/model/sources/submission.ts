/** One file, row or link of a download: a hand-in, or why it is none. */
import { refuse } from '../../../../../core/scenario/problem.ts';
import type { HandInFile } from '../../../../course/challenges/model/hand-in.ts';
import type { Sender } from './sender.ts';

export interface Submission {
  /** The file, with the path in a zip or the line of a table. */
  readonly source: string;
  readonly sender: Sender;
  readonly file: HandInFile;
  /** Why it cannot be a student's work, such as a receipt of the course site. */
  readonly ignored?: string;
  /** The content of a script. Its `file` is a refusal, because code cannot be replayed. */
  readonly code?: { readonly text: string; readonly isZipped: boolean };
  /** Only when code is graded: a key that is equal for all files of one student. */
  readonly owner?: string;
}

/** The problem of a text without any trace of a hand-in, such as a comment. */
export const NO_HAND_IN = 'expected a submission or its link, found neither';

/** Empty if the file states no name that can be read. */
export function typedName(file: HandInFile): string {
  return file.ok ? file.value.handIn.name : (file.newer?.name ?? '');
}

export function ignoredAt(source: string, reason: string): Submission {
  return { source, sender: { texts: [] }, file: refuse(reason), ignored: reason };
}
