/**
 * A round that a teacher assigns. The student's name and the hash of the teacher's key give the seed. Its
 * hand-in has the form of a challenge's, with the labels of the choices as its turns.
 */
import { sha256Hex } from '../../../core/kernel/crypto/hash.ts';
import type { HandIn } from '../../course/challenges/model/hand-in.ts';
import { seedOfName } from '../../course/challenges/model/seed.ts';
import type { PracticeChoice, PracticeRound, RoundRequest, SeatRole } from './round.ts';

/** A name keeps its round, so that an update gives nobody a second try. */
export const ASSIGNED_VERSION = 1;

export interface AssignedRound {
  /** "practice-pbft-leader" */
  readonly id: string;
  /** The seeds follow from it, so it must not change. */
  readonly title: string;
  readonly protocol: string;
  readonly role: SeatRole;
  readonly seed: 'by name';
  /** The hash of the teacher's key. Links of 0.9.0 and earlier have none. */
  readonly keyHash?: string | undefined;
}

/** The value of `assigned` in a link without a hash. */
export const NO_KEY = '1';

/** The students' address. */
export function assignedHash({ protocol, role, keyHash = NO_KEY }: AssignedRound): string {
  return `#/practice/${protocol}/${role}?assigned=${keyHash}`;
}

export function isRoundId(id: string): boolean {
  return /^practice-[a-z0-9-]+-(follower|leader)$/.test(id);
}

/** Tells a round from a challenge. */
export function isRound(exercise: object): exercise is AssignedRound {
  return 'role' in exercise;
}

/** Free practice and quizzes show their keys. On the page, their seeds are all below this one. */
const FIRST_ASSIGNED_SEED = 2 ** 32;
/** A link without a key shows its answers to anybody, so no name in it may give a round that has one. */
const FIRST_KEYED_SEED = 2 ** 33;

export function requestFor({ protocol, role, title, keyHash }: AssignedRound, name: string): RoundRequest {
  const seed =
    keyHash === undefined
      ? FIRST_ASSIGNED_SEED + seedOfName(name, title)
      : FIRST_KEYED_SEED + seedOfName(name, `${title}/${keyHash}`);
  return { protocol, role, version: ASSIGNED_VERSION, seed };
}

function storedText({ text, storedAs }: PracticeChoice): string {
  return storedAs ?? text;
}

/** Differs if another release draws other situations for a seed. It tells nothing about the keys. */
export function roundDigest({ decisions }: PracticeRound): string {
  const text = JSON.stringify(
    decisions.map(({ cursor, shown, choices }) => [cursor, shown.self, choices.map(storedText)]),
  );
  return sha256Hex(new TextEncoder().encode(text)).slice(0, 16);
}

/** The indexes of these labels, up to the first one that was not offered. */
export function readAnswers({ decisions }: PracticeRound, turns: readonly string[]): readonly number[] {
  const answers = turns.map(
    (turn, at) => decisions[at]?.choices.findIndex((choice) => storedText(choice) === turn) ?? -1,
  );
  return answers.includes(-1) ? answers.slice(0, answers.indexOf(-1)) : answers;
}

export function countRight({ decisions }: PracticeRound, answers: readonly number[]): number {
  return decisions.filter(({ key }, at) => answers[at] === key).length;
}

export function createRoundHandIn(
  { id, title, keyHash }: AssignedRound,
  name: string,
  round: PracticeRound,
  answers: readonly number[],
): HandIn {
  const turns = answers.flatMap((answer, at) => round.decisions[at]?.choices[answer] ?? []).map(storedText);
  const [seed, rules] = [seedOfName(name, title), roundDigest(round)];
  return {
    version: 2,
    handIn: {
      name,
      challenge: id,
      title,
      seed,
      rules,
      roundVersion: ASSIGNED_VERSION,
      ...(keyHash && { keyHash }),
      turns,
      hints: 0,
      predictions: {},
      // The student can read the file, so it must not tell whether the answers are right.
      verdict: 'not solved',
    },
  };
}
