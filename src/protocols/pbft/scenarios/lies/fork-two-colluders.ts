/** f + 1 replicas, one of them the primary, lie together and fork the log. */
import { lieScenario } from './lie-scenario.ts';

export const forkTwoColluders = lieScenario({
  id: 'fork-two-colluders',
  title: 'Two of four collude',
  story: [
    'R0 and R1 lie together: they tell R2 one order of requests and R3 another.',
    'Each side gets a full quorum of signed votes for its order. Both execute, and their logs differ.',
    'With more than f liars no protocol can prevent this. The signatures on both sides convict the two.',
  ],
  commands: [
    { atMs: 0, do: 'behave', replica: 0, as: 'collude', with: [1], a: [2], b: [3] },
    { atMs: 0, do: 'behave', replica: 1, as: 'collude', with: [0], a: [2], b: [3] },
  ],
  everyMs: 0,
  until: { quiet: true, ms: 20_000, violated: 'agreement' },
  expect: { verdicts: { agreement: 'violated', 'pbft/prepared-unique': 'violated', evidence: 'holds' } },
});
