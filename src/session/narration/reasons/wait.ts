/**
 * Finds what a replica waits for. What it has and needs comes from its protocol. Why a message is missing
 * comes from the trace, so a local view leaves that out.
 */
import { isDigest } from '../../../core/kernel/form.ts';
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import { remembered } from '../../../core/kernel/maps/remembered.ts';
import { weightOf } from '../../../core/kernel/members.ts';
import type { ReplicaGlyph } from '../../../core/kernel/present.ts';
import type { Votes, Waiting } from '../../../core/kernel/shown/waiting.ts';
import { type Envelope, envelopeId } from '../../../core/kernel/trace.ts';
import { pluralOf } from '../../../core/text/names.ts';
import type { Frame } from '../../frames/frame.ts';
import { cachedSummary } from '../../frames/frame-of.ts';
import type { MissingCause, ShownPart, ShownReason, Wait } from '../../frames/reason.ts';
import { limits } from '../../limits.ts';
import { styleOf } from '../replica-facts.ts';
import type { Telling } from '../sentences/facts.ts';
import { nameValues } from './name-values.ts';

/** The causes that keep no message away. The seats already show who has voted for something else. */
const HARMLESS: readonly (MissingCause | undefined)[] = [
  'in-flight',
  'unsent',
  'uncounted',
  'other',
  undefined,
];

const flightsById = remembered((frame: Frame) => new Map(frame.inFlight.map((one) => [one.id, one])));

/** Undefined unless the replica waits for votes or for one message. Nobody owes a miner a block. */
export function findWait(
  replica: ReplicaId,
  telling: Telling,
  waiting = telling.frame.replicas[replica]?.waiting,
): Wait | undefined {
  const { replicas, viewer } = telling.frame;
  const glyph = replicas[replica]?.glyph;
  const { cluster, viewWord } = telling.run.assembly.manifest;
  if (cluster.work) return undefined;
  if (!glyph || !waiting || !('needs' in waiting || 'message' in waiting)) return undefined;
  const type = 'needs' in waiting ? waiting.type : waiting.message;
  // A message names its view and its slot. If the wait is for an epoch of many views, its fate is unknown.
  const isTraceable = waiting.subject.epoch === undefined || viewWord === 'epoch';
  const describe = (senders: readonly ReplicaId[], value?: Digest): Wait['missing'] => {
    if (viewer !== undefined) return senders.map((from) => ({ from }));
    const sent = isTraceable ? findSent(senders, replica, type, waiting, telling) : undefined;
    return senders.map((from) => {
      const cause = findCause(from, replica, sent?.get(from), value, telling);
      const isKnown = cause !== 'unsent' || (isTraceable && searchStart(telling) === 0);
      return isKnown ? { from, cause } : { from };
    });
  };
  if ('message' in waiting) {
    if (waiting.of === replica) return undefined;
    return { form: 'wait', label: type, voters: [], needed: 1, missing: describe([waiting.of]) };
  }
  const { weights, proposal, needs, subject } = waiting;
  const voters = [...new Set([...(proposal ? [proposal.from] : []), ...waiting.from])].sort((a, b) => a - b);
  const absent = replicas.map(({ id }) => id).filter((id) => !voters.includes(id) && weights?.[id] !== 0);
  const value = [subject.value, subject.block].find(isDigest) ?? findCountedValue(waiting, glyph);
  return {
    form: 'wait',
    label: pluralOf(type),
    ...(value !== undefined && { value }),
    ...(weights && { weights }),
    voters,
    needed: needs,
    missing: describe(absent, value),
  };
}

/** The latest proposal, if it has not reached an idle replica. That replica cannot know what it misses. */
export function findUnseenProposal(replica: ReplicaId, telling: Telling): Wait | undefined {
  const { run, frame, earlier } = telling;
  const { manifest } = run.assembly;
  const { glyph, waiting } = frame.replicas[replica] ?? {};
  if (!glyph || waiting || frame.viewer !== undefined || frame.task) return undefined;
  const proposal = earlier.findLast(
    ({ kind, message }) => kind === 'proposal' && styleOf(manifest, message)?.hue === 'proposal',
  );
  const leader = proposal?.who[0];
  if (proposal?.message === undefined || typeof leader !== 'number') return undefined;
  const { type, slot, view } = proposal.message;
  if (view === null || view < glyph.view || (slot !== null && slot <= glyph.executedSlot)) return undefined;
  const subject = { ...(slot !== null && { slot }), [manifest.viewWord ?? 'view']: view };
  const wait = findWait(replica, telling, { subject, message: type, of: leader });
  const cause = wait?.missing[0]?.cause;
  const isLeftOut = cause === 'unsent' && frame.replicas[leader]?.behaviour !== 'honest';
  return wait && (isBlocked(wait) || cause === 'in-flight' || isLeftOut) ? wait : undefined;
}

/** True if the wait cannot end without a message that a fault keeps away. */
export function isBlocked(wait: Wait): boolean {
  const coming = wait.missing.filter(({ cause }) => HARMLESS.includes(cause)).map(({ from }) => from);
  return weightOf(wait, [...wait.voters, ...coming]) < wait.needed;
}

/** True if only a partition keeps votes away. The seats and the fence then show all that a bubble would. */
export function isFencedOff(part: ShownPart): boolean {
  if (part.form !== 'wait' || part.needed === 1) return false;
  return part.missing.every(({ cause }) => cause === 'cut' || HARMLESS.includes(cause));
}

export function showWait(replica: ReplicaId, wait: Wait, telling: Telling): ShownReason {
  const has = `has ${weightOf(wait, wait.voters)} of ${wait.needed}, so it waits`;
  const verb = telling.frame.replicas[replica]?.waiting ? 'waits for' : 'still lacks';
  return showState(replica, [wait], wait.needed === 1 ? `${verb} the ${wait.label}` : has, telling);
}

/** A reason that belongs to no step. The words continue the replica's name. */
export function showState(
  replica: ReplicaId,
  parts: readonly ShownPart[],
  words: string,
  telling: Telling,
): ShownReason {
  const outcome = `R${replica} ${words}`;
  return nameValues({ replica, alike: [], event: null, isEarlier: false, parts, outcome }, telling);
}

/** The value of the row of seats that shows these votes on the stage. */
function findCountedValue({ subject, type }: Waiting & Votes, glyph: ReplicaGlyph): Digest | undefined {
  const open = glyph.slots.find(({ slot }) => slot === subject.slot);
  const ring = open?.rings.find(({ label }) => label === type);
  if (ring === undefined || ring.answer !== undefined) return undefined;
  return ring.value ?? open?.digest ?? undefined;
}

/** By sender: its latest message of the kind that is awaited. One pass over the trace serves them all. */
function findSent(
  senders: readonly ReplicaId[],
  receiver: ReplicaId,
  type: string,
  { subject }: Waiting,
  { run, frame }: Telling,
): ReadonlyMap<ReplicaId, Envelope> {
  const { manifest } = run.assembly;
  const view = subject[manifest.viewWord ?? 'view'] ?? frame.replicas[receiver]?.glyph?.view;
  const isAwaited = ({ to, message }: Envelope): boolean => {
    if (to !== receiver) return false;
    const summary = cachedSummary(message, manifest);
    const slot = summary.slot ?? subject.slot;
    // An acknowledgement that names no value covers all slots up to its own.
    const covers = summary.digest === null && Number(slot) > Number(subject.slot);
    const isOfSlot = subject.slot === undefined || slot === subject.slot || covers;
    return summary.type === type && isOfSlot && (summary.view === null || summary.view === view);
  };
  const first = searchStart({ frame });
  const sought = new Set(senders);
  const found = new Map<ReplicaId, Envelope>();
  const speakers = new Map<number, ReplicaId>();
  for (const { index, command } of run.recording.log.commands.slice())
    if (command.do === 'say') speakers.set(index, command.replica);
  for (let index = frame.cursor - 1; index >= first && sought.size > 0; index--) {
    const sender = speakers.get(index) ?? run.recording.log.index.placeOf(index);
    if (sender === null || !sought.has(sender)) continue;
    const envelope = run.recording.glance(index)?.sent.findLast(isAwaited);
    if (envelope === undefined) continue;
    found.set(sender, envelope);
    sought.delete(sender);
  }
  return found;
}

/** Earlier events are not searched, so a message that is not found may still have been sent. */
function searchStart({ frame }: Pick<Telling, 'frame'>): number {
  return Math.max(0, frame.cursor - Math.max(limits.eventsPerSection, 2 * frame.replicas.length ** 2));
}

const LOSS_CAUSES = { cut: 'cut', loss: 'lost', overflow: 'lost', rule: 'dropped' } as const;

function findCause(
  sender: ReplicaId,
  receiver: ReplicaId,
  sent: Envelope | undefined,
  value: Digest | undefined,
  { run, frame }: Telling,
): MissingCause {
  const isCut = frame.cuts.some(([from, to]) => from === sender && to === receiver);
  if (sent === undefined) {
    const { status, behaviour } = frame.replicas[sender] ?? {};
    if (status === 'crashed' || status === 'paused') return status;
    if (behaviour === 'silent' || behaviour === 'scripted') return 'withheld';
    return isCut ? 'cut' : 'unsent';
  }
  // The sender is no longer out of reach once the link is mended.
  if (sent.lost === 'cut' && !isCut) return 'lost';
  if (sent.lost !== null) return LOSS_CAUSES[sent.lost];
  const id = envelopeId(sent);
  const flight = flightsById(frame).get(id);
  if (flight?.atSender) return 'withheld';
  if (flight !== undefined) return flight.held || sent.ruleDelay ? 'delayed' : 'in-flight';
  const commands = run.recording.log.commands
    .slice()
    .filter(({ index, refused }) => index < frame.cursor && refused === null);
  const wasDropped = commands.some(({ command }) => command.do === 'drop' && command.message === id);
  if (wasDropped) return isCut ? 'cut' : 'dropped';
  // A replica that has restarted since has missed or forgotten the message, whatever it said.
  const hasRestarted = commands.some(
    ({ at, command }) => command.do === 'recover' && command.replica === receiver && at > sent.dueAt,
  );
  if (hasRestarted) return 'uncounted';
  const { digest, answer } = cachedSummary(sent.message, run.assembly.manifest);
  const isOther = value === undefined || digest === null ? answer !== undefined : digest !== value;
  return isOther ? 'other' : 'uncounted';
}
