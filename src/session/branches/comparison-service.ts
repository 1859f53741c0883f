/** The calls that show another branch beside the open one, and compare the two. */

import type { TimeUs } from '../../core/kernel/ids.ts';
import type { OutcomePair } from '../frames/outcome-report.ts';
import { type FaultLeftOut, type WayBeside, WITHOUT_FAULT } from '../frames/way.ts';
import { localInfo, visibleFrame } from '../local-view/visible.ts';
import type { KeptBranch, RunWithout } from '../open/branches.ts';
import { defineCall, LIAR_HIDDEN, type Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { RunInfo } from '../open/run-info.ts';
import { runInfo } from '../open/run-info-of.ts';
import { cursorAt, moveFrom } from '../playback/moves.ts';
import { isSameRun } from '../run/session-data.ts';
import type { PageVerdict } from '../verdicts/obstacle.ts';
import { verdictsAt } from '../verdicts/verdicts-at.ts';
import { framesOfOtherRun, isSameProtocol } from './beside.ts';
import { type BranchComparison, compareRuns, compareWithout } from './compare.ts';
import { currentRunWithout } from './without/service.ts';

export interface BranchBeside extends WayBeside {
  /** Present if another protocol runs in that branch, so that its frames read differently. */
  readonly info?: RunInfo;
  /** Present for the run without a fault. */
  readonly without?: FaultLeftOut;
}

export const comparisonService = (session: OpenSession) => ({
  /**
   * Frames of another branch at the times that the open one passes between two cursors: at most `max`, the
   * last one for the end. `at` is the end time when it is later than the open branch's last event.
   */
  wayBeside: defineCall({
    async full(
      id: number,
      from: number,
      to: number,
      max: number,
      at?: TimeUs,
    ): Promise<BranchBeside | Problem> {
      const branch = await branchBeside(session, id);
      if ('problem' in branch) return branch;
      const way = await framesOfOtherRun(
        session,
        branch.run,
        session.within(from),
        session.within(to),
        max,
        at,
      );
      if ('fault' in branch) return { ...way, without: { fault: branch.fault, leftOut: branch.leftOut } };
      branch.seen = Math.max(branch.seen, way.frames.at(-1)?.cursor ?? 0);
      if (isSameProtocol(session.run, branch.run)) return way;
      return { ...way, info: runInfo(branch.run, session.branches) };
    },
    // The other branch is shown as the same replica knows it.
    async local({ replica }, full, id) {
      const way = await full();
      const run = session.branches.findRun(id);
      if ('problem' in way || run === undefined) return way;
      const view = { replica, run, hidesLiar: session.hidesLiar(run) };
      const frames = way.frames.map((frame) => visibleFrame(view, frame));
      return {
        ...way,
        frames,
        ...(way.info && { info: localInfo(way.info, replica, run) }),
      };
    },
  }),
  /** How the open run and the one beside it end. Null in a local view. */
  outcomesBeside: defineCall({
    async full(id: number): Promise<OutcomePair | Problem | null> {
      const branch = await branchBeside(session, id);
      if ('problem' in branch) return branch;
      const { compareEnds } = await import('../outcome/report.ts');
      return compareEnds(session, branch.run);
    },
    local: () => null,
  }),
  /** The verdicts of the run beside the open one, at one of its own cursors. */
  verdictsBeside: defineCall({
    full(id: number, cursor: number): readonly PageVerdict[] {
      const run = session.branches.findRun(id);
      return run === undefined || session.hidesLiar(run) ? [] : verdictsAt(run, Math.min(cursor, run.length));
    },
    local: () => [],
  }),
  /** When the next delivery of the run beside the open one ends. Null if that run has nothing left to do. */
  nextDeliveryBeside: defineCall({
    async full(id: number, after: TimeUs): Promise<TimeUs | null> {
      const run = session.branches.findRun(id);
      if (run === undefined) return null;
      const cursor = cursorAt(run, after);
      const arrival = await moveFrom(run, cursor, { kind: 'round' });
      return arrival.cursor > cursor ? run.recording.log.index.timeOf(arrival.cursor - 1) : null;
    },
    local: () => null,
  }),
  /** Compares the open branch with another one, as far as both are simulated and at least up to `upTo`. */
  compare: defineCall({
    async full(id: number, upTo: TimeUs = 0): Promise<BranchComparison | Problem> {
      const branch = await branchBeside(session, id);
      if ('problem' in branch) return branch;
      return ('fault' in branch ? compareWithout : compareRuns)(session.run, branch.run, upTo);
    },
    async local({ replica }, full) {
      const found = await full();
      if ('problem' in found) return found;
      return { ...found, differences: found.differences.filter(({ where }) => where === replica) };
    },
  }),
});

/** A branch to show beside the open one. Under another protocol it plays all acts of the open one. */
async function branchBeside(session: OpenSession, id: number): Promise<KeptBranch | RunWithout | Problem> {
  if (id === WITHOUT_FAULT) {
    const without = session.view === null ? await currentRunWithout(session) : null;
    return without ?? { problem: 'expected a fault to leave out, found none' };
  }
  const branch = session.branches.find(id);
  if (branch === null) return { problem: `expected a branch that is kept, found ${id}` };
  const { plays, run } = branch;
  if (session.view === null && session.hidesLiar(run)) return LIAR_HIDDEN;
  const open = session.run.session;
  const isBehind = plays !== undefined && plays.interventions !== open.interventions;
  if (!isBehind || !isSameRun(plays, open)) return branch;
  const { repeatUnderProtocol } = await import('./repeat-under-protocol.ts');
  const changed = await repeatUnderProtocol(session, run.session.scenario.protocol.id, run.session);
  if ('problem' in changed) return branch;
  const next = changed === run.session ? run : await session.begin(changed);
  return Object.assign(branch, { run: next, plays: open });
}
