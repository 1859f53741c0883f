/** The real races: what the lab says of each is what its run shows when it plays. */
import { expect, it } from 'vitest';
import { good } from '../../../../test/support/pages.ts';
import { createEngine } from '../../../engine/engine.ts';
import { likelyWins, undoneByLaw } from '../model/races.ts';
import { patience, scoreAt } from '../model/real-race.ts';
import { runRace } from '../service.ts';

it('a race counts as undone if its board strikes the payment through', async () => {
  const found = new Set<boolean>();
  for (const seed of [1, 5, 13]) {
    const { ending, scores, session, decidedAt } = good(await runRace({ attacker: 30, blocks: 3, seed }));
    const isUndone = ending === 'undone';
    const { honest, secret } = scoreAt(scores, decidedAt);
    if (isUndone) expect(secret).toBeGreaterThan(honest);
    else expect(honest - secret).toBe(patience);
    expect(scores.find(({ isPaid }) => isPaid).honest).toBe(3);
    const engine = createEngine();
    good(await engine.open({ kind: 'json', value: session }, 'inline'));
    const { caption } = (await engine.move(0, { kind: 'event', target: decidedAt })).frame;
    if (isUndone) expect(caption?.from).toBe(decidedAt);
    const { board } = (await engine.move(0, { kind: 'time', target: 20e6 })).frame;
    const struck = board?.kind === 'tree' && board.blocks.some((block) => block.isUndone && block.payment);
    expect(struck).toBe(isUndone);
    found.add(isUndone);
  }
  expect(found.size).toBe(2);
});

it.each([10, 45])(
  'an attacker with %i percent wins as many races as the formula expects',
  async (attacker) => {
    let won = 0;
    for (let seed = 1; seed <= 6; seed++)
      won += Number(good(await runRace({ attacker, blocks: 2, seed })).ending === 'undone');
    const { fewest, most } = likelyWins(undoneByLaw(attacker / 100, 2, { patience }), 6);
    expect(won).toBeGreaterThanOrEqual(fewest);
    expect(won).toBeLessThanOrEqual(most);
  },
);
