/** A branch keeps its primes while miners race, and the winner's later blocks have none. */
import { expect, it } from 'vitest';
import { pageSession, runTo, scenarioFrom } from '../../../../../test/support/pages.ts';

const HEALED_MS = 12_000;

// With these seeds, neither side has a fork of its own.
it.each([3, 4])('each side of a partition has its own number of primes (seed %i)', async (seed) => {
  const scenario = scenarioFrom({
    protocol: { id: 'nakamoto', replicas: 4, options: { own: { always: true } } },
    seed,
    commands: [
      {
        atMs: 0,
        do: 'partition',
        groups: [
          [0, 1],
          [2, 3],
        ],
      },
      { atMs: HEALED_MS, do: 'heal' },
    ],
  });
  const run = await runTo(pageSession({ scenario, commands: [] }), 0);
  const mined = [];
  for (let index = 0; mined.filter(({ isHealed }) => isHealed).length < 8; index++) {
    await run.extend(() => run.length > index);
    const { effects = [], replica, at } = run.recording.event(index);
    const found = effects.find(({ rule }) => rule === 'nakamoto/found');
    if (found === undefined) continue;
    const { rank } = run.recording.log.blocks.find(found.because.digest);
    mined.push({ side: replica < 2, isHealed: at >= 1000 * HEALED_MS, rank });
  }
  const apart = mined.filter(({ isHealed }) => !isHealed);
  const [first] = apart;
  expect(apart.filter(({ side }) => side !== first.side).length).toBeGreaterThan(1);
  expect(apart.map(({ rank }) => rank)).toEqual(apart.map(({ side }) => (side === first.side ? 0 : 1)));
  expect(mined.at(-1).rank).toBe(0);
});
