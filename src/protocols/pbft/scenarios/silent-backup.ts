/** One backup sends nothing, and quorums form without it. */
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export const silentBackup: ScenarioSource = {
  version: 1,
  id: 'silent-backup',
  title: 'One follower says nothing',
  story: [
    'R3 receives everything and sends nothing during the whole run.',
    'Three of four are a quorum, so each phase completes without it. But no other vote may be missing.',
    'No view changes, because the leader is not the one who is silent.',
  ],
  protocol: { id: 'pbft', replicas: 4 },
  network: { delayMs: { min: 20, max: 20 } },
  workload: { source: 'builtin:transfers', everyMs: 50, count: 20 },
  commands: [{ atMs: 0, do: 'behave', replica: 3, as: 'silent' }],
  until: { quiet: true, ms: 20_000 },
  expect: { verdicts: safeAndLive, commits: 20, view: 0 },
};
