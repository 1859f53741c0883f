/** f + 1 replicas vote twice. Two chains become final, and the votes convict the liars. */
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export const streamletFork: ScenarioSource = {
  version: 1,
  id: 'streamlet-fork',
  title: 'Streamlet: two of four vote twice',
  story: [
    'R1 and R3 lie together: each runs two copies with one key, one for ' + 'R0 and one for R2.',
    'The network separates 0 and 2 for a while, and each of them gets votes of two thirds.',
    'Both chains become final. With more than f liars no protocol can prevent this, ' +
      'but the votes convict both.',
  ],
  protocol: { id: 'streamlet', replicas: 4, options: { own: { epochMs: 40 } } },
  network: {
    delayMs: { min: 20, max: 20 },
    links: [
      { from: 0, to: 2, cut: true },
      { from: 2, to: 0, cut: true },
    ],
  },
  workload: { source: 'builtin:transfers', clients: 2, everyMs: 50, count: 12 },
  commands: [
    { atMs: 0, do: 'behave', replica: 1, as: 'collude', with: [3], a: [0], b: [2] },
    { atMs: 0, do: 'behave', replica: 3, as: 'collude', with: [1], a: [0], b: [2] },
  ],
  until: { quiet: true, ms: 20_000, violated: 'agreement' },
  expect: {
    verdicts: { agreement: 'violated', 'streamlet/unique-per-epoch': 'violated', evidence: 'holds' },
  },
};
