/**
 * Says why one view of a loop fails, with the reasons that the replicas recorded. Either somebody objects to
 * what is proposed, or a timer runs out before the awaited messages come.
 */

import type { ReplicaId, View } from '../../core/kernel/ids.ts';
import type { Change, Comparison, Operand, Reason } from '../../core/kernel/shown/reason.ts';
import type { ReplicaEvent } from '../../core/kernel/trace.ts';
import { listOwnMessages } from '../../core/sim/loop.ts';
import { cachedSummary } from '../frames/frame-of.ts';
import type { FailedView, FailureStep } from '../frames/loop.ts';
import type { ShownPart, Wait } from '../frames/reason.ts';
import { nameValues } from '../narration/reasons/name-values.ts';
import { recordedReasons } from '../narration/reasons/recorded.ts';
import type { Telling } from '../narration/sentences/facts.ts';
import { about } from '../narration/text/replicas.ts';
import type { PageRun } from '../run/page-run.ts';
import { findUnusedVotes, findWaits } from './waits.ts';

const MAX_CANDIDATES = 3;

interface Act extends Reason {
  readonly event: ReplicaEvent;
  readonly isRefusal: boolean;
}

/** A replica refuses a message, or votes for nothing, because of something that it holds. */
interface Objection extends Act {
  readonly parts: readonly [Comparison];
}

/** @param events the steps of honest replicas from the start of the view on */
export function explainView(view: View, events: readonly ReplicaEvent[], telling: Telling): FailedView {
  const { run } = telling;
  const acts = events.flatMap((event) => listActs(event, run));
  const inView = events.filter(({ replica, index }) => viewAt(replica, index, run) === view);
  const ownActs = acts.filter(({ event }) => inView.includes(event));
  const leader = findLeader(view, inView, run);
  // Without a leader, the votes may be split, so each candidate's count matters.
  const waits = findWaits(inView, leader === null ? MAX_CANDIDATES : 1, telling);
  const objection = findObjection(view, leader, acts, run);
  const steps = objection
    ? [...explainObjection(objection, acts, ownActs, telling), ...showShortfall(waits, ownActs, telling)]
    : explainTimeout(ownActs, findUnusedVotes(view, waits[0], events, telling) ?? waits[0], telling);
  return { view, leader, steps: steps.length > 0 ? steps : listSenders(view, events, run) };
}

function explainObjection(
  objection: Objection,
  acts: readonly Act[],
  ownActs: readonly Act[],
  telling: Telling,
): readonly FailureStep[] {
  const step = showAct(objection, telling);
  const cause = findCause(objection, acts);
  if (cause) return [{ ...showAct(cause, telling), outcome: tellTimeouts(cause, acts) }, step];
  // A new lock is the cause of a later view's objection.
  const lock = findNewLock(ownActs.filter(({ event }) => event.index > objection.event.index));
  return lock ? [step, showAct(lock, telling)] : [step];
}

/** Who times out together in this act. Empty if a message has led to it. */
function tellTimeouts(act: Act, acts: readonly Act[]): string {
  if (!isTimeout(act)) return '';
  const alike = acts.filter(({ event, outcome }) => event.at === act.event.at && outcome === act.outcome);
  const who = new Set(alike.map(({ event }) => event.replica));
  return about([...who], '{who} {times out|time out together}');
}

/** The votes that are left after an objection. */
function showShortfall(waits: readonly Wait[], ownActs: readonly Act[], telling: Telling): FailureStep[] {
  const short = waits.filter(({ voters }) => voters.length > 0).map((wait) => ({ ...wait, missing: [] }));
  const last = ownActs.findLast(givesUp);
  const parts = short.length > 0 ? short : (last?.parts.filter(({ form }) => form === 'count') ?? []);
  return parts.length > 0 ? [showParts(parts, '', telling)] : [];
}

function explainTimeout(
  ownActs: readonly Act[],
  votes: ShownPart | undefined,
  telling: Telling,
): FailureStep[] {
  const act = ownActs.find(givesUp) ?? (votes ? undefined : ownActs.findLast((own) => !isTimeout(own)));
  const timeout = act?.parts.find(({ form }) => form === 'timeout');
  const steps = act ? [showAct(timeout ? { ...act, parts: [timeout] } : act, telling)] : [];
  return votes ? [showParts([votes], '', telling), ...steps] : steps;
}

/** For a protocol that gives no reasons. */
function listSenders(view: View, events: readonly ReplicaEvent[], run: PageRun): readonly FailureStep[] {
  const senders = new Map<string, ReadonlySet<ReplicaId>>();
  for (const event of events) {
    for (const said of listOwnMessages(event, run.assembly.engine.setup))
      if (said.view === view) senders.set(said.type, new Set(senders.get(said.type)).add(event.replica));
  }
  if (senders.size === 0) return [{ parts: [], names: {}, outcome: 'No honest replica sends anything.' }];
  return [...senders].map(([type, who]) => {
    const sorted = [...who].sort((a, b) => a - b);
    return { parts: [], names: {}, outcome: `${about(sorted, '{who} {sends|send}')} ${type}.` };
  });
}

function listActs(event: ReplicaEvent, run: PageRun): readonly Act[] {
  return recordedReasons(run, event).flatMap((reason, effect) =>
    reason ? { ...reason, event, isRefusal: event.effects[effect]?.kind === 'refuse' } : [],
  );
}

function viewAt(replica: ReplicaId, cursor: number, { recording, assembly }: PageRun): View | null {
  const state = recording.stateAt(replica, cursor);
  return state && assembly.manifest.view(state.protocol);
}

function findLeader(view: View, inView: readonly ReplicaEvent[], run: PageRun): ReplicaId | null {
  const { manifest, plan } = run.assembly;
  const rotation = manifest.rotation?.(plan);
  if (rotation) return rotation.leaderOf(view);
  for (const { replica, index } of inView) {
    const state = run.recording.stateAt(replica, index);
    const leaders = state ? manifest.glyph(state.protocol, run.contextOf(replica)).leaders : [];
    if (leaders.length === 1) return leaders[0] ?? null;
  }
  return null;
}

/** An objection that another message has caused shows a race best, so it is preferred. */
function findObjection(
  view: View,
  leader: ReplicaId | null,
  acts: readonly Act[],
  { assembly }: PageRun,
): Objection | undefined {
  const objections = acts.flatMap((act): Objection[] => {
    const { input } = act.event;
    const [test] = act.parts;
    if (test?.form !== 'comparison') return [];
    const envelope = input.kind === 'message' && !input.envelope.resend ? input.envelope : undefined;
    const received = envelope && cachedSummary(envelope.message, assembly.manifest);
    const refuses =
      act.isRefusal && received?.view === view && (leader === null || envelope?.from === leader);
    const sent = listOwnMessages(act.event, assembly.engine.setup);
    const votesNil = sent.some((said) => said.view === view && said.forNone);
    return refuses || votesNil ? [{ ...act, parts: [test] }] : [];
  });
  // A leader's later message gets further than its earlier ones.
  const lastType = typeReceived(objections.at(-1));
  const latest = objections.filter((objection) => typeReceived(objection) === lastType);
  return latest.find((objection) => typeReceived(findCause(objection, acts)) !== undefined) ?? latest[0];
}

function typeReceived(act: Act | undefined): string | undefined {
  return act?.event.input.kind === 'message' ? act.event.input.envelope.message.type : undefined;
}

/** The step in which the objector got what it now holds against the message: a lock, a promise or a view. */
function findCause({ event, parts: [{ right: held }] }: Objection, acts: readonly Act[]): Act | undefined {
  const age = held.note ?? held.text;
  const isHeld = ({ note, text }: Operand): boolean => age !== undefined && (note ?? text) === age;
  for (const act of acts) {
    if (act.event.replica !== event.replica || act.event.index >= event.index) continue;
    for (const part of act.parts) {
      if (part.form === 'change' && isHeld(part.after))
        return { ...act, parts: [...act.parts.filter(({ form }) => form === 'timeout'), part] };
      if (part.form === 'comparison' && part.relation === '>' && isHeld(part.left))
        return { ...act, parts: [{ form: 'change', before: part.right, after: held }] };
    }
  }
  return undefined;
}

function findNewLock(acts: readonly Act[]): Act | undefined {
  const isLock = (part: ShownPart): part is Change => part.form === 'change' && part.after.isLock === true;
  const act = acts.find(({ parts }) => parts.some(isLock));
  return act && { ...act, parts: act.parts.filter(isLock) };
}

function givesUp({ parts }: Act): boolean {
  return parts.some(({ form }) => form === 'timeout');
}

function isTimeout({ event }: Act): boolean {
  return event.input.kind === 'timer';
}

function showAct({ event, parts, outcome, isRefusal }: Act, telling: Telling): FailureStep {
  const { input, replica } = event;
  const step = showParts(parts, outcome && `R${replica} ${outcome}`, telling);
  if (input.kind !== 'message' || typeof input.envelope.from !== 'number') return step;
  const { type } = cachedSummary(input.envelope.message, telling.run.assembly.manifest);
  return { ...step, arrival: { from: input.envelope.from, to: replica, type, isRefused: isRefusal } };
}

function showParts(parts: readonly ShownPart[], outcome: string, telling: Telling): FailureStep {
  return nameValues({ parts, outcome }, telling);
}
