/** A leader extends a chain that is too short, and no honest replica votes for its blocks. */

import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { streamletSafeAndLive } from './defaults.ts';

export const streamletShortChain: ScenarioSource = {
  version: 1,
  id: 'streamlet-short-chain',
  title: 'Streamlet: a leader extends an old block',
  story: [
    'R1 lies: its proposals leave out the last two blocks of the notarised chain.',
    'Honest replicas vote only for a block on a longest notarised chain, and they know a longer one.',
    'Its epochs pass without a block, as if it were silent. Its own votes for a shorter chain convict it.',
  ],
  protocol: { id: 'streamlet', replicas: 4, options: { own: { epochMs: 40 } } },
  network: { delayMs: { min: 20, max: 20 } },
  workload: { source: 'builtin:transfers', clients: 2, everyMs: 50, count: 12 },
  commands: [{ atMs: 0, do: 'behave', replica: 1, as: 'short-chain', by: 2 }],
  until: { quiet: true, ms: 20_000 },
  expect: { verdicts: streamletSafeAndLive },
};
