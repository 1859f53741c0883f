/** The written moments of a prepared run, which are its turning points until the user changes it. */

import { type Commentary, type Scenario, toMicroseconds } from '../../core/scenario/types.ts';
import { commandCursor } from '../branches/carried.ts';
import { WrittenMoments } from '../captions/written-moments.ts';
import type { TurningPoint } from '../frames/story.ts';
import type { OpenSession } from '../open/open-session.ts';
import { findDecidingMoment } from '../questions/deciding-moment.ts';
import { findOpenRun } from '../questions/open-run.ts';
import type { PageRun } from '../run/page-run.ts';

export interface Script extends Commentary {
  /** The cursor at which the run answers its question. Absent without a question. */
  readonly deciding?: number | undefined;
  /** The cursor at which the conclusion is drawn, if that is the deciding moment. */
  readonly concludedAt?: number | undefined;
}

/** The id of the conclusion's turning point. */
export const CONCLUSION = 'conclusion';

const scripts = new WeakMap<Scenario, Script>();
const found = new WeakMap<PageRun, { readonly moments: WrittenMoments; readonly end: number }>();

export async function loadScript(session: OpenSession): Promise<Script> {
  const unchanged = { ...session.run.session, interventions: [] };
  const commentary = await session.loadCommentary(unchanged);
  if (commentary.captions === undefined) return {};
  const known = scripts.get(unchanged.scenario);
  if (known !== undefined) return known;
  const listed = await findOpenRun(unchanged);
  const copy = await session.openCopy(unchanged, null);
  const moments = new WrittenMoments(copy.run, commentary);
  const deciding = (listed && (await findDecidingMoment(copy, listed.moment, moments))) ?? undefined;
  const script = { ...commentary, deciding, concludedAt: listed?.moment ? undefined : deciding };
  scripts.set(unchanged.scenario, script);
  return script;
}

/** The cursor up to which the script tells the run: that of the user's first act. */
export function findScriptEnd(run: PageRun, { captions = [] }: Script): number {
  if (captions.length === 0) return 0;
  const [act] = run.session.interventions;
  if (act === undefined) return Infinity;
  // Until the run has reached that act, its cursor is not known.
  const isReached = run.assembly.engine.state.now >= toMicroseconds(act.atMs);
  return isReached ? commandCursor(run, act) : Infinity;
}

export function listWritten(run: PageRun, script: Script): readonly TurningPoint[] {
  const end = findScriptEnd(run, script);
  if (end === 0) return [];
  const known = found.get(run);
  const moments = known?.end === end ? known.moments : new WrittenMoments(run, script, end);
  found.set(run, { moments, end });
  const { captions = [], conclusion, concludedAt = Infinity } = script;
  const points = moments
    .cursors()
    .map((cursor, index) => toPoint(run, `written ${index}`, cursor, captions[index]?.say));
  const isConcluded = concludedAt <= Math.min(end, run.length) && points.at(-1)?.cursor !== concludedAt;
  if (conclusion === undefined || !isConcluded) return points;
  return [...points, toPoint(run, CONCLUSION, concludedAt, conclusion)];
}

export function markDeciding(points: readonly TurningPoint[], run: PageRun, script: Script): TurningPoint[] {
  const deciding = points.findLast(
    ({ cursor }) => cursor === script.deciding && cursor <= findScriptEnd(run, script),
  );
  return points.map((point) => (point === deciding ? { ...point, isDeciding: true } : point));
}

function toPoint({ recording }: PageRun, id: string, cursor: number, text = ''): TurningPoint {
  const [firstSentence = ''] = text.split(/(?<=[.!?])\s/);
  return {
    id,
    event: cursor - 1,
    cursor,
    at: recording.log.index.timeOf(cursor - 1),
    text: firstSentence,
    repeats: 0,
    isHarm: false,
    isDeciding: false,
  };
}
