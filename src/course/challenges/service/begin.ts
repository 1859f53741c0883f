/** Begins a game. It first reads every line that the game may need later, so that no mistake waits. */
import { loadPack } from '../../../assembly/on-demand/load.ts';
import { invariant } from '../../../core/kernel/assert.ts';
import { type Line, required, single } from '../../script/model/lines.ts';
import { expected, unlessNotNow } from '../../script/model/mistake.ts';
import { atLine } from '../../script/service/at-line.ts';
import { afterCommands } from '../../script/service/moves.ts';
import { holdsIn, playLines, type Scene, wordsIn } from '../../script/service/scene.ts';
import type { Act, Challenge } from '../model/challenge.ts';
import type { Words } from '../model/standing.ts';
import { effectOf } from './effects.ts';
import { judged } from './goal.ts';
import { variantsOf } from './offers.ts';
import { type Game, newTry } from './state.ts';

/** @param seed counts only if the challenge lets others choose it */
export async function beginGame(challenge: Challenge, seed?: number): Promise<Game> {
  await loadPack(challenge.protocol);
  const variation = { language: challenge.language, ...(challenge.seed !== 'fixed' && { seed }) };
  const played = await playLines(challenge.scene, null, variation);
  invariant(played !== null, 'expected the scenario that a challenge must have');
  const { scenario } = played.run.session;
  if (challenge.seed !== 'fixed' && seed !== undefined && scenario.seed !== seed)
    throw expected('no seed in "with:" beside "seed:"', scenario.seed, required(challenge.head, 'seed').line);
  const start = { ...played, since: played.cursor };
  const words = await wordsOf(challenge.head, start);
  const game = await judged({ challenge, start, words, turns: [], counted: [], ...newTry(start) });
  await checkLines(game);
  return game;
}

async function wordsOf({ lines }: Line, scene: Scene): Promise<Words> {
  const said = async (key: string): Promise<string> => {
    const line = single(lines, key);
    return line === undefined ? '' : wordsIn(scene, line);
  };
  return {
    task: await said('task'),
    how: await said('how'),
    question: await said('question'),
    note: await said('note'),
    hints: await Promise.all(lines.filter(({ key }) => key === 'hint').map((one) => wordsIn(scene, one))),
  };
}

async function checkLines(game: Game): Promise<void> {
  const { head, goal, acts, adversary } = game.challenge;
  const types = game.scene.run.assembly.manifest.messages.slice(0, 1).map(({ type }) => type);
  const variants = await variantsOf(game, types);
  const bound = (act: Act): readonly Line[] => {
    const variant = variants.find((one) => one.act === act);
    if (variant === undefined) return [];
    if (/[{}]/.test(variant.turn)) throw expected('no other blank in a label', variant.turn, act.label.line);
    return act.label.lines.map(variant.bind);
  };
  const items = [...goal, ...adversary].flatMap(({ label }) => [label, ...label.lines]);
  for (const line of [required(head, 'success'), ...items, ...acts.flatMap(bound)])
    await unlessNotNow(checkLine(game, line));
}

async function checkLine(game: Game, line: Line): Promise<unknown> {
  const { scene } = game;
  if (['for', 'which', 'types', 'most'].includes(line.key)) return null;
  if (['-', 'say', 'explain', 'success'].includes(line.key)) return wordsIn(scene, line);
  if (line.key !== 'do') return holdsIn(scene, line);
  return atLine(line, () => afterCommands(scene, effectOf(line.text, game).commands ?? []));
}
