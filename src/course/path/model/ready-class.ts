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
    minutes: 15,
    kind: 'lesson',
    id: 'one-decision',
    studentsDo: 'They follow a payment into the log, and learn the names of PBFT’s messages.',
  },
  {
    minutes: 10,
    kind: 'challenge',
    id: 'fork-with-two',
    studentsDo: 'They attack in pairs on their own devices, and explain why they need two liars.',
  },
  {
    minutes: 20,
    kind: 'lesson',
    id: 'primary-dies',
    studentsDo: 'They stop the leader, and discuss what a new leader must find out.',
  },
  {
    minutes: 15,
    kind: 'lesson',
    id: 'why-commit',
    studentsDo: 'They lose a payment again, and see how a second round of votes saves it.',
  },
];

export const HOMEWORK = {
  id: 'lose-a-transfer',
  seed: 42,
  /** The solution in the challenge's file, as a player presses it. A test compares the two. */
  turns: [
    'Deliver',
    'R1: Drop every PREPARE to it',
    'R2: Drop every PREPARE to it',
    ...Array<string>(5).fill('Deliver'),
    'R3: Cut it off',
    'R0: Hide what it has prepared',
    'R1: Let its timer run out',
    'Wait',
    'Wait',
  ],
};
