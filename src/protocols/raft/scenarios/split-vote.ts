/** A split vote, and how random timeouts resolve it (Ongaro and Ousterhout 2014, §5.2). */

import { oneTransfer } from '../../../core/scenario/planted.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { raftSafeAndLive } from './defaults.ts';

export const raftSplitVote: ScenarioSource = {
  version: 1,
  id: 'raft-split-vote',
  title: 'Raft: a split vote',
  story: [
    'R0 and R1 are near each other, and so are R2 and R3. The timers of R0 and R2 run out almost together.',
    'Each candidate gets two votes of four, so term 1 has no leader.',
    'The next timeouts are random again. R0 is alone this time, and wins term 2.',
  ],
  // With this seed, two of the first timeouts are 5 ms apart.
  seed: 22,
  protocol: { id: 'raft', replicas: 4, options: { clientRetryMs: 2000 } },
  network: {
    delayMs: { min: 20, max: 20 },
    links: [
      { from: [0, 1], to: [2, 3], delayMs: 60 },
      { from: [2, 3], to: [0, 1], delayMs: 60 },
    ],
  },
  workload: { ...oneTransfer, clients: 1 },
  expect: { verdicts: raftSafeAndLive, commits: 1, view: 2 },
};
