/** What the ending of the core and that of its sequel show. A test compares the figures with their runs. */
import { CORE_ENDING, SEQUEL } from '../../path/model/curriculum.ts';

/** A replica after the attack. A letter alone is the payment that it has made. */
export type Seat = 'A' | 'B' | 'lock A' | 'lock B' | 'liar' | 'down' | 'idle';

export interface Attack {
  /** The step of a lesson in which the learner makes it. */
  readonly lesson: string;
  readonly step: number;
  readonly attack: string;
  readonly repair: string;
  readonly seats: readonly Seat[];
  /** The replica whose links the attack cuts. */
  readonly cutOff?: number;
  /** The replica whose messages the attack delays. */
  readonly slow?: number;
}

export interface Ending {
  readonly id: string;
  readonly title: string;
  readonly attacks: readonly Attack[];
}

const CORE_ATTACKS: readonly Attack[] = [
  {
    lesson: 'twenty-minutes',
    step: 1,
    attack: 'You spent the same money twice.',
    repair: 'A leader chooses one order.',
    seats: ['A', 'A', 'B', 'B'],
  },
  {
    lesson: 'twenty-minutes',
    step: 3,
    attack: 'You led, and told two stories.',
    repair: 'Replicas vote, and quorums overlap.',
    seats: ['liar', 'A', 'A', 'B'],
  },
  {
    lesson: 'twenty-minutes',
    step: 11,
    attack: 'You took over two replicas of four.',
    repair: 'To survive two liars, the bank needs seven replicas.',
    seats: ['liar', 'liar', 'A', 'B'],
  },
  {
    lesson: 'primary-dies',
    step: 1,
    attack: 'You crashed the leader.',
    repair: 'A timeout brings in the next leader.',
    seats: ['down', 'idle', 'idle', 'idle'],
  },
  {
    lesson: 'why-commit',
    step: 3,
    attack: 'You hid a payment from the new leader.',
    repair: 'Nobody pays before a second round of votes.',
    seats: ['B', 'B', 'B', 'A'],
    cutOff: 3,
  },
];

const SEQUEL_ATTACKS: readonly Attack[] = [
  {
    lesson: 'the-lock',
    step: 9,
    attack: 'You made the new leader forget a payment.',
    repair: 'Replicas lock a payment with their second vote.',
    seats: ['B', 'B', 'B', 'A'],
  },
  {
    lesson: 'the-lock',
    step: 11,
    attack: 'You stopped the bank with its own locks.',
    repair: 'An old lock gives way to a newer quorum.',
    seats: ['lock A', 'lock B', 'idle', 'down'],
  },
  {
    lesson: 'certificate-rides',
    step: 8,
    attack: 'You flooded the network with votes.',
    repair: 'One replica collects them into a certificate.',
    seats: Array<Seat>(13).fill('lock A'),
  },
  {
    lesson: 'three-deep',
    step: 8,
    attack: 'You hid a lock from the next leader.',
    repair: 'With a third certificate, no lock stays hidden.',
    seats: ['idle', 'lock A', 'idle', 'idle'],
    cutOff: 1,
  },
  {
    lesson: 'which-is-faster',
    step: 5,
    attack: 'You found that the leader is the bottleneck.',
    repair: 'In Mysticeti, every replica proposes.',
    seats: ['A', 'A', 'A', 'A'],
    slow: 0,
  },
];

export const ENDINGS: readonly Ending[] = [
  { id: CORE_ENDING, title: 'Every rule is there because of an attack', attacks: CORE_ATTACKS },
  {
    id: SEQUEL.ending,
    title: 'Further attacks lead from PBFT to HotStuff and beyond',
    attacks: SEQUEL_ATTACKS,
  },
];

/**
 * The proposals and votes that arrive, and the time that passes, until the client of one payment is answered.
 */
export const PAYMENT_COSTS = [
  { replicas: 4, pbft: { messages: 24, ms: 100 }, hotstuff: { messages: 24, ms: 180 } },
  { replicas: 10, pbft: { messages: 180, ms: 100 }, hotstuff: { messages: 72, ms: 180 } },
  { replicas: 16, pbft: { messages: 480, ms: 100 }, hotstuff: { messages: 120, ms: 180 } },
] as const;

export const endingWords = {
  audit: 'Each has changed one rule of PBFT. Read its rules, rob it, and then repair it.',
  sequel: 'from PBFT to HotStuff',
  workshop: 'build PBFT yourself',
  homework: 'Use the moves of these lessons against the finished HotStuff.',
  pbft: 'PBFT',
  hotstuff: 'HotStuff',
  choiceTitle: 'When is HotStuff the better choice?',
  choice: (pbftMs: number, hotstuffMs: number): string =>
    'Choose it if the bank has many replicas, because it then sends far fewer messages, or if its leaders ' +
    `should take turns. A small bank is better off with PBFT, which answers after ${pbftMs} ms instead of ` +
    `${hotstuffMs} ms.`,
} as const;
