/** Late votes lead to two notarised chains of equal length, of which only one becomes final. */

import { twoTransfers } from '../../../core/scenario/planted.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { streamletSafeAndLive } from './defaults.ts';

export const streamletLateVotes: ScenarioSource = {
  version: 1,
  id: 'streamlet-late-votes',
  title: 'Streamlet: votes shown late',
  story: [
    'R3 lies: it sends its votes one epoch late. R2 misses the block of epoch 2.',
    'That block is notarised during epoch 3, beside the block of epoch 3: two chains have the same length.',
    'All later votes go to one of the chains. Three epochs in a row make it final, and the other one ends.',
  ],
  protocol: { id: 'streamlet', replicas: 4, options: { own: { epochMs: 40, echo: false } } },
  network: {
    delayMs: { min: 10, max: 10 },
    links: [
      { from: 3, to: 0, delayMs: { min: 15, max: 15 } },
      { from: 3, to: 1, delayMs: { min: 15, max: 15 } },
      { from: 'c1', to: 1, cut: true },
      { from: 'c0', to: 2, cut: true },
    ],
  },
  workload: twoTransfers,
  commands: [
    { atMs: 0, do: 'behave', replica: 3, as: 'late-votes' },
    { atMs: 40, do: 'cut', from: 1, to: 2 },
    { atMs: 45, do: 'mend', from: 1, to: 2 },
  ],
  until: { quiet: true, ms: 20_000 },
  expect: { verdicts: streamletSafeAndLive },
};
