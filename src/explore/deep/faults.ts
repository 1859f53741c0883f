/**
 * The faults of replicas and links in a deep run. Each run has only a few kinds, and aims each kind at one
 * kind of event. It also makes the moves of the guided search.
 */

import type { ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import { applyMemberChange, membersAfter } from '../../core/kernel/members.ts';
import { drawStyle, expireTimer, retryRequest } from '../attack/adversary.ts';
import { dropAll, isolate } from '../attack/leaders/network.ts';
import { type Acts, aimedAt, allReplicas } from '../attack/situation.ts';
import { drawPattern, payment } from '../swarm/draw/draw-faults.ts';
import { drawChange } from '../swarm/draw/draw-members.ts';
import { decidesAlone, drawTrigger, type FaultTrigger, sendsOneOf } from './moments.ts';
import { type DeepSituation, listTypes, type Strategy } from './situation.ts';

interface Fault {
  readonly begin: Acts;
  /** These acts follow after a random time, unless the network heals before. */
  readonly end?: Acts;
}

/** `inFlight` holds only what the replica has just sent. */
type Move = (situation: DeepSituation, replica: ReplicaId) => Fault;

/** How long a fault lasts, in µs. */
const durations: readonly TimeUs[] = [0, 30_000, 150_000, 600_000, 2_500_000, Infinity, Infinity];

export function drawFaults(situation: DeepSituation): readonly Strategy[] {
  const { rng, setting } = situation;
  const { tactic } = drawStyle(situation);
  const moves: Move[] = [crash, restart, pause, cutOff, cutOff, loseType, (now) => ({ begin: tactic(now) })];
  moves.push((now) => ({ begin: expireTimer(now) }));
  if (!setting.known.spec?.values) moves.push(ask);
  const chosen = Array.from({ length: rng.whole('moves', 0, 3) }, () => rng.pick('move', moves));
  if (setting.liars.length === 0 && !setting.known.spec && rng.chance('disks', 0.35))
    chosen.push(
      setting.known.cluster.model === 'crash'
        ? damage
        : rng.pick('disk', [loseDisk, forgetInIsolation, damage, damage]),
    );
  if (setting.scenario.protocol.weights && rng.chance('changes-members', 0.7)) chosen.push(changeMembers);
  const random = chosen.map((move) => aim(situation, move, drawTrigger(situation)));
  return rng.chance('classic', 0.6) ? [...random, drawClassic(situation)] : random;
}

/** These pairs of a fault and an event are known to be hard, so they come more often than others. */
function drawClassic(situation: DeepSituation): Strategy {
  const fail: Move = (now, replica) => now.rng.pick('failure', [cutOff, crash])(now, replica);
  const proposes = sendsOneOf(listTypes(situation, /proposal/));
  const signs = sendsOneOf(listTypes(situation, /proposal|vote/));
  const changesLeader = sendsOneOf(listTypes(situation, /change/).slice(-1));
  const [move, moment] = situation.rng.pick<[Move, FaultTrigger]>('classic-pair', [
    [fail, proposes],
    [fail, decidesAlone],
    [restart, signs],
    [restart, changesLeader],
  ]);
  return aim(situation, move, moment);
}

/** Makes the move at some events of one kind, and ends its faults when their time is over. */
function aim(start: DeepSituation, move: Move, isTrigger: FaultTrigger): Strategy {
  const { rng, setting } = start;
  const chance = rng.pick('move-chance', [0.2, 0.5, 1]);
  const only = rng.chance('aims-far', 0.5) ? setting.distant : null;
  let left = rng.pick('move-times', [1, 2, 3, 8]);
  let endings: readonly { readonly at: TimeUs; readonly acts: Acts }[] = [];
  return (situation) => {
    const { now } = situation.harness.engine.state;
    const due = endings.flatMap(({ at, acts }) => (at <= now ? acts : []));
    endings = endings.filter(({ at }) => at > now);
    if (left === 0) return due;
    const steps = situation.events.filter((event) => event.kind === 'replica');
    const moments = steps.filter(
      (step) => step.replica === (only ?? step.replica) && isTrigger(step, situation),
    );
    if (moments.length === 0 || !rng.chance('moves-now', chance)) return due;
    left--;
    const { replica } = rng.pick('target', moments);
    const inFlight = situation.inFlight.filter(({ from }) => from === replica);
    const { begin, end } = move({ ...situation, inFlight }, replica);
    if (end) endings = [...endings, { at: now + rng.pick('duration', durations), acts: end }];
    return [...due, ...begin];
  };
}

/** The replica's last messages reach all, some or none of their receivers. */
function loseLastMessages(situation: DeepSituation): Acts {
  return dropAll(situation.rng.pick('last-messages', [[], aimedAt(situation), situation.inFlight]));
}

export function crash(situation: DeepSituation, replica: ReplicaId): Required<Fault> {
  return {
    begin: [{ do: 'crash', replica }, ...loseLastMessages(situation)],
    end: [{ do: 'recover', replica }],
  };
}

function restart(situation: DeepSituation, replica: ReplicaId): Fault {
  const { begin, end } = crash(situation, replica);
  return { begin: [...begin, ...end, ...retryRequest(situation)] };
}

export function pause(_situation: DeepSituation, replica: ReplicaId): Fault {
  return { begin: [{ do: 'pause', replica }], end: [{ do: 'resume', replica }] };
}

export function cutOff(situation: DeepSituation, replica: ReplicaId): Fault {
  return { begin: [...loseLastMessages(situation), ...isolate(situation, replica)], end: [{ do: 'heal' }] };
}

function loseType({ rng, question, setting }: DeepSituation): Fault {
  const pattern = drawPattern(rng, { replicas: question.replicas, known: setting.known });
  return { begin: [{ do: 'drop-all', ...pattern }], end: [{ do: 'lift', ...pattern }] };
}

/** A client pays or reads. */
export function ask({ rng, question, setting }: DeepSituation): Fault {
  const client = rng.whole('asker', 0, question.requests - 1);
  const reads = setting.known.spec === undefined && rng.chance('reads', 0.5);
  return { begin: [reads ? { do: 'read', account: 1, client } : { do: 'submit', row: payment, client }] };
}

/** This and `damage` can hit more replicas than the protocol tolerates. The report must then say so. */
function loseDisk(_situation: DeepSituation, replica: ReplicaId): Fault {
  return { begin: [{ do: 'lose-disk', replica }], end: [{ do: 'recover', replica }] };
}

/**
 * The faulty replica starts afresh and hears only the clients, so it signs other values for its old views.
 */
function forgetInIsolation(situation: DeepSituation): Fault {
  const [replica = 0] = situation.setting.faulty;
  const others = allReplicas(situation).filter((other) => other !== replica);
  const cuts: Acts = others.map((from) => ({ do: 'cut', from, to: replica }));
  return {
    begin: [...cuts, { do: 'lose-disk', replica }, { do: 'recover', replica }, ...ask(situation).begin],
  };
}

/** A restart later repairs the memory, or reads the damaged disk. */
function damage(situation: DeepSituation, replica: ReplicaId): Fault {
  const { rng } = situation;
  const change = { account: 1, delta: rng.whole('delta', 1, 3) };
  const place = rng.chance('on-disk', 0.4) && ({ disk: true } as const);
  const victims = rng.chance('damages-many', 0.4) ? rng.some('damaged', allReplicas(situation)) : [replica];
  const corruptions: Acts = victims.map((id) => ({ do: 'corrupt', replica: id, ...change, ...place }));
  return {
    begin: [...corruptions, ...ask(situation).begin],
    end: victims.flatMap((id) => restart({ ...situation, inFlight: [] }, id).begin),
  };
}

/** One client asks for all changes, because in another order they could give the liars more than f. */
export function changeMembers({ rng, harness, question, setting }: DeepSituation): Fault {
  const { membership, cluster } = harness.engine.state.monitor.world;
  const drawing = { rng, cluster, replicas: question.replicas, faulty: setting.faulty, colluders: false };
  const members = membersAfter(membership.history, membership.asked);
  const first = drawChange(drawing, members);
  const isJoint = cluster.members?.joint && rng.chance('joint', 0.3);
  const second = isJoint ? drawChange(drawing, applyMemberChange(members, first)) : [];
  const set = [...first, ...second.filter(({ replica }) => replica !== first[0]?.replica)];
  return { begin: [{ do: 'members', set, client: 0 }] };
}
