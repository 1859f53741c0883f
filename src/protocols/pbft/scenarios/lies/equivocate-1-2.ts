/** A composed lie: the primary proposes A to replicas 1 and 2, and B to replica 3. */
import { lieScenario } from './lie-scenario.ts';

export const equivocateOneTwo = lieScenario({
  id: 'lie-equivocate-1-2',
  title: 'Lie: one request to two, another to one',
  story: [
    'In slot 2 R0 proposes one request to R1 and R2, and another to R3.',
    'R1, R2 and the liar are a quorum for the first. R3 and the liar are no quorum for the second.',
    'R3 falls behind, and catches up from the state that the others have signed.',
  ],
  commands: [
    {
      atMs: 0,
      do: 'behave',
      replica: 0,
      as: 'tell',
      lies: [{ type: 'PRE-PREPARE', slot: 2, versions: [{ to: [3], edits: { digest: 'other' } }] }],
    },
  ],
  everyMs: 0,
});
