/** What the scenarios of Tendermint have in common. */

import { cutLinks, fixedDelay } from '../../../core/scenario/builders.ts';
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import { type PlantedBugScenario, plantedBugScenario, twoTransfers } from '../../../core/scenario/planted.ts';
import type { Expectation } from '../../../core/scenario/types.ts';

/** The shared verdicts, and those that only Tendermint has. */
export const tendermintSafeAndLive: Expectation['verdicts'] = {
  ...safeAndLive,
  'tendermint/one-polka': 'holds',
  'tendermint/lock-rule': 'holds',
  'tendermint/valid-value': 'holds',
};

export const shortTimeouts = { timeoutProposeMs: 60, timeoutVotesMs: 30, timeoutDeltaMs: 10 } as const;

/**
 * A planted bug. R0 proposes in round 0 and knows only request A at first, R1 proposes in round 1
 * and knows only B. A message takes 10 ms. Replicas wait 60 ms for the first proposal, and 30 ms for more
 * votes.
 */
export function plantedInTendermint(part: PlantedBugScenario) {
  return plantedBugScenario({
    network: fixedDelay(10, ...cutLinks('c0', [1, 2, 3])),
    ...part,
    protocol: {
      id: 'tendermint',
      options: { own: shortTimeouts },
    },
  });
}

export const shared = {
  version: 1,
  protocol: { id: 'tendermint', replicas: 4 },
  network: { delayMs: { min: 20, max: 20 } },
  workload: twoTransfers,
  until: { quiet: true, ms: 20_000 },
} as const;
