/** A file of voting powers can hold several lists or several likely columns. The user says which is meant. */
import type { Checked, Refused } from '../problem.ts';
import type { List } from './list.ts';

/** The user's answers so far. Each is the `answer` of an option, or what was typed on the command line. */
export interface PowersChoice {
  readonly list?: string | undefined;
  readonly column?: string | undefined;
}

export interface PowersQuestion {
  readonly subject: keyof PowersChoice;
  /** The likely options come first. There is at least one. */
  readonly options: readonly PowersOption[];
  /** The answer that the file's own names point to. The command line cannot ask, so it takes this one. */
  readonly presumed: string | undefined;
}

export interface PowersOption {
  readonly answer: string;
  readonly label: string;
  readonly preview: ListPreview;
}

/** The first rows of a list. */
export interface ListPreview {
  readonly names: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** A refusal that an answer to its question settles. */
export interface Undecided extends Refused {
  readonly question: PowersQuestion;
}

export type CheckedOrUndecided<T> = Checked<T> | Undecided;

const PREVIEW_ROWS = 3;

/** @param columns the positions of the columns to show; absent: all */
export function previewOf({ header, rows }: List, columns?: readonly number[]): ListPreview {
  const shown = columns ?? [...(header ?? rows[0]?.cells ?? []).keys()];
  return {
    names: shown.map((at) => header?.[at] || `column ${at + 1}`),
    rows: rows.slice(0, PREVIEW_ROWS).map(({ cells }) => shown.map((at) => String(cells[at] ?? ''))),
  };
}
