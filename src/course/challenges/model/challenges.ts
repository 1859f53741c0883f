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
    about: [
      'Four replicas, none of them lies. Make the clients wait for ever.',
      'You may crash two replicas, cut links and delay messages. No verdict on safety may be violated.',
    ],
    scenario,
    liars: 0,
    crashes: 2,
    question: 'Can it be done without a single lie?',
    goal: { goal: 'stall' },
    lesson: [
      'Progress needs a quorum that can talk: three of these four, up and connected with each other.',
      'Safety needs no quorum: replicas that cannot gather one decide nothing.',
    ],
  },
  {
    id: 'name-the-liar',
    title: 'Name the liar from the evidence',
    says: 'Compare what the replicas were told.',
    protocol,
    about: [
      'One of four replicas lies, and the picture does not say which: you see what replicas can know.',
      'Find two signed statements that contradict each other, and name the replica that signed both.',
      'The link holds a seed, not the name. The program’s source would give it away, so do not look there.',
    ],
    scenario: 'hidden-liar',
    liars: 0,
    crashes: 0,
    question: 'Can you tell by looking at one replica alone?',
    goal: { goal: 'name-liar' },
    lesson: [
      'Each replica was told one thing. Only two replicas together hold the contradiction.',
      'The statements are signed, so the proof convinces anybody, and it never names an honest replica.',
    ],
  },
  {
    id: 'break-with-one',
    title: 'Break agreement with one liar',
    says: 'Try three lies. Does one of them work?',
    protocol,
    about: [
      'You control one of four replicas. Make two honest replicas decide different requests at one slot.',
      'You may send each replica another message, cut links, and delay or drop ' +
        'messages. Try at least three ways.',
    ],
    scenario,
    liars: 1,
    crashes: 0,
    question: 'Can one liar out of four do it?',
    goal: { goal: 'cannot-violate', property: 'agreement', tries: 3 },
    lesson: [
      'Two decisions need two quorums of three out of four. They share two replicas, and you own one.',
      'The other is honest. It would have had to vote twice, and it never does.',
    ],
  },
  {
    id: 'fork-with-two',
    title: 'Fork four replicas with two',
    says: 'Make two honest replicas pay differently.',
    protocol,
    about: [
      'You control two of four replicas. Make the two honest ones decide different requests at one slot.',
      'Then read what happened to account 1, and who is convicted.',
    ],
    scenario,
    liars: 2,
    crashes: 0,
    question: 'Can two liars out of four do it?',
    goal: { goal: 'violate', property: 'agreement' },
    lesson: [
      'Two quorums of three share two replicas, and both were yours. No honest replica had to vote twice.',
      'But your signatures remain: their own votes convict at least f + 1 replicas.',
    ],
  },
];

export function findChallenge(id: string): Challenge | null {
  return challenges.find((challenge) => challenge.id === id) ?? null;
}
