/** A NEW-VIEW whose proposals (O) do not follow from its VIEW-CHANGEs (V). */
import { lieScenario } from './lie-scenario.ts';

export const wrongO = lieScenario({
  id: 'lie-wrong-o',
  title: 'Lie: the new leader invents proposals',
  story: [
    'R0 crashes, and R1, next in line, opens its view with a value that nobody prepared.',
    'Each follower computes from the same VIEW-CHANGEs what must be proposed, and gets another result.',
    'They refuse the view at once and move on to R2, with a doubled timeout.',
  ],
  replicas: 7,
  commands: [
    { atMs: 0, do: 'behave', replica: 1, as: 'wrong-o' },
    { atMs: 70, do: 'crash', replica: 0 },
  ],
  count: 10,
  view: 2,
});
