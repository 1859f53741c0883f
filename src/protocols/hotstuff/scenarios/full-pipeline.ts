/** With a new leader in every view, one crash among four replicas breaks every three-chain. */
import { downUntil } from '../../../core/scenario/builders.ts';
import { safeAndLive } from '../../../core/scenario/expectations.ts';
import { pay } from '../../../core/scenario/one-payment.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { opening } from './payment.ts';

export const fullPipeline: ScenarioSource = {
  ...opening,
  id: 'hotstuff-full-pipeline',
  title: 'HotStuff: a leader dies while the pipeline is full',
  story: [
    'Each replica leads one view in turn. Three blocks with payments are under way when R3 crashes.',
    'A commit needs four working leaders in a row: three propose, and the fourth collects the last votes.',
    'The other three keep certifying blocks, but commit none until R3 is back.',
  ],
  protocol: { id: 'hotstuff', replicas: 4, options: { requestTimeoutMs: 200, own: { viewsPerLeader: 1 } } },
  commands: [pay(20, 2), pay(60, 3), ...downUntil(110, 1500, 3)],
  expect: { verdicts: safeAndLive },
};
