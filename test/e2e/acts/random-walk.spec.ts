/**
 * Seeded random walks through the sandbox's real controls. `WALKS=200` takes the seeds 1 to 200, and
 * `WALKS=41-60` a range of them.
 */

import { isSoak } from '../../support/suite.ts';
import { test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { randomWalk } from '../support/random-walk.ts';

const STEPS = 16;
const [last = isSoak ? 3 : 1, first = 1] = process.env.WALKS?.split('-').map(Number).reverse() ?? [];

for (let seed = first; seed <= last; seed += 1)
  test(`random walk ${seed}`, async ({ keptPage: page }) => {
    const log: string[] = [];
    await openPage(page);
    await page.waitForURL(/#\/pbft\//);
    await randomWalk(page, seed, STEPS, log).catch((error: Error) => {
      throw new Error(`after ${log.join('; ')}: ${error.message}`);
    });
    if (process.env.WALKS) console.log(`walk ${seed}: ${log.length} presses: ${log.join('; ')}`);
  });
