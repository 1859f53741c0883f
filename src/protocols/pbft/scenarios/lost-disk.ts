/**
 * A replica that forgot its votes could contradict them. It counts as faulty until a stable checkpoint covers
 * every slot that it may have voted on.
 */
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export const lostDisk: ScenarioSource = {
  version: 1,
  id: 'lost-disk',
  title: 'A disk is lost',
  story: [
    'R2 crashes and loses its disk. When it comes back, it no longer knows its own votes.',
    'It could contradict itself without knowing it, so it counts as one of the f faulty replicas for now.',
    'It counts as correct again once it holds a stable checkpoint above every slot ' +
      'that it may have voted on.',
  ],
  protocol: { id: 'pbft', replicas: 4 },
  network: { delayMs: { min: 10, max: 20 } },
  workload: { source: 'builtin:transfers', everyMs: 50, count: 40 },
  commands: [
    { atMs: 500, do: 'lose-disk', replica: 2 },
    { atMs: 900, do: 'recover', replica: 2 },
  ],
  until: { quiet: true, ms: 30_000 },
  expect: { verdicts: { ...safeAndLive, 'catch-up': 'holds' }, commits: 40, view: 0 },
};
