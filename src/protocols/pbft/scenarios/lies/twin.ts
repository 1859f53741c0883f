/** A liar runs two copies with one key, one for each part of the cluster. */
import { lieScenario } from './lie-scenario.ts';

export const twin = lieScenario({
  id: 'lie-twin',
  title: 'Lie: one key, two replicas',
  story: [
    'R0 runs twice with one key: R1 talks to the first copy, R2 and R3 to the second.',
    'Each copy follows the protocol, but the two copies can contradict each other.',
    'A key counts only once in a quorum, however many copies use it, so the logs agree.',
  ],
  commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'twin', a: [1], b: [2, 3] }],
});
