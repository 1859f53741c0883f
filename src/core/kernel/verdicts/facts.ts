/**
 * Builds verdicts that remember facts by name, such as "leader of 3", and judge what correct replicas do. A
 * protocol lists each with its promise.
 */

import type { Commit } from '../effect.ts';
import type { ReplicaId, Slot } from '../ids.ts';
import type { Message, Vote } from '../message.ts';
import { stated } from '../message-template.ts';
import type { CommandEvent, ReplicaEvent } from '../trace.ts';
import { alwaysProperty, type Violation } from './always.ts';
import type { Property, World } from './property.ts';

/** A name that begins with a number is a fact of that slot. It is forgotten when the slot is old. */
export type Facts = Map<string, string | number>;

/**
 * Facts are kept for this many slots behind the first replica, and as many around one that lags behind. If a
 * replica executes a forgotten slot, the verdict says that it does not know.
 */
export const slotsKept = 512;

interface Memory<R> {
  readonly facts: Facts;
  readonly records: Map<'shared', R>;
  /** The lowest and the highest slot that have lost facts, and the slot at which that was last due. */
  readonly forgotten: Map<'from' | 'to' | 'at', Slot>;
}

/** A sentence alone accuses the replica of the event. */
export type FactJudge<R = undefined> = (
  facts: Facts,
  event: ReplicaEvent,
  world: World,
  record: RecordChange<R>,
) => Violation | string | null;

/**
 * By name: what the verdict promises while nothing is violated, the rule that judges an event, and, if it
 * needs only some events, what it reads besides commits.
 */
export type FactRules<R = undefined> = Readonly<
  Record<string, readonly [promise: string, judge: FactJudge<R>, reads?: Property['reads']]>
>;

/** An immutable record that several verdicts read. Each event changes it once, for all of them. */
export interface SharedRecord<R> {
  readonly first: R;
  after(before: R, event: ReplicaEvent | CommandEvent): R;
}

/** A shared record before and after the event that is judged. */
export interface RecordChange<R> {
  readonly before: R;
  readonly after: R;
}

/** The number of disks that the replica has lost. Facts about what it stores belong to one disk. */
export function disksLost(facts: Facts, replica: ReplicaId): number {
  return Number(facts.get(`disks lost by ${replica}`) ?? 0);
}

/**
 * Makes verdicts that remember facts by name, and judge what correct replicas do.
 * @param honest the rules that also judge a replica after it lost its disk; the others judge correct ones
 * @param shared a record that follows the events which a verdict reads, and which its rule gets too
 */
export function factProperties<R = undefined>(
  protocol: string,
  rules: FactRules<R>,
  honest: readonly string[] = [],
  shared?: SharedRecord<R>,
): readonly Property[] {
  const follow = createFollower(shared);
  return Object.entries(rules).map(([name, [promise, judge, reads]]) =>
    alwaysProperty<Memory<R>>(
      {
        id: `${protocol}/${name}`,
        promise,
        reads: reads && ['commit', ...reads],
        judge(memory, event, world, admit) {
          const { facts, records } = memory;
          if (event.kind === 'command') {
            countDisk(facts, event);
            follow(records, event);
          }
          if (event.kind !== 'replica') return null;
          if (honest.includes(name) ? world.hasLied(event.replica) : !world.isCorrect(event.replica))
            return null;
          const found = judge(facts, event, world, follow(records, event));
          for (const effect of event.effects) {
            if (effect.kind !== 'commit') continue;
            if (isForgotten(memory, effect.slot))
              admit?.(`That is unknown for slot ${effect.slot}, which was too old to be checked again.`);
            if (effect.slot % slotsKept === 0) forgetBefore(memory, effect.slot, world);
          }
          return typeof found === 'string' ? { replicas: [event.replica], because: found } : found;
        },
      },
      { facts: new Map(), records: new Map(), forgotten: new Map() },
    ),
  );
}

/** Moves one verdict's record past an event. The verdicts after the first one get the same result. */
function createFollower<R>(shared: SharedRecord<R> | undefined) {
  // Without a shared record, `R` is undefined.
  let change = { before: shared?.first, after: shared?.first } as RecordChange<R>;
  let last: ReplicaEvent | CommandEvent | null = null;
  return (records: Map<'shared', R>, event: ReplicaEvent | CommandEvent): RecordChange<R> => {
    if (shared === undefined) return change;
    const before = records.get('shared') ?? shared.first;
    if (event !== last || before !== change.before) change = { before, after: shared.after(before, event) };
    last = event;
    if (change.after !== before) records.set('shared', change.after);
    return change;
  };
}

function countDisk(facts: Facts, { command, refused }: CommandEvent): void {
  if (command.do !== 'lose-disk' || refused !== null) return;
  facts.set(`disks lost by ${command.replica}`, disksLost(facts, command.replica) + 1);
}

/** Called by each replica for the same slots, and done once for each. */
function forgetBefore({ facts, forgotten }: Memory<unknown>, newest: Slot, world: World): void {
  if ((forgotten.get('at') ?? 0) >= newest) return;
  forgotten.set('at', newest);
  const old = newest - slotsKept;
  const executed = Array.from({ length: world.replicas }, (_, id) => world.executedSlot?.(id) ?? newest);
  const lagging = executed.filter((own, id) => own <= old && !world.hasLied(id));
  let from = forgotten.get('from') ?? Number.POSITIVE_INFINITY;
  let to = forgotten.get('to') ?? 0;
  for (const name of [...facts.keys()]) {
    const slot = Number.parseInt(name, 10);
    const isOld = slot <= old && lagging.every((own) => Math.abs(slot - own) > slotsKept);
    if (!isOld) continue;
    facts.delete(name);
    from = Math.min(from, slot);
    to = Math.max(to, slot);
  }
  forgotten.set('from', from).set('to', to);
}

function isForgotten({ forgotten }: Memory<unknown>, slot: Slot): boolean {
  return slot <= (forgotten.get('to') ?? -1) && slot >= (forgotten.get('from') ?? 0);
}

/** The slots that a replica decided in this event. */
export function commitsIn({ effects }: ReplicaEvent): readonly Commit[] {
  return effects.filter((effect) => effect.kind === 'commit');
}

/**
 * A check for `factProperties`: proposals carry certificates for at most one block of each view. Two quorums
 * share an honest replica, and it votes once in a view.
 */
export function onePerView(facts: Facts, { input, effects, replica }: ReplicaEvent): Violation | null {
  if (input.kind !== 'message' || effects.some(({ kind }) => kind === 'refuse')) return null;
  // A message that was not refused is well formed.
  const { type, justify } = input.envelope.message as Message & { readonly justify: readonly Vote[] };
  const [vote] = type === 'PROPOSE' ? justify : [];
  if (vote === undefined) return null;
  const { view, digest: second } = vote;
  const first = facts.get(`${view} certified`) ?? second;
  facts.set(`${view} certified`, first);
  if (first === second) return null;
  const sentence = '{first} and {second} both have a certificate of view {view}.';
  return { replicas: [replica], ...stated(sentence, { first, second, view }) };
}
