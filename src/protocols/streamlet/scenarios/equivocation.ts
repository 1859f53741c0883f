/** A leader proposes two blocks in one epoch. At most one of them is notarised. */

import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { streamletSafeAndLive } from './defaults.ts';

export const streamletEquivocation: ScenarioSource = {
  version: 1,
  id: 'streamlet-equivocation',
  title: 'Streamlet: two blocks in one epoch',
  story: [
    'R1 lies: it proposes one block to R0 and another to R2 and R3.',
    'Honest replicas vote once in an epoch, so at most one of the blocks is notarised.',
    'Echoes bring both signed proposals to all replicas, as evidence against R1.',
  ],
  protocol: { id: 'streamlet', replicas: 4, options: { own: { epochMs: 40 } } },
  network: { delayMs: { min: 20, max: 20 } },
  workload: { source: 'builtin:transfers', clients: 2, everyMs: 50, count: 12 },
  commands: [{ atMs: 0, do: 'behave', replica: 1, as: 'equivocate', a: [0], b: [2, 3] }],
  until: { quiet: true, ms: 20_000 },
  expect: { verdicts: streamletSafeAndLive },
};
