/** The calls that open a session or restart it. */

import { EDITION } from '../../core/scenario/edition.ts';
import { isUnnamedEdition } from '../../core/scenario/migrations/unnamed-edition.ts';
import type { Scenario } from '../../core/scenario/types.ts';
import { isBusy } from '../../core/sim/clients.ts';
import { movedTo } from '../local-view/shown.ts';
import { defineCall, type Moved, type Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { HostKind } from '../open/run-info.ts';
import { findFaultSources, listAccounts } from '../open/run-info-of.ts';
import { restartWords } from '../open/text/acts.ts';
import { moveFrom, openingCursor } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';
import type { CatalogueEntry, RestartWith, SessionSource } from '../run/sources.ts';

/** They bring the checks and the catalogue, which a checked scenario does not need. */
const reading = () => import('../run/page-session.ts');
const loading = () => import('./load-session.ts');
const restarting = () => import('../run/restart.ts');
const renaming = () => import('./rename.ts');
const checkingNames = () => import('../../assembly/name-warnings.ts');
const restoring = () => import('../branches/restore.ts');
const carrying = () => import('../branches/carried.ts');

export const loadingService = (session: OpenSession) => ({
  /** With an id, only the entries of that scenario or protocol. The whole catalogue loads all protocols. */
  catalogue: defineCall({
    full: async (id?: string, protocol?: string): Promise<readonly CatalogueEntry[]> =>
      (await loading()).loadEntries(id, protocol),
    local: 'same',
  }),
  /** The entry that a link to this scenario can refer to. It loads no pack, so it may be null. */
  entry: defineCall({
    full: async (id: string): Promise<CatalogueEntry | null> => (await loading()).findCatalogueEntry(id),
    local: 'same',
  }),
  /** The session before stays open meanwhile. Ended early, the call opens the run where it has got to. */
  open: defineCall({
    full: (source: SessionSource, host: HostKind, wanted?: number) =>
      openSource(session, source, host, wanted),
    local: 'same',
  }),
  /** Starts the scenario again with changes, and Undo returns to `cursor`. New names need no new start. */
  restart: defineCall({
    async full(changes: RestartWith, cursor: number = 0): Promise<Moved | Problem> {
      if (changes.names !== undefined) return (await renaming()).rename(session, changes.names, cursor);
      const before = session.run.session;
      const next = await (await restarting()).loadRestart(before, changes, listAccounts(session.run));
      if ('problem' in next) return next;
      const act = { first: restartWords(changes), parts: 1 };
      const visit = { session: before, cursor: session.within(cursor), act, branch: null };
      const run = await session.begin(next);
      const at = await openingCursor(run);
      session.branches.startOver(
        run,
        [...session.branches.current.past, visit],
        changes.insert !== undefined,
      );
      return firstShown(session, at);
    },
    local: 'same',
  }),
});

/** @param wanted the cursor. Without it, the source's own counts. */
async function openSource(
  session: OpenSession,
  source: SessionSource,
  host: HostKind,
  wanted: number | undefined,
): Promise<Moved | Problem> {
  const read =
    source.kind === 'checked' ? initialSession(source.scenario) : await (await loading()).loadSession(source);
  if ('problem' in read) return read;
  const isBare = source.kind === 'catalogue' && isUnnamedEdition(source.edition);
  const {
    branches: saved,
    cursor: savedCursor,
    ...opened
  } = isBare ? (await reading()).asSeenToday(read) : read;
  const cursor = wanted ?? savedCursor;
  const branches = saved && (await (await restoring()).readBranches(opened, saved));
  if (branches && 'problem' in branches) return branches;
  session.host = host;
  const corrected = opened.edition === EDITION ? [] : (await reading()).correctionsFor(opened, cursor);
  const hasOwnNames = source.kind === 'json' && !opened.fromCatalogue && opened.scenario.names !== undefined;
  const nameWarnings = hasOwnNames ? (await checkingNames()).listNameWarnings(opened.scenario) : [];
  const [run, at] = await begunAt(session, opened, cursor);
  const acts = opened.interventions.length > 0 ? await (await carrying()).actsInSession(run) : [];
  const kept = branches && (await (await restoring()).restoreBranches(session, run, branches));
  session.branches.startOver(run, acts);
  if (kept) session.branches.restore(kept);
  session.branches.opened = session.branches.all.map((branch) => branch.run.session);
  return {
    ...(await firstShown(session, at)),
    ...(corrected.length > 0 && { corrected }),
    ...(nameWarnings.length > 0 && { nameWarnings }),
  };
}

function initialSession(scenario: Scenario): PageSession {
  const { seed, workload } = scenario;
  const rows = workload.commands;
  const unchanged = { interventions: [], notes: [], edition: EDITION };
  return { scenario, fromCatalogue: false, rows, seed, ...unchanged };
}

/** The first moment that the page shows of a session. */
async function firstShown(session: OpenSession, at: number): Promise<Moved> {
  const { run } = session;
  session.viewFrom(null);
  session.followed = null;
  await session.told?.settle(at);
  // A link's cursor beyond the end is not reported here but where links are read.
  return movedTo(session, at, at === run.length ? run.ended : null);
}

/** When a link's cursor lies beyond the run, opens the moment at which all work was done. */
async function begunAt(
  session: OpenSession,
  next: PageSession,
  cursor: number | undefined,
): Promise<[PageRun, number]> {
  const run = await session.begin(next);
  const opening = await openingCursor(run);
  if (cursor === undefined) return [run, opening];
  // The story of a fault reads old events, and would have to simulate them again.
  const { own, prepared } = findFaultSources(next);
  if (!own && !prepared) run.recording.goal = cursor;
  const arrival = await moveFrom(run, 0, { kind: 'event', target: cursor });
  // To see that the run is stuck, the narrator needs the next event, which ends the current delivery.
  const mayBeStuck = next.interventions.length > 0 && run.assembly.engine.state.clients.some(isBusy);
  if (mayBeStuck && arrival.stopped === null) await run.extend(() => run.length > cursor);
  if (arrival.stopped === null || run.ended !== null) return [run, arrival.cursor];
  const again = await session.begin(next);
  const quiet = await moveFrom(again, 0, { kind: 'quiet' });
  return quiet.stopped === null ? [again, quiet.cursor] : [run, arrival.cursor];
}
