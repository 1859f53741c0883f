/** The written moments of a prepared run, which are its turning points until the user changes it. */

import { type Caption, toMicroseconds } from '../../core/scenario/types.ts';
import { commandCursor } from '../branches/carried.ts';
import { WrittenMoments } from '../captions/written-moments.ts';
import type { TurningPoint } from '../frames/story.ts';
import type { OpenSession } from '../open/open-session.ts';
import { findOpenRun } from '../questions/open-run.ts';
import type { PageRun } from '../run/page-run.ts';

export interface Script {
  /** Empty unless the run is a prepared one. */
  readonly captions: readonly Caption[];
  /** The index of the caption that answers the run's question. Null without a question. */
  readonly deciding: number | null;
}

const scripts = new WeakMap<PageRun, Script>();
const found = new WeakMap<PageRun, { readonly moments: WrittenMoments; readonly end: number }>();

export async function loadScript(session: OpenSession): Promise<Script> {
  const { run } = session;
  const known = scripts.get(run);
  if (known !== undefined) return known;
  const { captions = [] } = await session.loadFirstCommentary();
  const script = { captions, deciding: captions.length === 0 ? null : await findDeciding(run, captions) };
  scripts.set(run, script);
  return script;
}

/** The moment that the question names, or else the violation, or else the last one. */
async function findDeciding(run: PageRun, captions: readonly Caption[]): Promise<number | null> {
  const listed = await findOpenRun(run.session);
  if (listed === null) return null;
  if (listed.moment !== undefined) return new WrittenMoments(run, { captions }).indexOf(listed.moment);
  const violation = captions.findLastIndex(({ on }) => on === 'violated');
  return violation < 0 ? captions.length - 1 : violation;
}

/** The cursor up to which the script tells the run: that of the user's first act. */
export function findScriptEnd(run: PageRun, { captions }: Script): number {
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
  return moments.cursors().map((cursor, index) => ({
    id: `written ${index}`,
    event: cursor - 1,
    cursor,
    at: run.recording.log.index.timeOf(cursor - 1),
    text: script.captions[index]?.say.split(/(?<=[.!?])\s/)[0] ?? '',
    repeats: 0,
    isHarm: false,
    isDeciding: index === script.deciding,
  }));
}
