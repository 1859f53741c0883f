/**
 * Summarises the events between two moments for the live region: acts and faults, new views, committed slots.
 * It reads the marks of the scrubber.
 */
import type { Slot } from '../../../core/kernel/ids.ts';
import { formatCount } from '../../../core/text/names.ts';

/** Up to this many texts of one kind are read in full. */
const WHOLE = 2;

/** The parts of a run's description that summaries read. */
export interface MarkedRun {
  readonly marks: readonly Mark[];
  readonly protocol: { readonly viewWord?: string };
  readonly task?: object;
}

/** An event with a mark on the scrubber. */
interface Mark {
  readonly kind: string;
  readonly cursor: number;
  /** The slot of a commit. */
  readonly number?: Slot;
  readonly text: string;
}

/** Everything, for a long move. */
export function moveSummary(
  { marks, protocol, task }: MarkedRun,
  from: number,
  to: number,
): readonly string[] {
  const between = within(marks, from, to);
  return [...faults(between), ...views(between, protocol.viewWord), ...(task ? [] : commits(between))];
}

/** For a delivery, whose own sentence already reports the committed slots. */
export function roundSummary({ marks, protocol }: MarkedRun, from: number, to: number): readonly string[] {
  const between = within(marks, from, to);
  return [...faults(between), ...views(between, protocol.viewWord)];
}

function within(marks: readonly Mark[], from: number, to: number): readonly Mark[] {
  return marks.filter(({ cursor }) => cursor > from && cursor <= to);
}

/** "R3 crashes"; "5 actions and faults, the last: R3 crashes" */
function faults(marks: readonly Mark[]): readonly string[] {
  const texts = marks.filter(({ kind }) => kind === 'fault').map(({ text }) => text);
  if (texts.length <= WHOLE) return texts;
  return [`${formatCount(texts.length, 'action or fault', 'actions and faults')}, the last: ${texts.at(-1)}`];
}

/** "view 1, led by R1, began"; "3 views began, the last is view 3, led by R3" */
function views(marks: readonly Mark[], viewWord = 'view'): readonly string[] {
  const texts = marks.filter(({ kind }) => kind === 'view').map(({ text }) => text);
  const last = texts.at(-1);
  if (last === undefined) return [];
  if (texts.length === 1) return [`${last}, began`];
  return [`${formatCount(texts.length, viewWord)} began, the last is ${last}`];
}

/** "slot 3 was committed", "slots 3 to 7 were committed", "4 slots were committed" */
function commits(marks: readonly Mark[]): readonly string[] {
  const slots = marks.flatMap(({ kind, number }) =>
    kind === 'commit' && number !== undefined ? [number] : [],
  );
  const [first] = slots;
  if (first === undefined) return [];
  if (slots.length === 1) return [`slot ${first} was committed`];
  const inRow = slots.every((slot, index) => slot === first + index);
  const which = inRow ? `slots ${first} to ${first + slots.length - 1}` : formatCount(slots.length, 'slot');
  return [`${which} were committed`];
}

/** Results that clients accepted between two cursors. */
export function acceptedResults(marks: readonly Mark[], from: number, to: number): readonly Mark[] {
  return within(marks, from, to).filter(({ kind }) => kind === 'accepted');
}

/** "c0 accepts a result"; "clients accepted 5 results" */
export function answeredWords(marks: readonly Mark[]): string {
  const [first] = marks;
  if (first !== undefined && marks.length === 1) return first.text;
  return `clients accepted ${formatCount(marks.length, 'result')}`;
}
