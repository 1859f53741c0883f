/** A damaged ledger is found at the next checkpoint and replaced by the certified state. */
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export const corruptedState: ScenarioSource = {
  version: 1,
  id: 'corrupted-state',
  title: 'A ledger is damaged',
  story: [
    'A memory error adds 1 USD to an account at R2, without any transaction.',
    'Its state root differs from then on. Its votes and replies do not show it, ' +
      'because they name requests only.',
    'At the next checkpoint three equal roots outvote it, and it fetches the certified state.',
  ],
  protocol: { id: 'pbft', replicas: 4 },
  network: { delayMs: { min: 10, max: 20 } },
  workload: { source: 'builtin:transfers', everyMs: 50, count: 20 },
  commands: [{ atMs: 300, do: 'corrupt', replica: 2, account: 1, delta: 1_000_000 }],
  until: { quiet: true, ms: 20_000 },
  expect: { verdicts: safeAndLive, commits: 20, view: 0 },
};
