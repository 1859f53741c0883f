/**
 * The run that Home plays: four honest replicas order two payments. The scenario is written out with
 * all defaults, so the engine plays it without loading the catalogue and the checks. A test does the
 * checking.
 */
import type { Scenario } from '../../../core/scenario/types.ts';

export const HOME_SCENARIO: Scenario = {
  version: 1,
  id: 'home',
  title: 'Four replicas keep one ledger',
  story: [],
  names: { accounts: { 1: 'Alice', 2: 'Tom', 3: 'Susan' } },
  seed: 42,
  protocol: {
    id: 'pbft',
    replicas: 4,
    bugs: [],
    options: {
      checkpointInterval: 4,
      requestTimeoutMs: 150,
      clientRetryMs: 150,
      authenticator: 'simulated',
      tentative: false,
      windowSlots: 8,
    },
  },
  network: { delayMs: { min: 20, max: 20 }, lossRate: 0, duplicateRate: 0, links: [] },
  workload: {
    source: 'inline',
    commands: [
      { kind: 'transfer', account: 1, to: 3, asset: 'USD', amount: '25' },
      { kind: 'transfer', account: 2, to: 3, asset: 'USD', amount: '40' },
    ],
    opening: [
      { account: 1, asset: 'USD', amount: '100' },
      { account: 2, asset: 'USD', amount: '100' },
    ],
    clients: 1,
    everyMs: 100,
  },
  commands: [],
  until: { quiet: true, ms: 600_000 },
  expect: { verdicts: { agreement: 'holds' }, commits: 2 },
};
