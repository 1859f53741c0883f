/** The move to the next turning point, or back to the last one. */
import type { Ending } from '../frames/outcome.ts';
import type { OpenSession } from '../open/open-session.ts';
import { watchEnding } from '../outcome/watch-ending.ts';
import type { Arrival, PlayheadMove } from '../playback/move.ts';
import { alarmAt, moveFrom } from '../playback/moves.ts';
import { isSpent, watchForEnd } from '../playback/outlook.ts';
import { startCursor } from '../run/run-start.ts';
import { readStory } from './reader.ts';
import { listCursors, listPoints } from './tell.ts';
import { loadScript } from './written.ts';

export async function skipToPoint(session: OpenSession, from: number, move: PlayheadMove): Promise<Arrival> {
  const script = await loadScript(session);
  const { run } = session;
  if (move.back === true) {
    const earlier = listCursors(run, script).filter((cursor) => cursor < from);
    return { cursor: Math.max(Math.min(from, startCursor(run)), ...earlier), stopped: null };
  }
  const findNext = (): number => Math.min(...listCursors(run, script).filter((cursor) => cursor > from));
  const partEnd = run.length + (move.atMost ?? Infinity);
  const findEnding = watchEnding(run, from);
  const isAllDone = watchForEnd(run);
  let ending: Ending | null = null;
  // The run goes on after a harm, and so does its story.
  const isOver = (): boolean => {
    ending = findEnding();
    return ending === 'violated' ? isAllDone() || isSpent(run, move, from) : ending !== null;
  };
  await run.extend(() => findNext() < Infinity || isOver() || run.length >= partEnd);
  const next = findNext();
  if (next < Infinity) {
    const point = listPoints(run, script, next).at(-1);
    return { cursor: next, stopped: alarmAt(run, next - 1), storyLine: point?.text };
  }
  if (run.ended === null && !isOver())
    return { cursor: Math.max(from, readStory(run, run.length).read), stopped: null, unfinished: true };
  // After the last turning point comes the end of all work, if the run has one.
  if (ending === 'finished' || run.ended !== null || isAllDone())
    return moveFrom(run, from, { kind: 'turn' });
  const within = run.assembly.engine.state.now - run.recording.log.index.timeOf(from - 1);
  return { cursor: from, stopped: { kind: 'missed', sought: { kind: 'turn' }, within } };
}
