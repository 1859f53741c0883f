/** The calls that add a branch to the open session, or switch to one. */

import { loadPack } from '../../assembly/on-demand/load.ts';
import { loadSession } from '../loading/load-session.ts';
import { movedTo, shownAt } from '../local-view/shown.ts';
import type { KeptBranch } from '../open/branches.ts';
import { defineCall, type Moved, type Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { sameScenarioWords } from '../open/text/acts.ts';
import { cursorAt, moveFrom } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { forkedAt, withInterventions } from '../run/page-session.ts';
import { firstDifference } from './carried.ts';
import { forkRun } from './fork.ts';
import { lastAct } from './intervention-words.ts';

export const branchService = (session: OpenSession) => ({
  /** Switches to another branch, at the same simulated time if that branch reaches it. */
  switchBranch: defineCall({
    async full(id: number, cursor: number): Promise<Moved | Problem> {
      const at = session.run.recording.log.index.timeOf(session.within(cursor) - 1);
      const wanted = session.branches.find(id);
      if (wanted === null) return { problem: `expected a branch that is kept, found ${id}` };
      session.branches.select(wanted);
      return movedTo(session, Math.min(wanted.seen, cursorAt(wanted.run, at)));
    },
    local: 'same',
  }),
  /** Opens another session of equal size as a branch from the beginning, at event `at`. Undo goes back. */
  adopt: defineCall({
    full: (cursor: number, file: unknown, at: number, act: string) => adopt(session, cursor, file, at, act),
    local: 'same',
  }),
  /** Adds a branch with other acts, without leaving the open branch or moving the playhead. */
  keepBranch: defineCall({
    async full(cursor: number, acts: readonly unknown[]): Promise<Moved | Problem> {
      const changed = withInterventions(session.run.session, acts);
      if ('problem' in changed) return changed;
      const fork = await firstDifference(session.run, changed.interventions);
      const next = await forkRun(session, forkedAt(changed, fork), fork);
      keep(session, next, fork, lastAct(next, fork));
      return shownAt(session, session.within(cursor));
    },
    local: 'same',
  }),
  /** The same for a branch in which another protocol runs the same scenario with the same acts. */
  keepProtocol: defineCall({
    async full(cursor: number, protocol: string): Promise<Moved | Problem> {
      await loadPack(protocol);
      const { repeatUnderProtocol } = await import('./repeat-under-protocol.ts');
      const changed = await repeatUnderProtocol(session, protocol);
      if ('problem' in changed) return changed;
      const next = await forkRun(session, changed, 0);
      const branch = keep(session, next, 0, sameScenarioWords(next.assembly.manifest.title));
      branch.plays = session.run.session;
      return shownAt(session, session.within(cursor));
    },
    local: 'same',
  }),
});

async function adopt(
  session: OpenSession,
  from: number,
  file: unknown,
  at: number,
  act: string,
): Promise<Moved | Problem> {
  const before = session.run.session;
  const adopted = await loadSession({ kind: 'json', value: file });
  if ('problem' in adopted) return adopted;
  const { replicas } = before.scenario.protocol;
  const found = adopted.scenario.protocol.replicas;
  // Both branches must fit on one stage.
  if (found !== replicas) return { problem: `expected a session of ${replicas} replicas, found ${found}` };
  const next = await forkRun(session, adopted, 0);
  const { cursor } = await moveFrom(next, 0, { kind: 'event', target: at });
  const visit = { session: before, cursor: session.within(from), act: { first: act, parts: 1 } };
  session.branches.act(next, visit, true);
  return movedTo(session, cursor, cursor === next.length ? next.ended : null);
}

/** Adds a branch that leaves at `cursor`, and stays in the open one. */
function keep({ branches }: OpenSession, next: PageRun, cursor: number, act: string): KeptBranch {
  const open = branches.current;
  branches.act(next, { session: open.run.session, cursor, act: { first: act, parts: 1 } }, true);
  const added = branches.current;
  branches.select(open);
  return added;
}
