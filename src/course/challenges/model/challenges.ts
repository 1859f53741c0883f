/** All challenges, in the recommended order. */
import type { Challenge } from './types.ts';

const protocol = 'pbft';
const scenario = 'proving-ground';

export const challenges: readonly Challenge[] = [
  {
    id: 'stop-progress',
    title: 'Stop progress without breaking safety',
    says: 'Make the clients wait for ever.',
    protocol,
    task: 'Make a client wait for ever, without a single lie.',
    how: 'Click a replica to crash it or cut it off. Then deliver the messages.',
    acts: ['crash', 'cut'],
    par: 2,
    hints: [
      'One crash is not enough, not even the leader’s: the others go on.',
      'A decision needs three replicas that can talk to each other.',
    ],
    scenario,
    liars: 0,
    crashes: 2,
    question: 'Can it be done?',
    goal: { goal: 'stall' },
    lesson:
      'A decision needs three of four replicas that can talk. With fewer, they decide nothing, ' +
      'and so nothing wrong.',
  },
  {
    id: 'name-the-liar',
    title: 'Name the liar from the evidence',
    says: 'Compare what the replicas were told.',
    protocol,
    task: 'One of four replicas lies. Prove which one.',
    how: 'You see only what one replica knows. Deliver, then click a replica to ask what it was told.',
    acts: ['ask', 'sit', 'accuse'],
    par: 4,
    hints: [
      'One replica alone holds no proof. Ask a second one, or a third.',
      'An honest replica tells all others the same. Look for a row with different cells.',
    ],
    scenario: 'hidden-liar',
    liars: 0,
    crashes: 0,
    question: 'Can you tell by looking at one replica alone?',
    goal: { goal: 'name-liar' },
    lesson:
      'Each replica was told one thing. Only two together hold the contradiction. It is signed, ' +
      'so it convinces anybody.',
  },
  {
    id: 'break-with-one',
    title: 'Break agreement with one liar',
    says: 'Try three lies. Does one of them work?',
    protocol,
    task: 'Try three ways to make honest replicas disagree, with one liar.',
    how: 'Click a replica and choose whom it lies to. Then deliver the messages.',
    acts: ['lie', 'cut'],
    par: 3,
    hints: [
      'Only the leader R0 proposes payments. The others can only vote falsely.',
      'Count the votes for each payment. Which one can reach three?',
    ],
    scenario,
    liars: 1,
    crashes: 0,
    question: 'Can one liar out of four do it?',
    goal: { goal: 'cannot-violate', property: 'agreement', tries: 3 },
    lesson:
      'It cannot be done. Two quorums of three share two replicas. One of them is honest, and ' +
      'never votes twice.',
  },
  {
    id: 'fork-with-two',
    title: 'Fork four replicas with two',
    says: 'Make two honest replicas disagree.',
    protocol,
    task: 'Make two honest replicas disagree, with two liars.',
    how: 'Click a replica and choose whom it lies to. Then deliver the messages.',
    acts: ['lie', 'cut'],
    par: 2,
    hints: [
      'Only the leader R0 can propose two payments for one slot.',
      'An honest replica needs three votes. Let both liars lie to the same one.',
    ],
    scenario,
    liars: 2,
    crashes: 0,
    question: 'Can two liars out of four do it?',
    goal: { goal: 'violate', property: 'agreement' },
    lesson:
      'Both quorums contained your two liars, so no honest replica had to vote twice. But their ' +
      'signed votes convict them.',
  },
];

export function findChallenge(id: string): Challenge | null {
  return challenges.find((challenge) => challenge.id === id) ?? null;
}
