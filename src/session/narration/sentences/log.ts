/**
 * Tells the life of a log: the slots that Deliver passes, a filled gap, and who falls behind or catches up.
 */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { numberWord, plural } from '../../../core/text/names.ts';
import type { Fact } from '../../frames/narration.ts';
import type { Delivery } from '../deliveries.ts';
import { decidesPayment } from '../old-news.ts';
import { narrationOf } from '../replica-facts.ts';
import { about, isAbsent } from '../text/replicas.ts';
import { markValue } from '../text/values.ts';
import { factCause } from './causes.ts';
import { listConcurrent, listSlots, nameSlots } from './concurrent.ts';
import { hasSlots, letterOf, type Telling, valueNames } from './facts.ts';

/**
 * Empty unless a slot was committed in these deliveries.
 * @param told the facts of the caption, whose slots need no summary
 */
export function passedWords(passed: readonly Delivery[], told: readonly Fact[], telling: Telling): string {
  const decisions = passed
    .flatMap(({ facts }) => facts)
    .filter(({ kind, weight }) => kind === 'decision' && weight === 'essential')
    .filter((fact) => hasSlots(telling.frame) || decidesPayment(fact, telling.run))
    .filter(
      ({ slot }) =>
        !telling.ranked.some(
          (fact) => fact.kind === 'decision' && fact.slot === slot && !hasSlots(telling.frame),
        ),
    );
  const { frame } = telling;
  const slotsOf = (facts: readonly Fact[]): readonly number[] => [
    ...new Set(facts.flatMap(listSlots).map(({ slot }) => slot)),
  ];
  // The sentence about an act takes the place of all but essential news.
  const hasAct = Boolean(frame.act) || frame.line?.where === 'session';
  const named = told
    .filter(
      ({ kind, weight }) => kind === 'decision' && hasSlots(frame) && (!hasAct || weight === 'essential'),
    )
    .flatMap((fact) => listConcurrent(fact, telling.ranked));
  const slots = slotsOf(decisions).filter((slot) => !slotsOf(named).includes(slot));
  if (slots.length === 0 || frame.task) return '';
  if (!hasSlots(frame)) {
    const last = decisions.flatMap(({ values = [] }) => values).slice(-1);
    return `Before that, everything up to ${valueNames(last, telling)} was committed.`;
  }
  // Whoever times out may be one that has missed these slots.
  const manner = frame.followed || told[0]?.kind === 'timeout' ? '' : ' as usual';
  return `Before that, ${nameSlots(slots)} ${plural(slots.length, 'was', 'were')} committed${manner}.`;
}

/** Empty unless a leader commits what an earlier one had committed. */
export function committedBeforeWords(fact: Fact, telling: Telling): string {
  const { frame, earlier, start } = telling;
  if (fact.kind !== 'decision' || !fact.isKey || !hasSlots(frame)) return '';
  const own = listSlots(fact).filter(({ value }) => letterOf(value, telling) !== null);
  const sharedWith = (other: Fact): typeof own =>
    own.filter(({ slot, value }) => listSlots(other).some((one) => one.slot === slot && one.value === value));
  const first = earlier.find(
    (other) => other.kind === 'decision' && other.event < start && sharedWith(other).length > 0,
  );
  if (first === undefined || first.who.some((id) => fact.who.includes(id))) return '';
  const values = sharedWith(first).map(({ value }) => value);
  return about(first.who, `{who} had already committed ${valueNames(values, telling)}.`);
}

/** Empty unless the fact executes a no-op that has held up a later slot. */
export function filledGapWords(fact: Fact, telling: Telling): string {
  if (fact.kind !== 'decision' || !hasSlots(telling.frame) || telling.frame.viewer !== undefined) return '';
  const wasGap = (slot: number): boolean =>
    telling.earlier.some(({ kind, because }) => kind === 'gap' && because?.open === slot);
  const filled = listSlots(fact).find(({ slot, value }) => letterOf(value, telling) === null && wasGap(slot));
  return filled ? `A no-op has filled the gap in slot ${filled.slot}, so the log can go on.` : '';
}

/** Empty unless a replica has just replaced an entry, and no key event of the protocol tells that. */
export function replacedEntryWords(telling: Telling): string {
  const { run, frame, start, ranked } = telling;
  const { board } = frame;
  if (board?.kind !== 'logs' || frame.viewer !== undefined || frame.broken) return '';
  const replacements = run.recording.log.lost
    .recentAt(frame.cursor)
    .filter(({ cursor }) => cursor > start)
    .filter(({ replica }) => !ranked.some(({ isKey, who }) => isKey && who.includes(replica)))
    .flatMap(({ replica, slot }) => {
      const row = board.rows.find(({ replicas }) => replicas.includes(replica));
      const { lost, letter } = row?.cells[board.columns.findIndex((column) => column.slot === slot)] ?? {};
      return lost && letter && !row?.lies ? { replica, slot, lost, letter } : [];
    });
  const [first] = replacements;
  if (first === undefined) return '';
  const { slot, lost, letter } = first;
  const who = replacements
    .filter((other) => other.slot === slot && other.lost === lost && other.letter === letter)
    .map(({ replica }) => replica);
  const name = (text: string): string => (text === 'no-op' ? 'a no-op' : markValue(text));
  return about(
    [...new Set(who)],
    `{who} {replaces|replace} ${name(lost)} with ${name(letter)} in slot ${slot}.`,
  );
}

/** Empty unless further clients have the same result as the one in the headline. */
export function otherAnswersWords(top: Fact, telling: Telling): string {
  if (top.kind !== 'answer') return '';
  const result = factCause(top, telling);
  const who = telling.ranked
    .filter((fact) => fact.kind === 'answer' && `${fact.who}` !== `${top.who}`)
    .flatMap((fact) => (factCause(fact, telling) === result ? fact.who : []));
  const others = [...new Set(who)];
  if (others.length > 1) return `${numberWord(others.length)} more clients have the same result.`;
  return others.length === 0 ? '' : about(others, 'Client {who} has the same result.');
}

/** Empty unless a fault has kept a replica behind a new checkpoint. */
export function missedCheckpointWords(telling: Telling): string {
  const { run, frame, ranked } = telling;
  const checkpoint = ranked.find(({ kind, weight }) => kind === 'checkpoint' && weight === 'essential');
  if (checkpoint === undefined || frame.viewer !== undefined) return '';
  const who = frame.replicas
    .filter(({ behaviour }) => behaviour === 'honest')
    .filter(({ glyph, onDisk }) => ((glyph ?? onDisk)?.executedSlot ?? 0) < (checkpoint.slot ?? 0))
    .filter((replica) => isAbsent(replica) || wasKeptOut(replica.id, telling))
    .map(({ id }) => id);
  const { whoMisses = '' } = narrationOf(run.assembly.manifest, checkpoint.code) ?? {};
  return who.length === 0 ? '' : about(who, whoMisses);
}

/** Empty unless a replica that was down or cut off has just executed all that the others have. */
export function caughtUpWords(telling: Telling): string {
  const { frame, earlier, start } = telling;
  if (!hasSlots(frame) || frame.viewer !== undefined) return '';
  const furthest = Math.max(...frame.replicas.map(({ glyph }) => glyph?.executedSlot ?? 0));
  const current = earlier.filter(({ event }) => event >= start);
  const decided = earlier.flatMap(({ kind, event, values = [] }) =>
    kind === 'decision' && event < start ? values : [],
  );
  const executesMissed = (id: ReplicaId): boolean => {
    const decisions = current.filter(({ kind, who }) => kind === 'decision' && who.includes(id));
    // Whoever learns a decision as soon as a message can bring it was not behind.
    if (!decisions.some(({ isLate }) => isLate)) return false;
    const values = decisions.flatMap(({ values = [] }) => values).filter((value) => decided.includes(value));
    return earlier.some((fact) => isLossOf(id, fact) && values.includes(fact.message?.digest ?? ''));
  };
  const who = frame.replicas
    .filter(({ id, glyph }) => glyph?.executedSlot === furthest && executesMissed(id))
    .map(({ id }) => id);
  if (who.length === 0) return '';
  const sender = findOnlySender(
    current.filter((fact) => fact.kind === 'decision' && who.some((id) => fact.who.includes(id))),
    telling,
  );
  const how =
    sender === undefined
      ? ' with the others'
      : `: R${sender} saw that {it was|they were} behind, and sent what {it|they} lacked`;
  return about(who, `{who} {has|have} now caught up${how}.`);
}

/** The replica whose resent messages have led to all these facts, if there is just one. */
function findOnlySender(facts: readonly Fact[], { run }: Telling): ReplicaId | undefined {
  const senders = facts.map((fact) => {
    const event = run.recording.glance(fact.event);
    return event?.kind === 'replica' && event.input.kind === 'message' && event.input.envelope.resend
      ? event.input.envelope.from
      : undefined;
  });
  const [first] = senders;
  return typeof first === 'number' && senders.every((sender) => sender === first) ? first : undefined;
}

/** True if a crash or a cut has cost the replica a message, and it has executed nothing since. */
function wasKeptOut(id: ReplicaId, { earlier }: Telling): boolean {
  const isProgress = ({ kind, who }: Fact): boolean =>
    (kind === 'decision' || kind === 'restored') && who.includes(id);
  const last = earlier.findLast((fact) => isLossOf(id, fact) || isProgress(fact));
  return last?.kind === 'lost';
}

function isLossOf(receiver: ReplicaId, { kind, code, others = [] }: Fact): boolean {
  return kind === 'lost' && (code === 'cut' || code === 'crashed') && others.includes(receiver);
}
