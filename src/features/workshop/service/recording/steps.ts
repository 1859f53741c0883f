/** Describes one recorded step for the debugger, with messages and values as the student's code sees them. */
import { numberCalls } from '../../../../assembly/custom/calls.ts';
import { CUT, copyValue, type RecordedStep } from '../../../../assembly/custom/recorder.ts';
import { isRecord } from '../../../../core/kernel/crypto/signed.ts';
import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import type { ReplicaEvent } from '../../../../core/kernel/trace.ts';
import type { CodeNote } from '../../../../core/kernel/verdicts/source.ts';
import { digestOfValue } from '../../../../core/kernel/verdicts/values.ts';
import { joinWithAnd } from '../../../../core/text/names.ts';
import type { SmallState } from '../../../../protocols/kit/small/replica.ts';
import { withoutMarks } from '../../../../session/narration/text/values.ts';
import { recordingLimits as limits, type ShownNote, type ShownStep } from '../../model/recording.ts';
import { cutText, summarise, summariseContent, type ValueTable } from './values.ts';

/** Gives a message of the network the form in which a handler gets it. */
export type MessageReader = (message: object) => Readonly<Record<string, unknown>>;

export function describeStep(
  event: ReplicaEvent,
  step: RecordedStep,
  read: MessageReader,
  table: ValueTable,
  isBroadcast: boolean,
): Omit<ShownStep, 'at'> {
  const { input, notes, omittedLogs, isCut } = step;
  // Every protocol of the workshop is written with the small API.
  const [before, after] = [step.before, step.after ?? step.before] as [SmallState, SmallState];
  const message = input.kind === 'message' ? read(Object(input.message)) : null;
  const happens = input.kind === 'timer' ? 'times out' : 'starts';
  const cause = message ? `receives ${summariseContent(message)} from R${message.from}` : happens;
  const groups = [...groupBy(after.inbox.map(read), summariseContent).values()].sort(
    ([a], [b]) => Number(b.view ?? 0) - Number(a.view ?? 0),
  );
  const callOf = numberCalls(notes);
  table.work += after.inbox.length;
  return {
    event: event.index,
    replica: event.replica,
    cause: cutText(`R${event.replica} ${cause}.`),
    effect: cutText(
      describeEffects(
        event,
        step,
        read,
        before.decided && !isBroadcast,
        isBroadcast ? 'delivers' : 'decides',
      ),
    ),
    acts: event.effects.length > 0,
    message: message && table.add(message),
    state: compareStates(before, after, table),
    received: cutList<unknown>(groups, CUT).map((group) => table.add(group)),
    lines: listLines(notes),
    calls: [...groupBy([...notes.keys()], (at) => callOf[at]).values()].map((indexes) => {
      const own = indexes.flatMap((at) => notes[at] ?? []);
      return { name: own[0]?.within ?? '', lines: listLines(own) };
    }),
    notes: notes.flatMap((note, at) =>
      isRepeated(note, notes[at + 1]) ? [] : describeNote(note, callOf[at] ?? 0, table),
    ),
    logs: notes.filter(({ kind }) => kind === 'log').map(describeLog),
    omittedLogs,
    isCut,
  };
}

function listLines(notes: readonly CodeNote[]): number[] {
  return [...new Set(notes.map(({ line }) => line))].slice(0, limits.notes);
}

function cutList<T>(list: readonly T[], last: T): readonly T[] {
  return list.length > limits.parts ? [...list.slice(0, limits.parts - 1), last] : list;
}

function describeEffects(
  { effects }: ReplicaEvent,
  { error, notes, input }: RecordedStep,
  read: MessageReader,
  hasDecided: boolean,
  verb: string,
): string {
  if (error !== null) return 'The code stops with an error, so none of its changes are kept.';
  if (notes.length === 0 && effects.length === 0 && input.kind === 'message')
    return hasDecided
      ? 'It has already decided, so no handler runs.'
      : 'The message is a repeat or is invalid, so no handler runs.';
  const decides = effects.some(({ kind }) => kind === 'commit');
  const actions = effects.flatMap((effect) => {
    if (effect.kind === 'broadcast') return `broadcasts ${summariseContent(read(effect.message))}`;
    if (effect.kind === 'send') return `sends ${summariseContent(read(effect.message))} to R${effect.to}`;
    if (effect.kind === 'commit')
      return `${verb} ${summarise(effect.digest === digestOfValue(0) ? 'A' : 'B')}`;
    if (effect.kind === 'arm') return 'starts its timer';
    return effect.kind === 'disarm' && !decides ? 'stops its timer' : [];
  });
  return actions.length === 0 ? 'It sends nothing.' : `It ${joinWithAnd(actions)}.`;
}

function compareStates(before: SmallState, after: SmallState, table: ValueTable): ShownStep['state'] {
  const listFields = ({ view, state }: SmallState): ReadonlyMap<string, unknown> =>
    new Map([['me.view', view], ...Object.entries(isRecord(state) ? state : { 'me.state': state })]);
  const [old, now] = [listFields(before), listFields(after)];
  const rows = [...new Set([...old.keys(), ...now.keys()])].map((name) => ({
    name,
    values: [old.get(name), now.get(name)],
  }));
  return cutList(rows, { name: '…', values: [CUT, CUT] }).map(({ name, values: [first, second] }) => ({
    name: cutText(name),
    before: table.add(copyValue(first)),
    after: table.add(copyValue(second)),
    // A change may lie in the part that a copy leaves out.
    isChanged: JSON.stringify(first) !== JSON.stringify(second),
  }));
}

/** `const votes = me.got(…)` needs to show its list only once. */
function isRepeated(note: CodeNote, next: CodeNote | undefined): boolean {
  const isStored = note.kind === 'call' && /^\w+\.got\([^()]*\)$/.test(note.code) && next?.kind === 'value';
  return isStored && summarise(note.value) === summarise(next.value);
}

function describeNote(
  { kind, line, depth, code, value, compared }: CodeNote,
  call: number,
  table: ValueTable,
): ShownNote[] {
  if (kind === 'line' || kind === 'log') return [];
  const sides = compared ? `${summarise(compared[0])} ${compared[1]} ${summarise(compared[2])}` : '';
  return [
    {
      kind,
      line,
      depth,
      call,
      code,
      value: table.add(value),
      compared: cutText(sides),
      isTrue: Boolean(value),
    },
  ];
}

function describeLog({ line, value }: CodeNote): ShownStep['logs'][number] {
  const texts = [value]
    .flat()
    .map((part) => (typeof part === 'string' ? part : withoutMarks(summarise(part))));
  return { line, text: cutText(texts.join(' ')) };
}
