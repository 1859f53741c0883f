/**
 * Makes a challenge of a session. Its scene is a link that holds none of the teacher's later faults. Those
 * become the solution, which students do not get.
 */

import { withoutTexts } from '../../../../assembly/catalogue/link-differences.ts';
import type { TimeUs } from '../../../../core/kernel/ids.ts';
import { inMs } from '../../../../core/kernel/time-text.ts';
import { encodeLink } from '../../../../core/scenario/links/encoding.ts';
import { decides } from '../../../../core/sim/event-predicates.ts';
import { loadBoard } from '../../../../session/board/board-of.ts';
import { commandCursor } from '../../../../session/branches/carried.ts';
import { FAULT_TOOLS } from '../../../../session/frames/fault-tools.ts';
import { findCatalogueEntry, loadSession } from '../../../../session/loading/load-session.ts';
import { formatTime } from '../../../../session/outcome/text/outcome.ts';
import { cursorAt, openingCursor } from '../../../../session/playback/moves.ts';
import { PageRun } from '../../../../session/run/page-run.ts';
import { type PageSession, withInterventions, withScenario } from '../../../../session/run/page-session.ts';
import type { Problem } from '../../../../session/run/problem.ts';
import { sessionFile } from '../../../../session/run/session-data.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import type { Score } from '../../../course/challenges/model/score.ts';
import { beginGame } from '../../../course/challenges/service/begin.ts';
import { runRehearsal } from '../../../course/challenges/service/play-solution.ts';
import { computeScore, type GameState } from '../../../course/challenges/service/state.ts';
import { limits } from '../../../course/script/model/limits.ts';
import { Mistake, unlessMistake } from '../../../course/script/model/mistake.ts';
import { parseClaim, parseMeasure } from '../../../course/script/service/expressions.ts';
import { afterCommands, type RunPosition } from '../../../course/script/service/moves.ts';
import {
  type ChallengeDraft,
  type ChallengeParts,
  type ChallengeSettings,
  formatChallenge,
  type TimedGoal,
} from '../model/challenge-draft.ts';
import { solutionLines } from '../model/review.ts';
import { goalsWith } from '../model/templates.ts';
import { type Recorded, type RecordedMove, readMoves, solveWith } from './recorded-moves.ts';

/** The moment before one of the session's commands, or the beginning of the run. */
interface Start {
  readonly label: string;
  /** The commands before this one belong to the scene. */
  readonly index: number;
  readonly place: { readonly atMs: number; readonly after?: number };
}

/** A try lasts half as long again as the teacher's run, and at least this many seconds. */
const MIN_SECONDS = 3;

/** Throws a `Mistake` if no challenge can be made of the run. */
export async function draftChallenge(
  file: unknown,
  playhead: number,
  chosen: Partial<ChallengeSettings>,
): Promise<ChallengeDraft> {
  const session = orThrow(await loadSession({ kind: 'json', value: file }));
  if (session.scenario.hidden !== undefined)
    throw new Mistake('this run hides a liar, so choose another one');
  const recorded = readMoves(session);
  const firstMove = recorded.moves.find(({ index }) => index > recorded.lastOther) ?? recorded.moves[0];
  if (firstMove === undefined)
    throw new Mistake(
      'first cause the faults that students should find, with Crash, Partition or another tool',
    );
  const run = await PageRun.begin(session, null, null);
  await loadBoard(run);
  const lastAt = recorded.moves.at(-1)?.at ?? 0;
  await run.extend(() => run.length >= playhead && timeAt(run, run.length) > lastAt);
  const cursor = Math.max(playhead, cursorAt(run, lastAt));

  const starts = listStarts(run, recorded);
  const startIndex = chosen.start ?? starts.findLastIndex(({ index }) => index === firstMove.index);
  const start = starts[startIndex];
  if (start === undefined) throw new Mistake('the run has changed, so open this form again');
  const made = recorded.moves.filter(({ index }) => index >= start.index);
  const scene = await buildScene(session, recorded, start);
  const begunAt = timeAt(scene.run, scene.cursor);
  const endMs = 1000 * Math.max(MIN_SECONDS, Math.ceil((1.5 * (timeAt(run, cursor) - begunAt)) / 1e6));

  const used = countMoves(made);
  const { tools = FAULT_TOOLS.filter((tool) => made.some((move) => move.tool === tool)) } = chosen;
  const { liars = used.liars, moves = used.moves } = chosen;
  const subject = run.assembly.manifest.title;
  const common = { subject, link: formatLink(scene), tools, liars, moves, par: used };
  const goals = await listGoals(run, { begunAt, cursor, endMs });
  const { goal, begun, isWonByWaiting } = await chooseGoal(common, goals, chosen.goal);
  const solved = isWonByWaiting ? null : await solveWith(begun, made);
  const solution = solved && { par: computeScore(solved), solution: solutionLines(solved.turns) };
  return {
    settings: { start: startIndex, tools, liars, moves, goal: goal.label },
    starts: starts.map(({ label }) => label),
    goals: goals.map(({ label }) => label),
    text: formatChallenge({ ...common, goal, ...solution }),
    isWonByWaiting,
    hasSolution: solved !== null,
  };
}

function listStarts(run: PageRun, { moves }: Recorded): readonly Start[] {
  const starts = moves.flatMap(({ index, at, tool }, order): Start | readonly Start[] => {
    const place = run.session.interventions[index];
    if (place === undefined) return [];
    return { label: `At ${formatTime(at)}, before move ${order + 1} (${tool})`, index, place };
  });
  const beginning = { label: 'At the beginning of the run', index: 0, place: { atMs: 0 } };
  return moves[0]?.at === 0 ? starts : [beginning, ...starts];
}

function countMoves(moves: readonly RecordedMove[]): Score {
  const liars = moves.flatMap((move) =>
    'fault' in move && 'tool' in move.fault && (move.tool === 'lie' || move.tool === 'corrupt')
      ? JSON.stringify(move.fault.target)
      : [],
  );
  return { liars: new Set(liars).size, moves: moves.length };
}

/** Students have no tool for payments, so the teacher's later ones arrive by themselves. */
async function buildScene(session: PageSession, { payments }: Recorded, start: Start): Promise<RunPosition> {
  const { scenario, interventions } = session;
  const { atMs } = start.place;
  const toCome = interventions
    .filter((_, index) => index >= start.index && payments.includes(index))
    .map(({ after: _after, joins: _joins, ...payment }) => payment);
  const later = toCome.filter((payment) => payment.atMs > atMs);
  const commands = [...scenario.commands, ...later].sort((a, b) => a.atMs - b.atMs);
  const scripted = later.length === 0 ? session : orThrow(withScenario(session, { ...scenario, commands }));
  const earlier = orThrow(withInterventions({ ...scripted, notes: [] }, interventions.slice(0, start.index)));
  const run = await PageRun.begin(earlier, null, null);
  await run.extend(() => timeAt(run, run.length) > atMs * 1000);
  const cursor = atMs === 0 ? await openingCursor(run) : findStartCursor(run, start);
  const atOnce = toCome.filter((payment) => payment.atMs === atMs).map((payment) => ({ ...payment }));
  return atOnce.length === 0 ? { run, cursor } : afterCommands({ run, cursor }, atOnce);
}

/** Commands that share a place come after one another. */
function findStartCursor(run: PageRun, { place }: Start): number {
  const before = run.session.interventions.filter(
    ({ atMs, after }) => atMs === place.atMs && after === place.after,
  );
  return commandCursor(run, place) + before.length;
}

function formatLink({ run, cursor }: RunPosition): string {
  const data = encodeLink(
    withoutTexts(sessionFile(run.session), (id) => findCatalogueEntry(String(id)) ?? undefined),
  );
  if (data === null) throw new Mistake('this run is too large for a link, so use fewer payments');
  return `#${data}?at=${cursor}`;
}

interface Span {
  readonly begunAt: TimeUs;
  /** How far the teacher has played. */
  readonly cursor: number;
  readonly endMs: number;
}

/** The goals that the teacher's run achieves, at its playhead or by the end of a try. */
async function listGoals(run: PageRun, { begunAt, cursor, endMs }: Span): Promise<readonly TimedGoal[]> {
  const endAt = begunAt + endMs * 1000;
  const from = cursorAt(run, begunAt);
  await run.extend(() => timeAt(run, run.length) > endAt || run.length > cursor + limits.tryEvents);
  const end = cursorAt(run, endAt);
  const context = { run, names: new Map() };
  const viewAt = async (to: number) => parseMeasure('view', context)({ run, from, to });
  const firstView = Number(await unlessMistake(viewAt(from)));
  const view = Math.max(firstView + 1, Number(await unlessMistake(viewAt(cursor))));
  const achieved: TimedGoal[] = [];
  for (const goal of goalsWith(`${run.assembly.manifest.viewWord ?? 'view'} ${view}`)) {
    const [when, claim = ''] = goal.line.split(': ');
    const moments = when === 'now' ? [cursor, end] : when === 'at the end' ? [end] : [];
    const holds = async () => moments.some((to) => parseClaim(claim, context)({ run, from, to }));
    if (await unlessMistake(holds())) achieved.push({ ...goal, endMs });
  }
  const decision = run.recording.slice(from, end).find((event) => decides(event));
  const quietMs = decision === undefined ? 0 : Math.ceil((decision.at - begunAt) / 1000) - 1;
  return quietMs > 0 ? [...achieved, postponeDecision(quietMs)] : achieved;
}

/** Delays and many other faults only slow a protocol down. */
function postponeDecision(endMs: number): TimedGoal {
  const time = inMs(endMs * 1000);
  return {
    label: `Nobody decides within ${time}`,
    line: 'at the end: not somebody decides',
    task: `Keep every replica from deciding for ${time}.`,
    endMs,
  };
}

interface ChosenGoal {
  readonly goal: TimedGoal;
  readonly begun: GameState;
  readonly isWonByWaiting: boolean;
}

/** Unless the teacher has chosen one, it is the first that waiting does not reach. */
async function chooseGoal(
  common: Omit<ChallengeParts, 'goal'>,
  goals: readonly TimedGoal[],
  label: string | undefined,
): Promise<ChosenGoal> {
  const wanted = goals.filter((goal) => goal.label === label);
  let first: ChosenGoal | undefined;
  for (const goal of wanted.length > 0 ? wanted : goals) {
    const begun = await beginGame(readChallenge({ id: '', text: formatChallenge({ ...common, goal }) }));
    const isWonByWaiting = (await runRehearsal(begun)).outcome === 'solved';
    if (!isWonByWaiting) return { goal, begun, isWonByWaiting };
    first ??= { goal, begun, isWonByWaiting };
  }
  if (first !== undefined) return first;
  throw new Mistake(
    'your faults have changed nothing that could be a goal, so add another fault or a payment',
  );
}

function timeAt(run: PageRun, cursor: number): TimeUs {
  return run.recording.log.index.timeOf(cursor - 1);
}

function orThrow(session: PageSession | Problem): PageSession {
  if ('problem' in session) throw new Mistake(session.problem);
  return session;
}
