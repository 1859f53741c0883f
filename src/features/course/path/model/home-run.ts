/**
 * The runs that Home plays: four replicas order two payments, while none, one or two of them lie. The
 * scenarios are written out with all defaults, so the engine plays them without loading the catalogue and the
 * checks. A test does the checking.
 */
import type { Scenario } from '../../../../core/scenario/types.ts';

const HONEST: Scenario = {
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
      // A checkpoint would delete the payments that Home shows.
      checkpointInterval: 64,
      requestTimeoutMs: 150,
      clientRetryMs: 150,
      authenticator: 'simulated',
      tentative: false,
      windowSlots: 128,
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

/** The leader needs both payments at once, so that it can propose each to other replicas. */
const BOTH_AT_ONCE: Scenario = { ...HONEST, workload: { ...HONEST.workload, clients: 2, everyMs: 0 } };

const ONE_LIAR: Scenario = {
  ...BOTH_AT_ONCE,
  commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'collude', with: [], a: [1, 2], b: [3] }],
};

/** The liars stop after one slot, because both orders of the payments would lead to the same balances. */
const TWO_LIARS: Scenario = {
  ...BOTH_AT_ONCE,
  commands: [
    { atMs: 0, do: 'behave', replica: 0, as: 'collude', with: [1], a: [2], b: [3], upTo: 1 },
    { atMs: 0, do: 'behave', replica: 1, as: 'collude', with: [0], a: [2], b: [3], upTo: 1 },
  ],
  until: { quiet: true, ms: 20_000, violated: 'agreement' },
  expect: { verdicts: { agreement: 'violated' } },
};

export type LiarCount = 0 | 1 | 2;

export const HOME_SCENARIOS: Readonly<Record<LiarCount, Scenario>> = { 0: HONEST, 1: ONE_LIAR, 2: TWO_LIARS };
