/** A primary proposes two requests for one slot. At most one of them gets enough PREPAREs. */
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export const equivocatingPrimary: ScenarioSource = {
  version: 1,
  id: 'equivocating-primary',
  title: 'The leader says two things',
  story: [
    'R0 lies: it proposes one request to R1 and another to R2 and R3, in the same slot.',
    'The two requests cannot both get a quorum, because two quorums always share an honest replica.',
    'The followers change the view, and each request is ordered once. The two signed proposals are evidence.',
  ],
  protocol: { id: 'pbft', replicas: 4 },
  network: { delayMs: { min: 20, max: 20 } },
  workload: {
    source: 'inline',
    opening: [
      { account: 1, asset: 'USD', amount: '100' },
      { account: 2, asset: 'USD', amount: '100' },
    ],
    commands: [
      { kind: 'transfer', account: 1, to: 3, asset: 'USD', amount: '25' },
      { kind: 'transfer', account: 2, to: 3, asset: 'USD', amount: '40' },
      { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '10' },
      { kind: 'transfer', account: 2, to: 1, asset: 'USD', amount: '5' },
    ],
    clients: 2,
    everyMs: 100,
  },
  commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'equivocate', a: [1], b: [2, 3] }],
  until: { quiet: true, ms: 20_000 },
  expect: { verdicts: safeAndLive, commits: 4, view: 1 },
};
