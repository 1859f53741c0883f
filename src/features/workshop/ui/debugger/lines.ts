/** What the editor shows of a step, and where the lines of the attacked code are after an edit. */
import { withoutMarks } from '../../../../session/narration/text/values.ts';
import type { ShownNote, ShownStep, ShownValue } from '../../model/recording.ts';
import type { LineResult, MarkedLine } from '../editor/marks.ts';

/** Null for a line that an edit may have changed. */
export type LineMap = (line: number) => number | null;

const MAX_RESULTS = 5;
const MAX_CHARACTERS = 160;

/** Only the lines above the first difference and below the last one are known to be the same. */
export function mapLines(from: string, to: string): LineMap {
  const [old, now] = [from.split('\n'), to.split('\n')];
  const shared = Math.min(old.length, now.length);
  let [head, tail] = [0, 0];
  while (head < shared && old[head] === now[head]) head++;
  while (head + tail < shared && old.at(-1 - tail) === now.at(-1 - tail)) tail++;
  return (line) => (line <= head ? line : line > old.length - tail ? line + now.length - old.length : null);
}

/** A call of a step by its index, or all of them together. */
export type CallChoice = number | 'all';

/** The step with only the lines and the results of the chosen call. */
export function narrowToCall(step: ShownStep, choice: CallChoice): ShownStep {
  if (choice === 'all') return step;
  const notes = step.notes.filter(({ call }) => call === choice);
  return { ...step, lines: step.calls[choice]?.lines ?? [], notes };
}

/** "isQuorum, call 2 of 3", or only the name of a function that ran once. */
export function nameCalls({ calls }: ShownStep): string[] {
  return calls.map((call) => {
    const name = call.name || 'a function without a name';
    const alike = calls.filter((other) => other.name === call.name);
    return alike.length === 1 ? name : `${name}, call ${alike.indexOf(call) + 1} of ${alike.length}`;
  });
}

export function markStep(step: ShownStep, values: readonly ShownValue[], place: LineMap): MarkedLine[] {
  return step.lines.flatMap((recorded) => {
    const line = place(recorded);
    return line === null ? [] : { line, look: 'pointed', results: listResults(step, recorded, values) };
  });
}

/** A line may run several times in a step. It shows its last few different results. */
export function listResults(step: ShownStep, line: number, values: readonly ShownValue[]): LineResult[] {
  const notes = step.notes.filter((note) => note.line === line);
  const results = notes.flatMap((note, at): [string, LineResult][] => {
    const before = notes[at - 1];
    const isSaid =
      note.kind === 'condition' ? note.code.replace(/^!/, '') === before?.code : note.value === before?.value;
    if (before?.kind === 'call' && note.kind !== 'call' && isSaid) return [];
    const text = withoutMarks(describeResult(note, values[note.value]?.text ?? ''));
    const short = text.length > MAX_CHARACTERS ? `${text.slice(0, MAX_CHARACTERS)}…` : text;
    return text === ''
      ? []
      : [[note.code + short, { text: short, isTrue: note.kind === 'condition' && note.isTrue }]];
  });
  const last = [...new Map(results.reverse()).values()].reverse();
  return last.length > MAX_RESULTS ? [{ text: '…', isTrue: false }, ...last.slice(-MAX_RESULTS)] : last;
}

function describeResult({ kind, code, compared, isTrue }: ShownNote, value: string): string {
  if (kind === 'condition') return `${isTrue ? '✓' : '✕'} ${compared || code}`;
  if (kind === 'call') return `${code.replace(/\(.*/, '')}(…) → ${value}`;
  if (kind === 'return') return value === 'undefined' ? 'returns' : `returns ${value}`;
  return kind === 'value' ? `${code} = ${value}` : '';
}
