/**
 * The two links of a practice round or of personal homework. The students' link has the hash of the key. The
 * teacher's link has the key itself, and opens the screen for grading.
 */
import { encodeLink } from '../../../../core/scenario/links/encoding.ts';
import { unescapeLink } from '../../../../core/scenario/links/repair.ts';
import { accept, type Checked, refuse, show } from '../../../../core/scenario/problem.ts';
import { hashKey, KEY, KEY_HASH } from '../../../course/challenges/model/key.ts';
import { textInLink } from '../../../course/path/model/file-link.ts';
import { toProblem } from '../../../course/script/model/mistake.ts';
import { type AssignedRound, assignedHash, isRound, NO_KEY } from '../../../practice/model/assigned.ts';
import { type Homework, isHomeworkText, readHomework, writeHomework } from '../../banks/model/homework.ts';

/** An assignment that differs for each student. */
export type Personal = AssignedRound | Homework;

export interface PersonalLink {
  readonly personal: Personal;
  /** Only the teacher's link has it. */
  readonly key?: string | undefined;
}

export function withKeyHash(personal: Personal, keyHash: string): Personal {
  if (isRound(personal)) return { ...personal, keyHash };
  return readHomework(writeHomework(personal.title, personal.rules, keyHash));
}

/** The value of `file=` in the links of this homework. */
export function encodeHomework({ title, rules, keyHash }: Homework): string {
  return encodeLink(writeHomework(title, rules, keyHash)) ?? '';
}

export function studentsHash(personal: Personal): string {
  return isRound(personal) ? assignedHash(personal) : `#/homework?file=${encodeHomework(personal)}`;
}

export function teachersHash(personal: Personal, key: string): string {
  const what = isRound(personal) ? `round=${personal.id}` : `file=${encodeHomework(personal)}`;
  return `#/teach/grade?key=${key}&${what}`;
}

/** Reads either link. A round without a key may also be named by its id. Null for any other text. */
export function readPersonalLink(
  text: string,
  rounds: readonly AssignedRound[],
): Checked<PersonalLink> | null {
  const link = unescapeLink(text.trim()).replace(/^[^#]*#/, '#');
  const parameter = (name: string): string | undefined =>
    new RegExp(`[?&;]${name}=([\\w-]*)`).exec(link)?.[1];
  const key = parameter('key');
  if (key !== undefined && !KEY.test(key))
    return refuse(`expected a key of 32 characters in the teacher’s link, found ${show(key)}`);
  const round = rounds.find(
    ({ id, protocol, role }) =>
      id === (parameter('round') ?? link) || link.startsWith(`#/practice/${protocol}/${role}`),
  );
  if (round !== undefined)
    return readRound(round, key === undefined ? parameter('assigned') : hashKey(key), key);
  const isHomework = link.startsWith('#/homework') || key !== undefined;
  return isHomework ? readHomeworkLink(link, key) : null;
}

function readRound(round: AssignedRound, keyHash = NO_KEY, key?: string): Checked<PersonalLink> {
  if (keyHash === NO_KEY) return accept({ personal: round });
  if (KEY_HASH.test(keyHash)) return accept({ personal: { ...round, keyHash }, key });
  return refuse(`expected a hash of 16 characters in the round’s link, found ${show(keyHash)}`);
}

function readHomeworkLink(link: string, key: string | undefined): Checked<PersonalLink> {
  const text = textInLink(link);
  if (!text.ok) return text;
  if (!isHomeworkText(text.value))
    return refuse('expected personal homework in the link, found another file');
  try {
    const personal = readHomework(text.value);
    if (key === undefined || hashKey(key) === personal.keyHash) return accept({ personal, key });
    return refuse(`expected the key of “${personal.title}” in the teacher’s link, found another key`);
  } catch (error) {
    return refuse(toProblem(error).problem);
  }
}
