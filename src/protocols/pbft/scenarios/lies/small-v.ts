/** A NEW-VIEW with too few VIEW-CHANGEs. */
import { lieScenario } from './lie-scenario.ts';

export const smallV = lieScenario({
  id: 'lie-small-v',
  title: 'Lie: a NEW-VIEW with too few VIEW-CHANGEs',
  story: [
    'R0 crashes, and R1 opens its view with one VIEW-CHANGE fewer than a quorum.',
    'So few reports may miss a decision, so no honest replica accepts them.',
    'The followers refuse and move on to R2.',
  ],
  replicas: 7,
  commands: [
    { atMs: 0, do: 'behave', replica: 1, as: 'wrong-o', how: 'small' },
    { atMs: 70, do: 'crash', replica: 0 },
  ],
  count: 10,
  view: 2,
});
