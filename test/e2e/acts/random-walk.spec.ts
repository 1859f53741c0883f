/**
 * Seeded random walks through the sandbox's real controls, and out of it and back. `WALKS=200` takes the
 * seeds 1 to 200, and
 * `WALKS=41-60` a range of them.
 */

import { isSoak } from '../../support/suite.ts';
import { test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { anyControl, randomWalk, TRIP_STEPS, trips } from '../support/random-walk.ts';

const WALKS = [
  { name: 'random walk', plan: anyControl, steps: 16 },
  { name: 'walk out of the sandbox and back', plan: trips, steps: TRIP_STEPS * (isSoak ? 12 : 3) },
];
const [last = isSoak ? 3 : 1, first = 1] = process.env.WALKS?.split('-').map(Number).reverse() ?? [];

for (let seed = first; seed <= last; seed += 1)
  for (const { name, plan, steps } of WALKS)
    test(`${name} ${seed}`, async ({ keptPage: page }) => {
      const log: string[] = [];
      await openPage(page);
      await page.waitForURL(/#\/pbft\//);
      await randomWalk(page, seed, plan, steps, log).catch((error: Error) => {
        throw new Error(`after ${log.join('; ')}: ${error.message}`);
      });
      if (process.env.WALKS) console.log(`walk ${seed}: ${log.length} presses: ${log.join('; ')}`);
    });
