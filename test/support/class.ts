/** An invented class that plays the challenge of the teacher's guide, with every kind of trouble. */
import { readFileSync } from 'node:fs';
import { fromRoot } from '../../scripts/run.mjs';
import { readChallenge } from '../../src/features/course/challenges/model/challenge.ts';
import { seedOfName } from '../../src/features/course/challenges/model/seed.ts';
import { beginGame } from '../../src/features/course/challenges/service/begin.ts';
import { runRehearsal } from '../../src/features/course/challenges/service/play-solution.ts';
import { afterTurn } from '../../src/features/course/challenges/service/turns.ts';

const guide = readFileSync(fromRoot('src/features/teaching/docs/teach/homework.md'), 'utf8');
const [, text = ''] = /```text\n(.*?)```/s.exec(guide) ?? [];

export const depose = readChallenge({ id: 'depose', text });

/** What the page would save for this student. `way` varies the moments of the two moves. */
export async function honest(name: string, way = 0) {
  const seed = seedOfName(name, depose.title);
  let game = await beginGame(depose, seed);
  const deliveries = (count: number) => Array<string>(count).fill('Deliver');
  const crash = `R${game.scene.names.get('first')}: Crash`;
  for (const turn of [...deliveries(way % 3), crash, ...deliveries(way % 7), 'Send a payment'])
    game = await afterTurn(game, turn);
  const { turns, outcome } = await runRehearsal(game);
  const verdict = outcome === 'solved' ? 'solved' : 'not solved';
  const handIn = { name, challenge: 'own-1', title: depose.title, seed, turns, hints: 0, verdict };
  return { version: 2, handIn: { ...handIn, predictions: {} } };
}

/** The ways to cheat, each on the hand-in of an honest student. */
export const cheats: Readonly<
  Record<string, (handIn: Awaited<ReturnType<typeof honest>>['handIn']) => object>
> = {
  'no moves': () => ({ turns: [] }),
  'half of the moves': ({ turns }) => ({ turns: turns.filter((turn) => turn !== 'Send a payment') }),
  'an act that is not offered': ({ turns }) => ({ turns: ['R0: Lead', ...turns] }),
  'an easier seed': () => ({ seed: 42 }),
  'no name': () => ({ name: '' }),
};
