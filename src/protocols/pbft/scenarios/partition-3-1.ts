/** The larger side goes on; the single replica catches up after the partition heals. */
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export const partitionThreeOne: ScenarioSource = {
  version: 1,
  id: 'partition-3-1',
  title: 'Three against one',
  story: [
    'R3 is cut off. The other three are a quorum and go on.',
    'R3 suspects the leader and asks for a view change, but nobody joins.',
    'After the network heals, it learns the decisions from certificates and checkpoints, which it can check.',
  ],
  protocol: { id: 'pbft', replicas: 4 },
  network: { delayMs: { min: 10, max: 20 } },
  workload: { source: 'builtin:transfers', everyMs: 50, count: 20 },
  commands: [
    { atMs: 300, do: 'partition', groups: [[0, 1, 2], [3]] },
    { atMs: 1100, do: 'heal' },
  ],
  // R3 catches up through STATUS messages. They are idle traffic, so `quiet: true` would end the run first.
  until: { quiet: false, ms: 3000 },
  expect: { verdicts: { ...safeAndLive, 'catch-up': 'holds' }, commits: 20 },
};
