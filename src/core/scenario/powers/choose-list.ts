/** Chooses among the lists of a file: the tables of a Markdown document, or the lists in JSON. */
import { limits } from '../limits.ts';
import { accept, type Checked, formatList, refuse, show } from '../problem.ts';
import type { List } from './list.ts';
import { type CheckedOrUndecided, type PowersOption, previewOf } from './question.ts';

export interface FoundList {
  /** A JSON pointer, or the number of a table. */
  readonly id: string;
  /** The place in the file, for a sentence: "/result/current", or "table 2". */
  readonly place: string;
  readonly list: Checked<List>;
  /** Whether it stands where such files keep their validators. If not, a notice names its place. */
  readonly isInUsualPlace: boolean;
}

export interface FoundLists {
  readonly all: readonly FoundList[];
  /** Those that may be the validators. There is at least one. */
  readonly likely: readonly FoundList[];
  /** The one among them that the file presents as its main list. */
  readonly main?: FoundList | undefined;
}

/** @param answer the id of a list; the end of a JSON pointer is enough if no other list has it */
export function chooseList(
  { all, likely, main }: FoundLists,
  answer: string | undefined,
): CheckedOrUndecided<List> {
  const [chosen, second] = answer === undefined ? likely : findAnswered(all, answer);
  if (chosen !== undefined && second === undefined) return withPlaceNamed(chosen, likely);
  if (likely.length > limits.powerChoices)
    return refuse(
      `expected at most ${limits.powerChoices} lists, found ${likely.length}, at the end of the text`,
    );
  const places = formatList(likely.map(({ place }) => place));
  const problem =
    answer === undefined
      ? `expected one list of validators, found ${likely.length}, at ${places}`
      : `expected the name of one list, found ${show(answer)}, and the lists are at ${places}`;
  const presumed = answer === undefined ? main?.id : undefined;
  return { ...refuse(problem), question: { subject: 'list', options: likely.map(toOption), presumed } };
}

function findAnswered(all: readonly FoundList[], answer: string): readonly FoundList[] {
  const exact = all.filter(({ id, place }) => id === answer || place === answer);
  return exact.length > 0 ? exact : all.filter(({ id }) => id.endsWith(`/${answer}`));
}

function withPlaceNamed(chosen: FoundList, likely: readonly FoundList[]): Checked<List> {
  const others = likely.filter((other) => other !== chosen).map(({ place }) => place);
  if (!chosen.list.ok || (chosen.isInUsualPlace && others.length === 0)) return chosen.list;
  const list = chosen.list.value;
  const leftOut = others.length === 0 ? '' : `, and not from ${formatList(others)}`;
  const notice = `the validators are read from ${chosen.place}${leftOut}`;
  return accept({ ...list, notices: [notice, ...list.notices] });
}

function toOption({ id, place, list }: FoundList): PowersOption {
  if (!list.ok) return { answer: id, label: place, preview: { names: [], rows: [] } };
  const count = list.value.rows.length;
  const label = `${place} (${count} ${count === 1 ? 'row' : 'rows'})`;
  return { answer: id, label, preview: previewOf(list.value) };
}
