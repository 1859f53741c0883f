/** The lessons in the order in which they are taught. Cards and the search need no more than this. */

export interface LessonOutline {
  /** Part of links such as `#/lesson/one-decision/3`. */
  readonly id: string;
  readonly title: string;
  readonly says: string;
  readonly protocol: string;
  /** An estimate. */
  readonly minutes: number;
  readonly steps: number;
  /** The lesson asks nothing: the guide leads through it. Its steps are chapters. */
  readonly guided?: true;
}

/** A lesson, on its own scenario or with another seed or number of replicas. */
export interface LessonRef {
  readonly lesson: string;
  readonly replicas?: number;
  readonly seed?: number;
}

export const GUIDED: LessonOutline = {
  id: 'first-payment',
  title: 'Who can stop a payment?',
  says: 'Crash replicas, then let them lie.',
  protocol: 'pbft',
  minutes: 5,
  steps: 4,
  guided: true,
};

export const path: readonly LessonOutline[] = [
  GUIDED,
  {
    id: 'one-decision',
    title: 'One decision, step by step',
    says: 'Count the votes behind one payment.',
    protocol: 'pbft',
    minutes: 6,
    steps: 7,
  },
  {
    id: 'primary-dies',
    title: 'The leader dies',
    says: 'Who takes over, and who allows it?',
    protocol: 'pbft',
    minutes: 6,
    steps: 6,
  },
  {
    id: 'wrong-balance',
    title: 'A wrong balance',
    says: 'Who notices it, and how does it heal?',
    protocol: 'pbft',
    minutes: 6,
    steps: 7,
  },
];

/** Null after the last lesson. */
export function lessonAfter(id: string): LessonOutline | null {
  return path[path.findIndex((lesson) => lesson.id === id) + 1] ?? null;
}
