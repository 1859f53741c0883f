/** Plays the rest of an answer after a move that it was not written for. */
import type { ScriptLine } from '../../../script/model/lines.ts';
import { unlessMistake } from '../../../script/model/mistake.ts';
import { msAt } from '../../../script/service/reading.ts';
import { playLines, type ScriptState } from '../../../script/service/script-state.ts';

/** Leaves out the checks, and stops before a new scenario. */
export async function playAsFarAsPossible(
  lines: readonly ScriptLine[],
  start: ScriptState,
  waitMs: number,
): Promise<ScriptState> {
  let end = start;
  for (const line of lines) {
    if (line.key === 'scenario') break;
    if (['do', 'until', 'let'].includes(line.key)) end = await playIfPossible(line, end, waitMs);
  }
  return end;
}

/**
 * A wait ends after `waitMs` at the latest. Any other line is skipped if the action has made it impossible.
 */
async function playIfPossible(line: ScriptLine, scene: ScriptState, waitMs: number): Promise<ScriptState> {
  const play = (text: string): Promise<ScriptState | null> => playLines([{ ...line, text }], scene, {});
  if (line.key !== 'until') return (await unlessMistake(play(line.text))) ?? scene;
  const timeout = `${waitMs} ms pass`;
  const bounded = /deliver(y|ies)$/.test(line.text) ? line.text : `${line.text} or ${timeout}`;
  const end = await unlessMistake(play(bounded));
  // If nothing is on its way, a delivery would wait for a timer that the step is not about.
  const isInTime = end !== null && msAt(end.run, end.cursor) - msAt(scene.run, scene.cursor) <= waitMs;
  return isInTime ? end : ((await unlessMistake(play(timeout))) ?? end ?? scene);
}
