/** The challenges that were set, and the one that a hand-in is played against. */

import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import { remembered } from '../../../../core/kernel/maps/remembered.ts';
import { type Challenge, readChallenge } from '../../../course/challenges/model/challenge.ts';
import type { HandIn } from '../../../course/challenges/model/hand-in.ts';
import { exactKey } from '../../../course/challenges/model/seed.ts';
import { haveSameRules, isSimilarTitle } from '../../../course/challenges/model/versions.ts';
import { RELEASED_IDS } from '../../../course/migrations/model/released-ids.ts';
import { paddedText, readCourse } from '../../../course/path/model/course.ts';
import { customId, kindOfText } from '../../../course/path/model/custom-file.ts';
import { expectedError, unknownItemError } from '../../../course/script/model/mistake.ts';
import { type AssignedRound, isRound, isRoundId } from '../../../practice/model/assigned.ts';
import { findPlayedBank, isBank, openBank } from '../../banks/model/bank-challenge.ts';
import { isHomeworkId, isHomeworkText, readHomework } from '../../banks/model/homework.ts';
import type { Personal } from '../../keys/model/links.ts';
import type { Submission } from './sources/submission.ts';

/** Grading treats a round of practice as one more challenge. */
export type Exercise = Challenge | AssignedRound;

/** What rows and gradebooks need to know about an exercise, which may also be a task in code. */
export type Titled = Pick<Exercise, 'id' | 'title'>;

export interface Assignment<Item extends Titled = Exercise> {
  readonly challenges: readonly Item[];
  /** Translations and earlier wordings. Each has the id of the challenge that it counts for. */
  readonly versions?: readonly Challenge[];
  /** False: nothing was set, and any built-in challenge counts. */
  readonly isSet: boolean;
  /** Nothing was set, and the submissions do not show what was. */
  readonly isUnclear?: true;
  /** Nothing was set, so these are the challenges that most students played. */
  readonly isGuess?: boolean;
}

export function findRound(exercises: readonly Titled[], id: string): AssignedRound | undefined {
  return exercises.filter(isRound).find((round) => round.id === id);
}

export function isAssignment(text: string): boolean {
  const kind = kindOfText(text);
  return kind === 'challenge' || kind === 'course' || isHomeworkText(text);
}

export function assignPersonal(personal: Personal): Assignment {
  return { challenges: [isRound(personal) ? personal : openBank(personal)], isSet: true };
}

/** Reads a challenge, a course or personal homework. Throws its first mistake. */
export function readAssignment(
  fileName: string,
  text: string,
  builtIn: readonly Challenge[],
): Assignment<Challenge> {
  if (isHomeworkText(text)) return { challenges: [openBank(readHomework(text))], isSet: true };
  const own = (id: string, whole: string): Challenge =>
    builtIn.find((challenge) => challenge.text === whole) ??
    // A changed copy of a built-in challenge must not pass for it.
    readChallenge({ id: builtIn.some((challenge) => challenge.id === id) ? `own-${id}` : id, text: whole });
  const releasedId = RELEASED_IDS.get(customId(text));
  const reworded = builtIn.find(({ id }) => id === releasedId);
  if (reworded)
    return { challenges: [reworded], versions: [readChallenge({ id: reworded.id, text })], isSet: true };
  if (kindOfText(text) !== 'course')
    return { challenges: [own(fileName.replace(/(\.challenge)?\.txt$/i, ''), text)], isSet: true };
  const challenges = readCourse(text).items.flatMap(({ kind, id, text: item, line }) => {
    if (kind !== 'challenge') return [];
    const found =
      item === null ? builtIn.find((challenge) => challenge.id === id) : own(id, paddedText(item, line));
    if (found === undefined) throw unknownItemError({ kind, id, line }, builtIn);
    return found;
  });
  if (challenges.length === 0) throw expectedError('a challenge in the course', undefined);
  return { challenges, isSet: true };
}

/**
 * Adds a further file. A challenge with the rules of an earlier one becomes a version of that one.
 * A round's new link replaces its earlier one.
 */
export function joinAssignments(before: Assignment, added: Assignment): Assignment {
  if (!before.isSet) return added;
  const [challenges, versions] = [[...before.challenges], [...(before.versions ?? [])]];
  for (const challenge of added.challenges) {
    const sameId = challenges.findIndex(({ id }) => id === challenge.id);
    const isIdTaken = sameId !== -1;
    if (isRound(challenge) || isBank(challenge)) {
      if (isIdTaken) challenges[sameId] = challenge;
      else challenges.push(challenge);
      continue;
    }
    // A translation may follow the released text of a challenge whose rules have changed since.
    const texts = [...(added.versions ?? []).filter(({ id }) => id === challenge.id), challenge];
    const original = [...before.challenges, ...(before.versions ?? [])].find(
      (other) => !isRound(other) && texts.some((text) => haveSameRules(other, text)),
    );
    const id = original?.id ?? (isIdTaken ? customId(challenge.text) : challenge.id);
    if (original === undefined) challenges.push({ ...challenge, id });
    versions.push(...(original ? texts : texts.slice(0, -1)).map((text) => ({ ...text, id })));
  }
  return { challenges, versions, isSet: true };
}

/** The ids of the challenges that were played, each with the share of the students who played it. */
export function countPlayers(found: readonly Submission[]): ReadonlyMap<string, number> {
  const handIns = found.flatMap(({ file }) => (file.ok ? file.value.handIn : []));
  const countNames = (games: typeof handIns): number => new Set(games.map(({ name }) => exactKey(name))).size;
  const total = countNames(handIns);
  const byChallenge = groupBy(handIns, ({ challenge }) => challenge);
  return new Map([...byChallenge].map(([id, games]) => [id, countNames(games) / total]));
}

/**
 * If nothing was set and several challenges were played, those of most students count as the assignment.
 * Otherwise one student's wrong file would add a column to the gradebook.
 * @param chosen the ids that the teacher has named instead
 */
export function inferAssignment(
  given: Assignment,
  found: readonly Submission[],
  chosen?: readonly string[],
): Assignment {
  const shares = countPlayers(found);
  if (given.isSet || shares.size < 2) return given;
  const challenges = given.challenges.filter(({ id }) => chosen?.includes(id) ?? (shares.get(id) ?? 0) > 0.5);
  if (challenges.length === 0) return { ...given, isUnclear: true };
  return { challenges, isSet: true, isGuess: chosen === undefined };
}

/**
 * The file that was played comes first, then one with its title. The only challenge of an assignment takes
 * every other hand-in, because a teacher may have renamed it since.
 */
export function challengeFor(
  file: HandIn,
  { challenges, versions = [], isSet }: Assignment,
): Exercise | undefined {
  const { challenge: id, title, keyHash } = file.handIn;
  if (!isSet) return challenges.find((challenge) => challenge.id === id && challenge.keyHash === keyHash);
  const all = [...challenges, ...versions];
  const found =
    all.find((challenge) => isPlayedOn(file, challenge)) ??
    all.find((challenge) => challenge.title === title) ??
    all.find((challenge) => title !== '' && isSimilarTitle(challenge.title, title)) ??
    (challenges.length === 1 ? challenges[0] : undefined);
  return isBank(found) ? findPlayedBank(found.homework, file) : found;
}

/** True for a round and for personal homework. Only their link says what each student was asked. */
export function needsLink({ handIn }: HandIn): boolean {
  return isHomeworkId(handIn.challenge) || isRoundId(handIn.challenge);
}

/** The submissions whose link the teacher has not given. */
export function listWithoutLink(
  found: readonly Submission[],
  { challenges }: Assignment,
): readonly Submission[] {
  return found.filter(
    ({ file }) =>
      file.ok && needsLink(file.value) && !challenges.some((challenge) => isPlayedOn(file.value, challenge)),
  );
}

/** False for a hand-in of another wording, version or link, and for one of another challenge. */
export function isPlayedOn({ handIn }: HandIn, challenge: Exercise): boolean {
  if (handIn.keyHash !== challenge.keyHash) return false;
  return (
    [handIn.challenge, RELEASED_IDS.get(handIn.challenge)].includes(challenge.id) ||
    (!isRound(challenge) && handIn.challenge === cachedOwnId(challenge))
  );
}

/** True if a hand-in was played on this challenge, or on a text with its title. */
export function isMadeFor(file: HandIn, challenge: Exercise): boolean {
  return isPlayedOn(file, challenge) || isSimilarTitle(challenge.title, file.handIn.title);
}

const cachedOwnId = remembered(({ text }: Challenge): string => customId(text));
