/**
 * Every third leader is silent, so no three consecutive epochs have blocks, and no block becomes final. With
 * six replicas that takes two silent ones, one more than f. The other four are just enough to notarise.
 */
import { safe } from '../../../core/scenario/expectations.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export const streamletEveryThird: ScenarioSource = {
  version: 1,
  id: 'streamlet-every-third',
  title: 'Streamlet: every third leader is silent',
  story: [
    'R2 and 5 of six say nothing: every third epoch has no block.',
    'The four others are two thirds of six, and notarise a block in each of their epochs.',
    'Three such epochs never come in a row, so the chain grows but no block becomes final.',
  ],
  protocol: { id: 'streamlet', replicas: 6, options: { own: { epochMs: 40 } } },
  network: { delayMs: { min: 20, max: 20 } },
  workload: { source: 'builtin:transfers', clients: 2, everyMs: 50, count: 12 },
  commands: [
    { atMs: 0, do: 'behave', replica: 2, as: 'silent' },
    { atMs: 0, do: 'behave', replica: 5, as: 'silent' },
  ],
  until: { quiet: true, ms: 2_000 },
  expect: { verdicts: { ...safe, progress: 'pending' }, commits: 0 },
};
