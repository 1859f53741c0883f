/** Makes the shots of a lesson: a part of a run with the words at its end. */
import { sessionFile } from '../../../session/run/session-data.ts';
import { headingAndRest, wordCount } from '../../script/model/caption.ts';
import type { ScriptLine } from '../../script/model/lines.ts';
import { expectedError } from '../../script/model/mistake.ts';
import { fillBlanks, type ScriptState } from '../../script/service/script-state.ts';
import type { Shot } from '../model/played.ts';
import { findHighlights } from './highlights.ts';

/** Plays further lines from a scene, within the budget of their lesson. */
export type PlayOn = (lines: readonly ScriptLine[], from: ScriptState) => Promise<ScriptState>;

/** @param lines their claims choose the highlights */
export async function createShot(
  scene: ScriptState,
  from: number,
  line: ScriptLine,
  lines: readonly ScriptLine[],
  maxWords: number = Number.POSITIVE_INFINITY,
): Promise<Omit<Shot, 'focus'>> {
  const { run, cursor: to, viewer, shownSince } = scene;
  const [show, card] = [scene.card?.withBoard ? 'board' : scene.show, scene.card?.id ?? null];
  const words = wordCount(line.text);
  if (words > maxWords) throw expectedError(`at most ${maxWords} words`, words, line.line);
  const caption = headingAndRest(await fillBlanks(scene, line));
  const highlights = findHighlights(scene, from, caption.join(' '), lines);
  return { session: sessionFile(run.session), from, to, highlights, viewer, show, shownSince, card, caption };
}
