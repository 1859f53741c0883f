/** Sums up the faults, safety and liveness of one moment in a few words each. */
import { isSafety } from '../../core/kernel/verdicts/assumptions.ts';
import { isHarm } from '../../core/kernel/verdicts/harm.ts';
import type { Verdict } from '../../core/kernel/verdicts/property.ts';
import { type Beyond, endangersOnlyClients, listCounted } from '../../core/kernel/verdicts/tolerance.ts';
import { tooFewReplicas } from '../../core/text/small-cluster.ts';
import type { ActionKind } from '../../session/frames/action-kind.ts';
import type { Frame, ReplicaFrame } from '../../session/frames/frame.ts';
import { listUndecided } from '../../session/frames/undecided.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import type { Obstacle, PageVerdict } from '../../session/verdicts/obstacle.ts';
import { formatCount, inMs } from '../format/names.ts';

export type GuaranteeTopic = 'faults' | 'safety' | 'liveness';

export interface GuaranteeStatus {
  readonly state: 'neutral' | 'holds' | 'waiting' | 'warning' | 'stuck' | 'violated' | 'unknown';
  readonly text: string;
  /** Stands before the text where there is room. */
  readonly prefix?: string;
  /** While all is well, the eye gets this one word in place of both. */
  readonly word?: string;
}

export interface JudgedMoment {
  readonly frame: Frame;
  readonly info: RunInfo;
  readonly verdicts: readonly PageVerdict[];
  /** True while a class predicts. */
  readonly hidesFuture?: boolean;
}

const TOO_MANY: readonly Beyond['kind'][] = [
  'count',
  'size',
  'quorum-size',
  'work',
  'crashes',
  'liar',
  'lost-disk',
  'damage',
];

const prefix = 'Liveness: ';

export const OBSTACLES: Readonly<Record<Obstacle, GuaranteeStatus>> = {
  'no-quorum': { state: 'stuck', prefix, text: 'stuck, no quorum' },
  'leader-cut-off': { state: 'stuck', prefix, text: 'stuck, leader alone' },
  rotation: { state: 'stuck', prefix, text: 'stuck, leaders fail' },
  'no-honest-quorum': { state: 'warning', prefix, text: 'no honest quorum' },
  'no-guarantee': { state: 'warning', prefix, text: 'not guaranteed' },
};

export function faultStatus(moment: JudgedMoment): GuaranteeStatus {
  const { frame, info } = moment;
  const { now, beyond = [], repaired, safety } = frame.faulty;
  if (frame.viewer !== undefined)
    return {
      state: 'unknown',
      text: now.length > 0 ? formatCount(now.length, 'proven liar') : 'Faults unknown',
    };
  const state = beyond.length + listWarnings(moment).length > 0 ? 'warning' : 'neutral';
  if (now.length > 0 || safety.onlyByRepaired) {
    if (frame.faulty.work) return { state, text: `${countFaulty(frame)}: ${frame.faulty.work} % of work` };
    const areTooMany = beyond.some(({ kind }) => TOO_MANY.includes(kind));
    return { state, text: countFaulty(frame) + (areTooMany ? ': too many' : '') };
  }
  if (frame.groups.length > 1) return { state, text: 'Partitioned' };
  if (info.tooSmall !== undefined)
    return { state, text: typeof info.tooSmall === 'string' ? 'Risky quorums' : 'Too few replicas' };
  if (state === 'warning') return { state, text: beyond.length > 0 ? 'Outside the model' : 'Risky change' };
  if (hasFaultyLinks(moment)) return { state, text: 'Faulty links' };
  if (repaired !== undefined) return { state, text: countFaulty(frame) };
  return { state, text: info.applicationBugs?.length ? 'Ledger bug' : describePastFaults(moment) };
}

/** Single messages leave no trace in the frame, and neither does a fault that has ended. */
function describePastFaults({ frame, info, hidesFuture }: JudgedMoment): string {
  const kinds = info.interventions.flatMap(({ cursor, kind }) => (cursor <= frame.cursor && kind) || []);
  const count = (wanted: ActionKind): number => kinds.filter((kind) => kind === wanted).length;
  if (kinds.some((kind) => ENDS.includes(kind))) return 'No faults now';
  if (count('drop') > 0) return `${formatCount(count('drop'), 'message')} lost`;
  if (count('delay') > 0) return `${formatCount(count('delay'), 'message')} delayed`;
  if (kinds.some((kind) => kind !== 'request' && kind !== 'change')) return 'No faults now';
  // The user's faults may lie ahead of the playhead.
  const hasLaterFaults = info.hasFaults.own && (info.planned ?? 0) > frame.at;
  return hasLaterFaults && !hidesFuture ? 'No faults yet' : 'No faults';
}

const ENDS: readonly ActionKind[] = ['recovery', 'healing', 'mending', 'lifting'];

function countFaulty({ faulty, replicas }: Frame): string {
  const counted = listCounted(faulty);
  const names = replicas
    .filter(({ id }) => counted.includes(id))
    .map((replica) => (faulty.now.includes(replica.id) ? faultName(replica, faulty.beyond) : 'repaired'));
  const [kind, ...others] = new Set(names);
  if (others.length > 0) return `${counted.length} faulty`;
  return kind === 'liar' || kind === 'lost disk'
    ? formatCount(counted.length, kind)
    : `${counted.length} ${kind}`;
}

/** A fault that the protocol does not tolerate at all matters more than a crash of the same replica. */
function faultName(
  { id, behaviour, status, corrupted }: ReplicaFrame,
  beyond: readonly Beyond[] = [],
): string {
  const kinds = beyond.filter(({ replicas }) => replicas.includes(id)).map(({ kind }) => kind);
  if (behaviour !== 'honest' || kinds.includes('liar')) return 'liar';
  if (kinds.includes('lost-disk')) return 'lost disk';
  if (kinds.includes('damage')) return 'corrupted';
  if (status !== 'up') return status;
  return corrupted ? 'corrupted' : 'faulty';
}

export function hasFaultyLinks({ frame: { cuts, rules = [], links }, info }: JudgedMoment): boolean {
  return cuts.length + rules.length > 0 || info.lossRate > 0 || links.some(({ lossRate }) => lossRate);
}

/** The cluster is too small, or a change of members endangers it. A local view does not know the latter. */
export function listWarnings({ frame, info }: JudgedMoment): readonly string[] {
  const mark = info.marks.findLast(({ warning, cursor }) => warning !== undefined && cursor <= frame.cursor);
  const change =
    mark && frame.viewer === undefined
      ? `The change of members at ${inMs(mark.at)} is risky: ${mark.warning}.`
      : null;
  return [tooFewReplicas(info), change].filter((warning) => warning !== null);
}

export function isViolated({ verdict }: Verdict): boolean {
  return verdict === 'violated';
}

export function safetyStatus({ frame, info, verdicts }: JudgedMoment): GuaranteeStatus {
  const own = verdicts.filter(isSafety);
  if (frame.viewer !== undefined || own.length === 0) return { state: 'unknown', text: 'Safety unknown' };
  const violated = own.filter(isViolated);
  if (violated.length === 0 && frame.faulty.safety.broken.length > 0)
    return {
      state: 'warning',
      text: endangersOnlyClients(frame.faulty) ? 'Clients at risk' : 'Safety at risk',
    };
  // Proof of work is safe only with a probability.
  if (violated.length === 0)
    return info.cluster.byWork
      ? { state: 'holds', text: 'Safe so far' }
      : { state: 'holds', text: 'Safety holds', word: 'Safe' };
  const areLemmas = frame.broken === undefined && !violated.some(({ property }) => isHarm(property));
  return areLemmas
    ? { state: 'warning', text: 'Invariant violated' }
    : { state: 'violated', text: 'Safety violated' };
}

export function livenessStatus({ frame, verdicts }: JudgedMoment): GuaranteeStatus {
  const own = verdicts.filter((verdict) => !isSafety(verdict));
  if (frame.viewer !== undefined || own.length === 0) return { state: 'unknown', text: 'Liveness unknown' };
  if (own.some(isViolated)) return { state: 'violated', text: 'Liveness violated' };
  const pending = own.filter(({ verdict }) => verdict === 'pending');
  const [obstacle] = pending.flatMap((verdict) => verdict.obstacle ?? []);
  const hasLapsed = frame.faulty.liveness.broken.length > 0;
  if (obstacle && frame.faulty.work && !hasLapsed) return { state: 'warning', prefix, text: 'no time limit' };
  if (obstacle !== undefined) return OBSTACLES[obstacle];
  if (hasLapsed) return OBSTACLES['no-guarantee'];
  if (pending.length === 0 && awaitsFaultySender(frame))
    return { state: 'warning', prefix, text: 'nothing promised' };
  if (pending.length === 0) return { state: 'holds', text: 'Liveness holds', word: 'Live' };
  const word = pending.every(({ property }) => property === 'catch-up') ? 'behind' : 'waiting';
  return { state: 'waiting', prefix, text: `${countWaiting(pending, frame)} ${word}`, word };
}

/** A broadcast need not end if its sender is faulty, so its verdicts hold although replicas still wait. */
function awaitsFaultySender(frame: Frame): boolean {
  return frame.faulty.now.some((id) => id === frame.task?.sender) && listUndecided(frame).length > 0;
}

function countWaiting(pending: readonly Verdict[], { clients }: Frame): string {
  if (pending.some(({ property }) => property === 'progress'))
    return formatCount(clients.filter(({ request }) => request?.state === 'waiting').length, 'request');
  return formatCount(new Set(pending.flatMap((verdict) => verdict.replicas)).size, 'replica');
}

export const STATUS_OF = { faults: faultStatus, safety: safetyStatus, liveness: livenessStatus } as const;
