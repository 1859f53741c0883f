/** A class of 90 minutes on Byzantine fault tolerance, which is made of built-in lessons and challenges. */

export interface ClassPart {
  readonly minutes: number;
  /** The teacher presents a lesson, and students solve a challenge on their own devices. */
  readonly kind: 'lesson' | 'challenge';
  readonly id: string;
  readonly studentsDo: string;
}

export const CLASS_PARTS: readonly ClassPart[] = [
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

export const HOMEWORK = {
  id: 'lose-a-transfer',
  seed: 42,
  /** The solution in the challenge's file, as a player presses it. A test compares the two. */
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
