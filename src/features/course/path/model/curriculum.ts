/** The outline of the course, for Learn and Teach: an introduction, the core's parts, and optional topics. */
import { FIRST_LESSON } from './first-lesson.ts';

/** Lessons that are taken in a row, and end with a summary. */
export interface Unit<Lesson> {
  /** It is part of the address of the summary, so a released id stays. */
  readonly id: string;
  readonly title: string;
  readonly kind: 'introduction' | 'core' | 'optional';
  readonly lessons: readonly Lesson[];
}

/** Takes each lesson that no unit names. */
const OTHER_LESSONS = 'more';

const UNITS: readonly Unit<string>[] = [
  { id: 'introduction', title: 'Introduction', kind: 'introduction', lessons: [FIRST_LESSON.id] },
  {
    id: 'quorums',
    title: 'Quorums and Byzantine faults',
    kind: 'core',
    lessons: ['one-decision', 'slow-or-dead', 'one-liar', 'two-liars'],
  },
  {
    id: 'view-change',
    title: 'View change and liveness',
    kind: 'core',
    lessons: ['primary-dies', 'why-commit', 'new-leader-proves', 'partial-synchrony'],
  },
  {
    id: 'raft-and-paxos',
    title: 'Raft and Paxos',
    kind: 'core',
    lessons: [
      'election',
      'repair-a-log',
      'majority-not-enough',
      'raft-meets-a-liar',
      'duelling-proposers',
      'why-paxos-is-safe',
    ],
  },
  {
    id: 'trade-offs',
    title: 'Blockchains and trade-offs',
    kind: 'core',
    lessons: ['longest-chain', 'stop-or-pay-twice', 'which-one'],
  },
  {
    id: 'more-pbft',
    title: 'More on PBFT',
    kind: 'optional',
    lessons: ['why-four', 'wrong-balance', 'only-once', 'inductive-invariants'],
  },
  {
    id: 'more-raft',
    title: 'More on Raft and Paxos',
    kind: 'optional',
    lessons: ['deaf-leader', 'snapshots-and-members', 'paxos-beside-raft'],
  },
  {
    id: 'classics',
    title: 'The classics: broadcast and FLP',
    kind: 'optional',
    lessons: ['three-generals', 'last-minute', 'pass-it-on', 'undecided'],
  },
  {
    id: 'finality',
    title: 'Locks, finality and stake',
    kind: 'optional',
    lessons: ['the-lock', 'how-deep', 'nine-keys'],
  },
  {
    id: 'hotstuff',
    title: 'HotStuff and its successors',
    kind: 'optional',
    lessons: ['certificate-rides', 'three-deep', 'which-is-faster', 'no-lock-needed'],
  },
  {
    id: 'dags',
    title: 'Mysticeti and Ethereum',
    kind: 'optional',
    lessons: [
      'votes-that-nobody-sends',
      'different-graphs-one-order',
      'grows-not-final',
      'who-is-slashed',
      'ex-ante-reorg',
    ],
  },
  {
    id: 'finance',
    title: 'Finance: clearing, reserves and rollups',
    kind: 'optional',
    lessons: ['wrong-price', 'default-day', 'own-account', 'honest-challenger'],
  },
  { id: OTHER_LESSONS, title: 'More lessons', kind: 'optional', lessons: [] },
];

/** An ending has its address like the summary of a unit. */
export const CORE_ENDING = 'core';

/** The challenges with which the core ends. */
export const BANKS = ['harbour-bank', 'orchard-bank', 'summit-bank'];

/** The learning path that continues the story of PBFT. Its lessons follow each other across their units. */
export const SEQUEL = {
  after: 'partial-synchrony',
  learningPath: '5-hotstuff',
  lessons: ['the-lock', 'certificate-rides', 'three-deep', 'which-is-faster'],
  ending: 'sequel',
  homework: 'certified-not-paid',
};

/** True for a course that has the sequel's lessons and nothing else. */
export function isSequel(items: readonly { readonly id: string }[]): boolean {
  return items.map(({ id }) => id).join() === SEQUEL.lessons.join();
}

/** The lessons of a lab go when the lab is removed, so a unit without lessons is left out. */
export function arrangeLessons<Lesson extends { readonly id: string }>(
  lessons: readonly Lesson[],
): readonly Unit<Lesson>[] {
  const unitOf = ({ id }: Lesson): string =>
    UNITS.find((unit) => unit.lessons.includes(id))?.id ?? OTHER_LESSONS;
  return UNITS.flatMap((unit) => {
    const position = ({ id }: Lesson): number => unit.lessons.indexOf(id);
    const found = lessons
      .filter((lesson) => unitOf(lesson) === unit.id)
      .sort((a, b) => position(a) - position(b));
    return found.length === 0 ? [] : [{ ...unit, lessons: found }];
  });
}

/** @param id of a unit or an ending, or the number of a chapter */
export function summaryHash(id: string): string {
  return `#/learn/${id}/end`;
}
