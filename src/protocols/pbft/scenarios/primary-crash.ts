/** View change after a crash of the primary (OSDI'99 §4.4). */
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export const primaryCrash: ScenarioSource = {
  version: 1,
  id: 'primary-crash',
  title: 'The leader crashes',
  story: [
    'R0 leads view 0 and crashes while requests wait.',
    'The client asks all replicas. The followers’ timers run out, and each sends a ' +
      'VIEW-CHANGE with its certificates.',
    'R1 collects three of them. Its NEW-VIEW proves that no decision of view 0 is lost.',
  ],
  protocol: { id: 'pbft', replicas: 4 },
  network: { delayMs: { min: 20, max: 20 } },
  workload: { source: 'builtin:transfers', everyMs: 50, count: 20 },
  commands: [{ atMs: 430, do: 'crash', replica: 0 }],
  until: { quiet: true, ms: 20_000 },
  expect: { verdicts: safeAndLive, commits: 20, view: 1 },
};
