/** Lists the turning points of a run. */
import type { Story, TurningPoint } from '../frames/story.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { PageRun } from '../run/page-run.ts';

export function tellPast({ run }: OpenSession, cursor: number): Story {
  return { points: listPoints(run, cursor), remark: null };
}

export function listPoints(run: PageRun, upTo: number): TurningPoint[] {
  return run.recording.log.marks
    .filter(({ kind, cursor }) => cursor <= upTo && kind !== 'fault' && kind !== 'commit')
    .map(({ kind, cursor, at, text }) => ({
      id: `${cursor - 1} ${kind}`,
      event: cursor - 1,
      cursor,
      at,
      text,
      repeats: 0,
      isHarm: kind === 'violation',
      isDeciding: false,
    }));
}
