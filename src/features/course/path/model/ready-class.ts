/** The classes of 90 minutes with which Teach opens. They are made of built-in lessons and challenges. */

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
  /** It differs for each student. `id` names it on the screen Assign. */
  readonly homework: { readonly id: string; readonly title: string; readonly studentsDo: string };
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

export const READY_CLASSES: readonly ClassPlan[] = [
  {
    title: 'Byzantine fault tolerance',
    parts: PBFT_PARTS,
    homework: {
      id: 'personal-bank',
      title: 'Rob your own bank',
      studentsDo:
        'Each student gets a different bank, finds the rule of PBFT that it has broken, and robs it.',
    },
  },
  {
    title: 'From PBFT to HotStuff',
    parts: SEQUEL_PARTS,
    homework: {
      id: 'practice-hotstuff-follower',
      title: 'Be a replica of HotStuff',
      studentsDo: 'Each student follows HotStuff’s rules through six situations of their own.',
    },
  },
];
