/** Decides when a copy of a run has been played far enough to tell how it ends. */
import type { TimeUs } from '../../core/kernel/ids.ts';
import { isBusy } from '../../core/sim/clients.ts';
import { isCatchingUp } from '../../core/sim/quiet.ts';
import type { Ending } from '../frames/outcome.ts';
import { listUndecided } from '../frames/undecided.ts';
import { findLastTimer } from '../narration/consequences.ts';
import { findQuietSince, watchForEnd } from '../playback/outlook.ts';
import type { PageRun } from '../run/page-run.ts';
import { verdictsAt } from '../verdicts/verdicts-at.ts';
import { outcomeLimits } from './limits.ts';

/**
 * Call the result after every turn of the engine. It returns null while the run has to go on.
 * @param start the cursor from which the events count towards the limit
 */
export function watchEnding(run: PageRun, start: number): () => Ending | null {
  const { engine, plan } = run.assembly;
  const { events, eventsPerPair, mostEvents } = outcomeLimits;
  const limit = start + Math.min(mostEvents, events + eventsPerPair * plan.replicas * plan.replicas);
  const isDone = watchAftermath(run);
  const findStall = watchStall(run);
  return () => {
    if (hasAlarm(run)) return 'violated';
    if (run.ended?.kind === 'nothing-left') return judgeRest(run);
    if (run.ended !== null || run.length >= limit) return 'limit';
    if (!engine.atRest || run.length < start || engine.state.nextCommand < plan.commands.length) return null;
    return isDone() ? judgeRest(run) : findStall();
  };
}

function judgeRest(run: PageRun): Ending {
  return isAnyoneWaiting(run) ? 'stuck' : 'finished';
}

function hasAlarm({ assembly, recording }: PageRun): boolean {
  if (assembly.engine.state.monitor.firstViolation() === null) return false;
  return recording.log.marks.some(({ broken }) => broken !== undefined);
}

/** When all work is done, Deliver still lets the running timers expire, as after the crash of a leader. */
function watchAftermath(run: PageRun): () => boolean {
  const { engine, plan } = run.assembly;
  const isWorkDone = watchForEnd(run);
  let until: TimeUs | null = null;
  return () => {
    if (!isWorkDone()) return false;
    if (until === null) {
      const lastTimer = run.session.interventions.length > 0 && findLastTimer(run.frame(run.length));
      until = lastTimer ? lastTimer + 2 * plan.network.delay.max : 0;
    }
    return engine.state.now >= until;
  };
}

/** Some faults keep the replicas busy for ever, so a long time without an execution also ends the copy. */
function watchStall(run: PageRun): () => Ending | null {
  const { engine, plan, manifest } = run.assembly;
  let examined = 0;
  return () => {
    const timeouts = Math.floor((engine.state.now - findLastChange(run)) / plan.options.requestTimeout);
    const periods = Math.floor(timeouts / outcomeLimits.timeoutsToStall);
    const isNewPeriod = periods > examined;
    examined = Math.max(0, periods);
    if (!isNewPeriod) return null;
    const isWaiting = isAnyoneWaiting(run);
    if (isWaiting && lacksQuorum(run)) return 'stuck';
    // Miners may need minutes for a block, and one that is cut off may still confirm a chain of its own.
    if (manifest.cluster.work !== undefined) return null;
    const isTimeUp = timeouts >= outcomeLimits.timeoutsToGiveUp;
    if (isWaiting) return isTimeUp ? 'unanswered' : null;
    return isTimeUp || !isCatchingUp(engine.state) ? 'finished' : null;
  };
}

/** A client that has yet to send its next request counts as a change that is still to come. */
function findLastChange(run: PageRun): TimeUs {
  const { engine, plan } = run.assembly;
  const { clients, now } = engine.state;
  const requests = clients.filter(isBusy).map(({ outstanding }) => outstanding?.sentAt ?? now);
  return Math.max(findQuietSince(run), plan.network.gst?.at ?? 0, ...requests);
}

function isAnyoneWaiting(run: PageRun): boolean {
  const { engine, manifest } = run.assembly;
  if (!manifest.spec?.values) return engine.state.clients.some(isBusy);
  return listUndecided(run.frame(run.length)).length > 0;
}

function lacksQuorum(run: PageRun): boolean {
  return verdictsAt(run, run.length).some(({ obstacle }) => obstacle === 'no-quorum');
}
