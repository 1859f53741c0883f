/** Tells when a forward move gives up: only routine events are left, or it has simulated enough. */

import type { Assembly } from '../../assembly/assemble.ts';
import { HOLD_TIME } from '../../core/kernel/commands/standing-rules.ts';
import type { TimeUs } from '../../core/kernel/ids.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { isBusy } from '../../core/sim/clients.ts';
import { awaitsView } from '../../core/sim/elections.ts';
import { type AgendaItem, isEnvelope } from '../../core/sim/instant.ts';
import { isCatchingUp, isIdle } from '../../core/sim/quiet.ts';
import type { ReplicaWorld } from '../../core/sim/state.ts';
import { isHeldBack } from '../frames/holding.ts';
import { limits } from '../limits.ts';
import { type HoldingRun, usesHolding } from '../run/held-messages.ts';
import type { PageRun } from '../run/page-run.ts';
import type { PlayheadMove } from './move.ts';

/**
 * Call the result after every turn of the engine. It is true when only routine events are left.
 * @param waitsForSilence if true, the run is not done while any replica still sends messages
 */
export function watchForEnd(run: PageRun, waitsForSilence = false): () => boolean {
  const isSilent = watchForSilence(run.assembly);
  return () => (!waitsForSilence && isSettled(run)) || isSilent();
}

export function watchForSilence(assembly: Assembly): () => boolean {
  const { engine } = assembly;
  let since: number | null = null;
  return () => {
    if (!isIdleForGood(assembly)) {
      since = null;
      return false;
    }
    since ??= engine.state.now;
    return engine.isQuiet || engine.state.now - since > limits.catchUpTime;
  };
}

/** For Deliver and Play, a scenario without acts of the user keeps its own end. */
export function isSettled(run: PageRun): boolean {
  return run.session.interventions.length > 0 && hasSettled(run);
}

/**
 * Some faults keep a run busy for ever: a replica that is cut off times out again and again, a paused one
 * keeps its messages, and the copies of a liar talk to each other. Such a run has settled when every client
 * has its answer, and nothing has been executed for some time.
 */
export function hasSettled(run: HoldingRun): boolean {
  const { engine, plan, manifest } = run.assembly;
  const { now, nextCommand, clients, replicas, monitor, agenda } = engine.state;
  const { spec, cluster } = monitor.world;
  if (spec.solves !== 'log' || !engine.atRest) return false;
  if (nextCommand < plan.commands.length || clients.some(isBusy)) return false;
  const running = replicas.filter(({ status }) => status === 'up');
  // A miner needs nobody else to decide, so even one that is cut off can still change the outcome.
  if (cluster.work && !running.every((miner) => hasOnlyIdleTimers(miner, manifest))) return false;
  const liars = running.filter(({ behaviour }) => behaviour !== 'honest');
  const isTwin = ({ behaviour }: ReplicaWorld): boolean => TWINS.includes(behaviour);
  // Any other liar with a timer may still carry out its plan.
  if (!liars.every((liar) => isTwin(liar) || hasOnlyIdleTimers(liar, manifest))) return false;
  const wait = plan.options.requestTimeout * (liars.some(isTwin) ? limits.timeoutsOfTwins : 1);
  const holds = usesHolding(run);
  const delay = holds ? wait : monitor.world.longestDelay();
  if (now - findQuietSince(run) <= wait + 2 * delay) return false;
  const matters = (item: AgendaItem): boolean =>
    isEnvelope(item) && !manifest.idleTypes.includes(item.message.type) && !(holds && isHeldBack(item, now));
  if (!liars.some(isTwin) && agenda.find(matters) !== undefined) return false;
  return isHolding(run) || (!isCatchingUp(engine.state) && !awaitsView(engine));
}

/** A replica behind a rule that holds its messages counts as connected, but it cannot catch up. */
function isHolding({ assembly: { engine } }: HoldingRun): boolean {
  return engine.state.rules.some(({ by }) => by === HOLD_TIME);
}

/** The last change, or the time by which all delayed messages have arrived. Held ones never do. */
export function findQuietSince(run: HoldingRun): TimeUs {
  const { changedAt, settledAt, lastCommandAt } = run.assembly.engine.state.monitor.world;
  const isHeld = settledAt > HOLD_TIME / 2 && usesHolding(run);
  return Math.max(changedAt, isHeld ? lastCommandAt() : settledAt);
}

/** The lies that run two copies of a replica. */
const TWINS = ['twin', 'collude'];

/** No request or command is left, no message that matters is in flight, and only idle timers run. */
function isIdleForGood({ engine, plan, manifest }: Assembly): boolean {
  const { state } = engine;
  if (!engine.atRest || state.nextCommand < plan.commands.length || !isIdle(engine)) return false;
  // A liar's timers also count, because they may still cause something.
  return state.replicas.every((replica) => replica.status !== 'up' || hasOnlyIdleTimers(replica, manifest));
}

function hasOnlyIdleTimers({ timers }: ReplicaWorld, { idleTimers }: Pick<Manifest, 'idleTimers'>): boolean {
  return [...timers.keys()].every((name) => idleTimers.includes(name));
}

/**
 * How much one move may simulate before it gives up.
 * @param begun the cursor from which on the move has simulated
 */
export function isSpent(run: PageRun, { kind, target = Infinity }: PlayheadMove, begun: number): boolean {
  if (kind === 'event' && target - begun <= limits.eventsInReach) return false;
  const { index, work } = run.recording.log;
  // Miners need minutes between two turning points. That move goes on while clients get answers.
  const answered = kind === 'turn' ? work.acceptances.last?.cursor : 0;
  const since = index.timeOf(Math.max(begun, answered ?? 0) - 1);
  return (
    run.length - begun > limits.eventsPerMove || run.assembly.engine.state.now - since > limits.timePerMove
  );
}
