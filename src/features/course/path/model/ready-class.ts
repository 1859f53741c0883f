/** The classes of 90 minutes with which Teach opens. They are made of built-in lessons and challenges. */
import { SEQUEL } from './curriculum.ts';

export interface ClassPart {
  readonly minutes: number;
  /** The teacher presents a lesson, and students solve a challenge on their own devices. */
  readonly kind: 'lesson' | 'challenge';
  readonly id: string;
  readonly studentsDo: string;
}

export interface ClassPlan {
  readonly title: string;
  readonly parts: readonly ClassPart[];
  /** The id of a challenge. */
  readonly homework: string;
}

const PBFT_PARTS: readonly ClassPart[] = [
  {
    minutes: 30,
    kind: 'lesson',
    id: 'twenty-minutes',
    studentsDo: 'Students choose the moves that break Alice’s bank, and arrive at 3f + 1.',
  },
  {
    minutes: 10,
    kind: 'lesson',
    id: 'one-decision',
    studentsDo: 'They tear a gap into the log, and try to fool the client.',
  },
  {
    minutes: 10,
    kind: 'lesson',
    id: 'slow-or-dead',
    studentsDo: 'They make a delay look like a crash, and split the network.',
  },
  {
    minutes: 15,
    kind: 'lesson',
    id: 'primary-dies',
    studentsDo: 'They stop the leader, and make its successor lose a payment.',
  },
  {
    minutes: 10,
    kind: 'lesson',
    id: 'why-commit',
    studentsDo: 'They lose the payment again, and see how a second round of votes saves it.',
  },
  {
    minutes: 15,
    kind: 'challenge',
    id: 'fork-with-two',
    studentsDo: 'They attack the full protocol in pairs, and explain why they need two liars.',
  },
];

const SEQUEL_PARTS: readonly ClassPart[] = [
  {
    minutes: 20,
    kind: 'lesson',
    id: 'the-lock',
    studentsDo: 'Students lose a payment without PBFT’s reports, and then stop the bank with its own locks.',
  },
  {
    minutes: 15,
    kind: 'lesson',
    id: 'certificate-rides',
    studentsDo: 'They see the votes grow with n², and attack the replica that collects them instead.',
  },
  {
    minutes: 20,
    kind: 'lesson',
    id: 'three-deep',
    studentsDo: 'They hide a lock from an honest leader, and test the two repairs.',
  },
  {
    minutes: 15,
    kind: 'lesson',
    id: 'which-is-faster',
    studentsDo: 'They find that the leader’s connection is the limit, and let every replica propose.',
  },
  {
    minutes: 20,
    kind: 'challenge',
    id: 'no-locks',
    studentsDo:
      'They fork a Tendermint without locks in pairs, and explain which lock would have stopped them.',
  },
];

interface AnswerKey {
  /** The id of a challenge. */
  readonly id: string;
  readonly seed: number;
  /** The solution in the challenge's file, as a player presses it. A test compares the two. */
  readonly turns: readonly string[];
}

export const HOMEWORK: AnswerKey = {
  id: 'lose-a-transfer',
  seed: 42,
  turns: [
    'Deliver',
    'R1: Drop every PREPARE to it in view 0',
    'R2: Drop every PREPARE to it in view 0',
    'Deliver',
    'Deliver',
    'R0: Cut it off',
    'R3: Hide what it has prepared',
    'Wait',
    'Wait',
    'Wait',
  ],
};

const SEQUEL_HOMEWORK: AnswerKey = {
  id: SEQUEL.homework,
  seed: 42,
  turns: ['R0: Drop the PROPOSE to it', 'Deliver', 'R3: Cut it off', 'Wait', 'Wait', 'Wait', 'Wait', 'Wait'],
};

export const ANSWER_KEYS: readonly AnswerKey[] = [HOMEWORK, SEQUEL_HOMEWORK];

export const READY_CLASSES: readonly ClassPlan[] = [
  { title: 'Byzantine fault tolerance', parts: PBFT_PARTS, homework: HOMEWORK.id },
  { title: 'From PBFT to HotStuff', parts: SEQUEL_PARTS, homework: SEQUEL_HOMEWORK.id },
];
