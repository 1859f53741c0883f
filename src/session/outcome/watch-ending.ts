/** The one rule by which all summaries decide that a run has been played far enough to tell how it ends. */
import type { Assembly } from '../../assembly/assemble.ts';
import type { TimeUs } from '../../core/kernel/ids.ts';
import { isHarm } from '../../core/kernel/verdicts/harm.ts';
import { drive } from '../../core/run/drive.ts';
import { isBusy } from '../../core/sim/clients.ts';
import { hasFaults } from '../../core/sim/plan.ts';
import { ableReplicas, isCatchingUp } from '../../core/sim/quiet.ts';
import type { Ending } from '../frames/outcome.ts';
import { findQuietSince, hasSettled, watchForSilence } from '../playback/outlook.ts';
import { type HoldingRun, hasOnlyHeldMessages, usesHolding } from '../run/held-messages.ts';
import { outcomeLimits } from './limits.ts';
import { lacksQuorum } from './next-request.ts';
import { isAnyoneWaiting, judgeRest, listLateElections, listViolations } from './record.ts';

/**
 * Plays a run without a page to its end. It must have been assembled as `openEnded`.
 * @param start the number of events that do not count towards the limit
 */
export async function playOn(assembly: Assembly, start = 0): Promise<Ending> {
  const findEnding = watchEnding({ assembly }, start);
  let ending = findEnding();
  if (ending !== null) return ending;
  await drive(assembly.engine, assembly.host, () => {
    ending = findEnding();
    return ending === null;
  });
  return ending ?? findEnding() ?? 'limit';
}

/**
 * Call the result after every turn of the engine. It returns null while the run has to go on.
 * @param start the number of events that do not count towards the limit
 */
export function watchEnding(run: HoldingRun, start: number): () => Ending | null {
  const { assembly } = run;
  const { engine, plan } = assembly;
  const holds = usesHolding(run);
  const isHarmed = watchHarm(assembly);
  const isTooLong = watchLength(assembly, start);
  const isDone = watchAftermath(run);
  const findStall = watchStall(run);
  const findEnding = (): Ending | null => {
    if (engine.ended === 'quiet' || (holds && hasOnlyHeldMessages(run))) return judgeRest(assembly);
    if (engine.ended !== null) return 'limit';
    const { events, nextCommand } = engine.state;
    const isCommandLeft = nextCommand < plan.commands.length;
    if (isTooLong()) return isCommandLeft ? 'limit' : (findStall() ?? 'limit');
    // Before its first event, a run without clients looks as idle as one that is over.
    if (!engine.atRest || events < Math.max(1, start) || isCommandLeft) return null;
    if (mayElectAgain(assembly)) return null;
    if (isDone()) return judgeRest(assembly);
    const stall = findStall();
    // If the protocol has promised progress, its verdict is worth waiting for.
    return stall !== 'stuck' && engine.state.monitor.isWaiting() && isOverdue(run) ? null : stall;
  };
  return () => {
    if (isHarmed()) return 'violated';
    const ending = findEnding();
    return ending !== null && judgeRest(assembly) === 'violated' ? 'violated' : ending;
  };
}

/** A failed invariant ends nothing, and a scenario that is about one harm goes on until that happens. */
function watchHarm(assembly: Assembly): () => boolean {
  const { engine, plan } = assembly;
  const { violated: awaited } = plan.until;
  let seen: unknown = null;
  let isHarmed = false;
  return () => {
    const { monitor } = engine.state;
    // Each new violation brings a new object, and asking all verdicts after every turn would be slow.
    if (monitor.firstViolation() === null || monitor.blame() === seen) return isHarmed;
    seen = monitor.blame();
    const harms = listViolations(assembly).filter((violation) => violation.isHarm);
    const isAwaiting = awaited !== undefined && isHarm(awaited);
    isHarmed = harms.some(({ property }) => !isAwaiting || property === awaited || property === 'agreement');
    return isHarmed;
  };
}

/** Each answer earns the run further events, up to a total. Both grow with the number of links. */
function watchLength({ engine, plan }: Assembly, start: number): () => boolean {
  const { eventsPerAnswer, eventsInAll } = outcomeLimits;
  const links = plan.replicas * plan.replicas;
  const last = start + eventsInAll.least + eventsInAll.perLink * links;
  let answers = 0;
  let answeredAt = start;
  return () => {
    const { events, counts } = engine.state;
    if (counts.accepted > answers) {
      answers = counts.accepted;
      answeredAt = Math.max(start, events);
    }
    return events >= Math.min(last, answeredAt + eventsPerAnswer.least + eventsPerAnswer.perLink * links);
  };
}

/** A replica that hears nothing may depose each new leader, so one election is not yet the end. */
function mayElectAgain(assembly: Assembly): boolean {
  const { engine, plan } = assembly;
  const elections = listLateElections(assembly);
  const last = elections.at(-1);
  if (last === undefined || elections.length >= outcomeLimits.electionsWithoutCause) return false;
  return engine.state.now - last < outcomeLimits.timeoutsToStall * plan.options.requestTimeout;
}

/** When all work is done, the running timers may still expire, as after the crash of a leader. */
function watchAftermath(run: HoldingRun): () => boolean {
  const { engine, plan } = run.assembly;
  const isSilent = watchForSilence(run.assembly);
  const isFaulty = hasFaults(plan);
  let until: TimeUs | null = null;
  return () => {
    if (!(isFaulty && hasSettled(run)) && !isSilent()) return false;
    until ??= isFaulty ? findLastTimeout(run.assembly) : 0;
    return engine.state.now >= until;
  };
}

/** When the last timer of an honest replica has had its effect. Housekeeping timers do not count. */
function findLastTimeout({ engine: { state, setup }, plan }: Assembly): TimeUs {
  const times = ableReplicas(state).flatMap((id) => {
    const armed = setup.glyphOf?.(id)?.armed ?? [];
    const timers = [...(state.replicas[id]?.timers ?? [])];
    const running = timers.filter(([name]) => !setup.idleTimers.has(name) || armed.includes(name));
    return running.map(([, { dueAt }]) => dueAt + 2 * plan.network.delay.max);
  });
  return Math.max(0, ...times);
}

/** Some faults keep the replicas busy for ever, so a long time without an execution also ends the run. */
function watchStall(run: HoldingRun): () => Ending | null {
  let examined = 0;
  let stall: Ending | null = null;
  return () => {
    const periods = Math.floor(countIdleTimeouts(run) / outcomeLimits.timeoutsToStall);
    if (periods !== examined) stall = periods > 0 ? judgeStall(run) : null;
    examined = periods;
    return stall;
  };
}

function judgeStall(run: HoldingRun): Ending | null {
  const { assembly } = run;
  const isWaiting = isAnyoneWaiting(assembly);
  if (isWaiting && lacksQuorum(assembly)) return 'stuck';
  // Miners may need minutes for a block, and one that is cut off may still confirm a chain of its own.
  if (assembly.manifest.cluster.work !== undefined) return null;
  if (isWaiting) return isOverdue(run) ? 'unanswered' : null;
  return isOverdue(run) || !isCatchingUp(assembly.engine.state) ? 'finished' : null;
}

function isOverdue(run: HoldingRun): boolean {
  return countIdleTimeouts(run) >= outcomeLimits.timeoutsToGiveUp;
}

/**
 * The request timeouts since the last change. A client that has yet to send a request is a change to come.
 */
function countIdleTimeouts(run: HoldingRun): number {
  const { engine, plan } = run.assembly;
  const { clients, now } = engine.state;
  const requests = clients.filter(isBusy).map(({ outstanding }) => outstanding?.sentAt ?? now);
  const changedAt = Math.max(findQuietSince(run), plan.network.gst?.at ?? 0, ...requests);
  return Math.floor((now - changedAt) / plan.options.requestTimeout);
}
