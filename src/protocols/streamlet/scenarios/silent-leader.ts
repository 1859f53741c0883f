/** A silent leader leaves its epoch without a block, so finality needs three new epochs in a row. */

import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { streamletSafeAndLive } from './defaults.ts';

export const streamletSilentLeader: ScenarioSource = {
  version: 1,
  id: 'streamlet-silent-leader',
  title: 'Streamlet: a leader is silent',
  story: [
    'R1 says nothing, so every fourth epoch passes without a block.',
    'The votes of the other three are two thirds of four.',
    'Three epochs in a row fit between two silent ones, so blocks become final in groups of three.',
  ],
  protocol: { id: 'streamlet', replicas: 4, options: { own: { epochMs: 40 } } },
  network: { delayMs: { min: 20, max: 20 } },
  workload: { source: 'builtin:transfers', clients: 2, everyMs: 50, count: 12 },
  commands: [{ atMs: 0, do: 'behave', replica: 1, as: 'silent' }],
  until: { quiet: true, ms: 20_000 },
  expect: { verdicts: streamletSafeAndLive },
};
