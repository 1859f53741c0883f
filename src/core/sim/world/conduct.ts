/**
 * Whether a run has kept what its protocol assumes. Links are reliable only between replicas that never fail.
 * So a lost message is excused as soon as one of its ends lies or crashes, as when a replica crashes in the
 * middle of a broadcast (Cachin, Guerraoui and Rodrigues 2011, §2.4.4).
 */

import { unreachable } from '../../kernel/assert.ts';
import type { ClusterRules } from '../../kernel/cluster.ts';
import { affects } from '../../kernel/commands/traits.ts';
import type { SimCommand } from '../../kernel/commands/types.ts';
import type { Endpoint, ReplicaId, TimeUs } from '../../kernel/ids.ts';
import type { ProtocolOptions } from '../../kernel/options.ts';
import { hasReliableLinks, isLockStep, roundTimer, type Spec } from '../../kernel/spec.ts';
import { type LostEvent, parseMessageEnds, type TraceEvent } from '../../kernel/trace.ts';
import type { World } from '../../kernel/verdicts/property.ts';
import { type Beyond, networkLapse } from '../../kernel/verdicts/tolerance.ts';

/** Immutable. */
export interface Conduct {
  /** The replicas whose process has yet to take its first step. */
  readonly starting: readonly ReplicaId[];
  /** The replicas that were ever down. In lock-step, also those that were paused. */
  readonly stopped: readonly ReplicaId[];
  /** Each counts only while none of its replicas is excused. */
  readonly lapses: readonly Beyond[];
  /** True if a replica has used chance of its own. */
  readonly drew: boolean;
}

interface Setting extends World {
  readonly spec: Spec;
  readonly cluster: ClusterRules;
  downRelays(from: Endpoint, to: Endpoint): readonly ReplicaId[];
}

/** How the world follows a protocol's assumptions. It is handed in, so the page loads it only for a spec. */
export interface Assumed {
  readonly spec: Spec;
  conductAfter(before: Conduct, event: TraceEvent, world: Setting): Conduct;
  readonly lapsesOf: typeof findLapses;
  readonly countsAsTraitor: typeof countsAsTraitor;
}

export function assumedBy(spec: Spec, { own }: ProtocolOptions): Assumed {
  const round = isLockStep(spec) ? Number(own?.round) : Number.POSITIVE_INFINITY;
  return {
    spec,
    conductAfter: (before, event, world) => conductAfter(before, event, round, world),
    lapsesOf: findLapses,
    countsAsTraitor,
  };
}

function conductAfter(before: Conduct, event: TraceEvent, round: TimeUs, world: Setting): Conduct {
  let conduct = before;
  if (event.kind === 'command' && event.refused === null)
    conduct = afterCommand(conduct, event.command, world);
  if (event.kind === 'replica' && conduct.starting.includes(event.replica))
    conduct = { ...conduct, starting: conduct.starting.filter((id) => id !== event.replica) };
  if (event.kind === 'replica' && event.drew && !conduct.drew) conduct = { ...conduct, drew: true };
  if (!hasReliableLinks(world.spec)) return conduct;
  const timed = event.kind === 'command' && event.delayed ? [event.delayed] : event.sent;
  for (const { from, to, lost, sentAt, dueAt } of timed) {
    if (lost !== null) conduct = withLapse(conduct, 'lost-message', [from, to], world.downRelays(from, to));
    // Within an instant, messages come before timers. So one that takes exactly a round is in time.
    else if (dueAt - sentAt > round) conduct = withLapse(conduct, 'late-message', [from, to]);
  }
  if (event.kind !== 'lost' || event.why !== 'relay') return conduct;
  const { from, to } = event.envelope;
  return withLapse(conduct, 'lost-message', [from, to], lostAtRelay(event, world));
}

/** The relay that lost a message by being down. One that is up has lost it because its next link is cut. */
export function lostAtRelay({ relay }: LostEvent, world: World): readonly ReplicaId[] {
  return relay === undefined || world.isUp(relay) ? [] : [relay];
}

/** The first lapse of each kind that nothing excuses. */
function findLapses({ lapses, stopped }: Conduct, world: Setting): readonly Beyond[] {
  const counted = lapses.filter(({ kind, replicas }) =>
    replicas.every(
      (replica) => !world.hasLied(replica) && (kind === 'restart' || !stopped.includes(replica)),
    ),
  );
  // In lock-step, the others take silence for an answer. So crashes can do as much harm as lies.
  if (isLockStep(world.spec) && !stopped.every((id) => world.hasLied(id))) {
    const all = Array.from({ length: world.replicas }, (_, replica) => replica);
    const replicas = all.filter((id) => stopped.includes(id) || world.hasLied(id));
    if (replicas.length > world.faults) counted.push({ kind: 'crashes', replicas });
  }
  return counted.filter(({ kind }, at) => counted.findIndex((lapse) => lapse.kind === kind) === at);
}

/**
 * A general that was down may do anything afterwards, like any traitor (Lamport, Shostak and Pease 1982, §3).
 * It counts among the f, and its decision is not judged.
 */
function countsAsTraitor({ stopped }: Conduct, replica: ReplicaId, world: Setting): boolean {
  const { spec, cluster } = world;
  const toleratesTraitors = isLockStep(spec) && cluster.model === 'byzantine' && spec.solves !== 'log';
  return toleratesTraitors && stopped.includes(replica);
}

function afterReturn(conduct: Conduct, replica: ReplicaId, world: Setting): Conduct {
  return countsAsTraitor(conduct, replica, world) ? conduct : withLapse(conduct, 'restart', [replica]);
}

function afterCommand(conduct: Conduct, command: SimCommand, world: Setting): Conduct {
  const { spec } = world;
  if (command.do === 'drop' && hasReliableLinks(spec))
    return withLapse(conduct, 'lost-message', parseMessageEnds(command.message));
  // A change of the links counts only when a message is lost or late because of it.
  if (!affects(command, 'replica')) return conduct;
  switch (command.do) {
    case 'crash':
    case 'lose-disk':
      return withStop(conduct, command.replica);
    case 'pause':
      return isLockStep(spec) ? withStop(conduct, command.replica) : conduct;
    case 'resume':
      return isLockStep(spec) ? afterReturn(conduct, command.replica, world) : conduct;
    case 'recover': {
      const again = { ...conduct, starting: [...conduct.starting, command.replica] };
      return spec.restarts ? again : afterReturn(again, command.replica, world);
    }
    case 'expire':
      return command.timer === roundTimer ? withLapse(conduct, 'early-round', [command.replica]) : conduct;
    case 'corrupt':
    case 'behave':
    case 'say':
    case 'control':
    case 'choose':
      return conduct;
    default:
      return unreachable(command);
  }
}

function withStop(conduct: Conduct, replica: ReplicaId): Conduct {
  return conduct.stopped.includes(replica) ? conduct : { ...conduct, stopped: [...conduct.stopped, replica] };
}

/** Clients send their requests again, so nothing is assumed of their links. */
function withLapse(
  conduct: Conduct,
  kind: Beyond['kind'],
  ends: readonly Endpoint[],
  relays: readonly ReplicaId[] = [],
): Conduct {
  const replicas = ends.filter((end) => typeof end === 'number');
  const isKnown = (lapse: Beyond): boolean =>
    lapse.kind === kind && lapse.replicas[0] === replicas[0] && lapse.replicas[1] === replicas[1];
  if (replicas.length < ends.length || conduct.lapses.some(isKnown)) return conduct;
  return { ...conduct, lapses: [...conduct.lapses, { ...networkLapse(kind, relays), replicas }] };
}
