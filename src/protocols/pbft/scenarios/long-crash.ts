/** The others have deleted what a crashed replica missed, so it needs a state transfer (OSDI'99 §4.3). */
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export const longCrash: ScenarioSource = {
  version: 1,
  id: 'long-crash',
  title: 'Back after a long absence',
  story: [
    'R3 crashes early and comes back when the others have passed several checkpoints.',
    'The others have deleted the messages that it missed.',
    'It fetches the state of a stable checkpoint, checks its hashes against the certificate and votes again.',
  ],
  protocol: { id: 'pbft', replicas: 4 },
  network: { delayMs: { min: 10, max: 20 } },
  workload: { source: 'builtin:transfers', everyMs: 50, count: 40 },
  commands: [
    { atMs: 150, do: 'crash', replica: 3 },
    { atMs: 2000, do: 'recover', replica: 3 },
  ],
  until: { quiet: true, ms: 30_000 },
  expect: { verdicts: { ...safeAndLive, 'catch-up': 'holds' }, commits: 40, view: 0 },
};
