/** Opens the branches of a session file again, each with its place in the tree and its acts to undo. */
import { isSameData } from '../../core/kernel/crypto/canonical.ts';
import type { SavedBranch, ScenarioCommand } from '../../core/scenario/types.ts';
import { limits } from '../limits.ts';
import { loadSession } from '../loading/load-session.ts';
import type { KeptBranch, Visit } from '../open/branches.ts';
import type { Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { moveFrom } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';
import { isSameRun, sessionFile } from '../run/session-data.ts';
import { actsInSession } from './carried.ts';

export interface ReadBranch extends SavedBranch {
  readonly session: PageSession;
}

/** Checks all branches before any is opened, so that a mistake leaves the open session as it is. */
export async function readBranches(
  open: PageSession,
  saved: readonly SavedBranch[],
): Promise<ReadBranch[] | Problem> {
  const count = saved.filter(({ run }) => run === undefined).length;
  if (count !== 1) return refusal(`expected one branch without "run", found ${count}`);
  const { notes: _, ...common } = sessionFile(open).session;
  const read: ReadBranch[] = [];
  for (const branch of saved) {
    const { id, from = 0, run } = branch;
    const last = read.at(-1)?.id ?? 0;
    if (id <= last) return refusal(`expected an id above ${last}, found ${id}`);
    if (from >= id) return refusal(`expected that branch ${id} leaves an earlier one, found ${from}`);
    const value = { version: 1, session: { ...common, ...run } };
    const session = run === undefined ? open : await loadSession({ kind: 'json', value });
    if ('problem' in session) return { problem: `branch ${id}: ${session.problem}` };
    read.push({ ...branch, session: sharingRun(session, [open, ...read.map((other) => other.session)]) });
  }
  return read;
}

function refusal(problem: string): Problem {
  return { problem: `${problem}, at /session/branches` };
}

/** Branches of one scenario must hold the same objects, because `isSameRun()` compares them by identity. */
function sharingRun(session: PageSession, others: readonly PageSession[]): PageSession {
  const same = others.find(({ scenario }) => isSameData(scenario, session.scenario));
  if (same === undefined || same === session) return session;
  return { ...session, scenario: same.scenario, rows: same.rows };
}

/** Simulates the branches of a session that is about to open with the run `open`. */
export async function restoreBranches(
  session: OpenSession,
  open: PageRun,
  read: readonly ReadBranch[],
): Promise<KeptBranch[]> {
  const kept: KeptBranch[] = [];
  for (const branch of read) {
    const { id, from = null, cursor = 0, seen = 0 } = branch;
    const run = branch.run === undefined ? open : await session.begin(branch.session);
    // A long branch would delay the first picture. It is simulated further when somebody plays it.
    const shared = branch.title === undefined ? cursor : 0;
    const target = Math.max(shared, Math.min(seen, shared + limits.eventsOfStoredBranch));
    await moveFrom(run, 0, { kind: 'event', target });
    const parent = kept.find((other) => other.id === from);
    const past = await restoreHistory(run, branch, parent);
    kept.push({ id, from, run, forkedCursor: cursor, seen: run === open ? 0 : seen, past, future: [] });
  }
  return kept;
}

/** The acts of a branch since its fork. Undoing the first one returns to the parent. */
async function restoreHistory(
  run: PageRun,
  saved: SavedBranch,
  parent?: KeptBranch,
): Promise<readonly Visit[]> {
  const { cursor = 0, title } = saved;
  const acts = await actsInSession(run);
  if (parent === undefined) return acts;
  const toParent = { session: parent.run.session, branch: parent.id };
  if (title !== undefined) return [{ ...toParent, cursor, act: { first: title, parts: 1 } }, ...acts];
  // The parent has since undone a restart.
  if (!isSameRun(parent.run.session, run.session)) return acts;
  const [first, ...later] = acts.filter((visit) => visit.cursor >= cursor);
  if (first === undefined) return [];
  return [{ ...first, ...toParent }, ...withoutInherited(later, run.session, parent.run.session)];
}

/** A branch has taken over the later acts of its parent. They are no steps of its Undo, and outlast it. */
function withoutInherited(acts: readonly Visit[], own: PageSession, parent: PageSession): readonly Visit[] {
  // Messages have other numbers in another branch.
  const identify = (command: ScenarioCommand): string =>
    [command.atMs, command.do, 'replica' in command && command.replica].join();
  const ofParent = new Set(parent.interventions.map(identify));
  return acts.flatMap((visit) => {
    const before = visit.session.interventions;
    const [command, ...rest] = own.interventions.slice(before.length);
    if (command === undefined || ofParent.has(identify(command))) return [];
    const inherited = rest.filter((other) => other.atMs > command.atMs && ofParent.has(identify(other)));
    return { ...visit, session: { ...visit.session, interventions: [...before, ...inherited] } };
  });
}
