/**
 * Decides whose a hand-in is. The sender whom the site names comes first, then the id or name that was typed.
 * Nothing is guessed between two students.
 */

import { remembered } from '../../../../core/kernel/maps/remembered.ts';
import { hasTurns } from '../../../course/challenges/model/hand-in.ts';
import { hasOwnSeed, seedOfName } from '../../../course/challenges/model/seed.ts';
import type { Exercise } from './assignment.ts';
import type { ClassList, Student } from './class/class-list.ts';
import { type Finder, findMisread, getFinder, isSimilar } from './class/finder.ts';
import { findSenders, findSendersByName, findTeam, isUnknownFolder } from './class/senders.ts';
import type { Graded } from './row.ts';
import type { Sender } from './sources/sender.ts';
import { typedName } from './sources/submission.ts';

export interface Match {
  /** Null if the teacher has to decide, and without a class list. */
  readonly student: Student | null;
  /** Whose it may be, the sender first. */
  readonly candidates: readonly Student[];
  readonly remarks: readonly string[];
  /** The listed name or id that gives its seed, if its own name does not. */
  readonly seedOwner?: string | undefined;
  /** The student who sent it, if exactly one fits. */
  readonly sender?: Student | undefined;
  /** Another sender used the same name. */
  readonly mayBeCopy?: boolean;
  /** The members of the group that sent it. `student` is one of them. */
  readonly team?: readonly Student[] | undefined;
  readonly isSenderUnknown?: boolean | undefined;
}

export const NO_MATCH: Match = { student: null, candidates: [], remarks: [] };

type Matcher = (graded: Graded) => Match;

/** A decision of the teacher changes no match, so a click need not match the whole class again. */
export const getMatcher = remembered((list: ClassList): Matcher => remembered(createMatcher(list)));

function createMatcher(list: ClassList): Matcher {
  const finder = getFinder(list.students);
  const ownerOf = seedOwners(() =>
    list.students.flatMap((student) =>
      listedSpellings(student).map((spelling) => [spelling, { spelling, student }] as const),
    ),
  );
  const matchSenders = (graded: Graded, senders: readonly Student[] | null): Match => {
    const name = typedName(graded.file);
    if (!graded.file.ok && name === '')
      return senders?.length === 1 ? createMatch(senders) : doubtful(senders ?? []);
    const sender = senders?.length === 1 ? senders[0] : undefined;
    const match = { ...matchStudent(name, senders, graded.sender, finder), sender };
    const owner = ownerOf(graded);
    if (owner === undefined || owner.student === match.student) return match;
    const candidates = [...(match.student ? [match.student] : match.candidates), owner.student];
    return { ...doubtful(candidates, ...match.remarks), seedOwner: owner.spelling, sender };
  };
  return (graded) => {
    const { sender, file } = graded;
    const team = findTeam(sender, list);
    if (team !== undefined) {
      const typed = typedName(file);
      const named = [...finder.find(typed), ...finder.similar(typed)];
      const members = [...named.filter((student) => team.includes(student)), ...team];
      return { ...matchSenders(graded, members.slice(0, 1)), team };
    }
    const match = matchSenders(graded, findSenders(sender, list));
    // A student must not speak for others by uploading a table with their names.
    const [uploader] = sender.uploader ? findSendersByName(sender.uploader, list) : [];
    if (uploader !== undefined && uploader !== match.student)
      return doubtful([uploader, ...(match.student ? [match.student] : [])], `sent by ${uploader.name}`);
    return isUnknownFolder(sender, list) ? { ...match, isSenderUnknown: true } : match;
  };
}

/** @param senders null if the site's own export lacks the sender */
function matchStudent(
  name: string,
  senders: readonly Student[] | null,
  { label, isScorm }: Sender,
  finder: Finder,
): Match {
  const named = finder.find(name);
  const meant = named.length > 0 ? named : finder.similar(name);
  if (senders === null) return doubtful(meant, `sent by ${label}, who is not in the class list`);
  const [sender, second] = senders;
  if (sender === undefined) {
    if (named.length === 1) return createMatch(named);
    return doubtful(meant, named.length > 1 ? SEVERAL : 'not in the class list');
  }
  const namedSet = new Set(named);
  const both = senders.filter((student) => namedSet.has(student));
  if (both.length === 1) return createMatch(both);
  if (second !== undefined) return doubtful([...senders, ...named], SEVERAL);
  const isMisread = meant.length === 1 && findMisread(name, [sender]).length === 1;
  const isOwn = named.length === 0 && (isScorm || meant.length === 0 || isMisread || isSimilar(name, sender));
  if (isOwn) return createMatch(senders, COUNTS_FOR_SENDER);
  return doubtful([sender, ...meant], `sent by ${sender.name}`);
}

export const COUNTS_FOR_SENDER = 'its name is not in the class list, so it counts for its sender';
const SEVERAL = 'several students have this name';

function createMatch([student]: readonly Student[], ...remarks: string[]): Match {
  return { student: student ?? null, candidates: [], remarks };
}

/** More would not help to decide. The teacher can still choose any student. */
const MAX_CANDIDATES = 200;

function doubtful(candidates: readonly Student[], ...remarks: string[]): Match {
  return { student: null, candidates: [...new Set(candidates.slice(0, MAX_CANDIDATES))], remarks };
}

/** What a student types who takes the name or the id from the list. */
export function listedSpellings({ spellings, ids }: Student): readonly string[] {
  return [...spellings, ...ids];
}

/**
 * Finds the owner of a hand-in's seed, if its own name does not give that seed.
 * @param owners each with a name that it may type
 */
export function seedOwners<T>(
  owners: () => readonly (readonly [string, T])[],
): (graded: Graded) => T | undefined {
  const cache = new Map<Exercise, ReadonlyMap<number, T>>();
  return ({ file, challenge }) => {
    if (!hasTurns(file) || challenge?.seed !== 'by name') return undefined;
    if (hasOwnSeed(file.value.handIn, challenge.title)) return undefined;
    if (!cache.has(challenge))
      cache.set(
        challenge,
        new Map(owners().map(([name, owner]) => [seedOfName(name, challenge.title), owner])),
      );
    return cache.get(challenge)?.get(file.value.handIn.seed);
  };
}
