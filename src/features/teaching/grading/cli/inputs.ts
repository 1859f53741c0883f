/** What `grade` reads first: the assignment, and the hand-ins in files and folders. */

import { join, resolve } from 'node:path';
import type { Arguments } from '../../../../cli/arguments.ts';
import type { Cli } from '../../../../cli/cli.ts';
import { identifyFile } from '../../../../cli/files.ts';
import { normaliseId, offerIds } from '../../../../core/scenario/ids.ts';
import { accept, type Checked, refuse, show } from '../../../../core/scenario/problem.ts';
import type { Challenge } from '../../../course/challenges/model/challenge.ts';
import { beginGame } from '../../../course/challenges/service/begin.ts';
import { readCourseText } from '../../../course/cli/course-text.ts';
import { toProblem } from '../../../course/script/model/mistake.ts';
import { listAssignedRounds } from '../../../practice/model/assigned-list.ts';
import { listPractice } from '../../../practice/service/protocols.ts';
import { readPersonalLink } from '../../keys/model/links.ts';
import { type Assignment, assignPersonal, joinAssignments, readAssignment } from '../model/assignment.ts';
import { limits, type SizeLimit, sizeLimitOf } from '../model/limits.ts';
import { foundAt, type HandInGenerator, parseItems } from '../model/sources/files.ts';
import { handInsOfStudent, hasLink } from '../model/sources/links.ts';
import { clutterReason } from '../model/sources/sender.ts';
import { ignoredAt } from '../model/sources/submission.ts';

export async function loadAssignment(
  cli: Cli,
  given: Arguments,
  builtIn: readonly Challenge[],
): Promise<Checked<Assignment>> {
  if (given.has('--challenge') && given.has('--course'))
    return refuse('expected one assignment, found --challenge and --course');
  const rounds = listAssignedRounds(await listPractice());
  let assignment: Assignment = { challenges: [...builtIn, ...rounds], isSet: false };
  for (const argument of ['--challenge', '--course'].flatMap(given.values)) {
    // A file of this name comes before an id in another spelling.
    const typedId = isMissingPath(cli, argument) ? normaliseId(argument) : argument;
    const link = readPersonalLink(rounds.some(({ id }) => id === typedId) ? typedId : argument, rounds);
    if (link !== null) {
      if (!link.ok) return refuse(`${link.problem}, at --challenge`);
      assignment = joinAssignments(assignment, assignPersonal(link.value.personal));
      continue;
    }
    const file = readCourseText(cli, argument, ['challenge']);
    if (!file.ok && /^practice-[\w-]*$/.test(typedId))
      return refuse(
        `expected a practice round (${offerIds(
          rounds.map(({ id }) => id),
          typedId,
        )}), found ${show(argument)}, at --challenge`,
      );
    if (!file.ok) return file;
    try {
      const added = readAssignment(file.value.name, file.value.text, builtIn);
      for (const challenge of added.challenges) await beginGame(challenge);
      assignment = joinAssignments(assignment, added);
    } catch (error) {
      return refuse(`${toProblem(error).problem} of ${file.value.source}`);
    }
  }
  return accept(assignment);
}

/** The flags whose files are the teacher's own. */
const OWN_FILES = ['--challenge', '--course', '--stage', '--class', '--gradebook', '--decisions'];

/** True if `grade` reads this file, under whatever name. */
export function isInput(given: Arguments, path: string): boolean {
  const identify = (file: string): string => identifyFile(file) ?? resolve(file);
  const inputs = [...OWN_FILES.flatMap(given.values), ...given.positionals];
  return inputs.some((input) => identify(input) === identify(path));
}

export function isMissingPath(cli: Cli, path: string): boolean {
  return !hasLink(path) && cli.readBytes(path, 0).cause === 'missing' && !cli.listFolder(path);
}

/** One file at a time, so that only one is in memory. */
export function* readItems(cli: Cli, given: Arguments): HandInGenerator {
  const own = new Set([...OWN_FILES, '--out'].flatMap(given.values).map((path) => resolve(path)));
  const seen = new Set<string>();
  function* walk(path: string, depth: number): HandInGenerator {
    const whole = resolve(path);
    if (seen.has(whole)) return;
    seen.add(whole);
    const names = cli.listFolder(path);
    if (own.has(whole)) yield ignoredAt(path, 'a file of your own');
    else if (names === null) yield* parseItems(path, readUpTo(cli, path, sizeLimitOf(path), 'a submission'));
    else if (depth > limits.folderDepth)
      yield foundAt(path, refuse(`expected folders at most ${limits.folderDepth} deep, found more`));
    else yield* inFolder(path, names, depth);
  }
  function* inFolder(path: string, names: readonly string[], depth: number): HandInGenerator {
    if (names.length === 0) yield foundAt(path, refuse('expected submissions, found an empty folder'));
    for (const name of names) {
      const reason = clutterReason(name);
      if (reason === null) yield* walk(join(path, name), depth + 1);
      else yield ignoredAt(join(path, name), reason);
    }
    for (const name of cli.listFolder(path, 'links') ?? [])
      yield ignoredAt(join(path, name), 'a symbolic link, which is not followed');
  }
  for (const [at, path] of given.positionals.entries()) {
    if (!hasLink(path)) yield* walk(path, 0);
    else
      yield* handInsOfStudent(path).map((file) => ({
        source: `link ${at + 1}`,
        sender: { texts: [] },
        file,
      }));
  }
}

/** @param kind what the file should be */
export function readUpTo(cli: Cli, path: string, limit: SizeLimit, kind: string): Checked<Uint8Array> {
  const bytes = cli.readBytes(path, limit.bytes);
  if (bytes.ok) return bytes;
  return refuse(bytes.cause === 'too large' ? limit.problem : `expected ${kind}, ${bytes.problem}`);
}

/** Adds the file to a problem, which may name a place in it. */
export function inFile(problem: string, file: string): string {
  return `${problem}${/\b(at|in) (\/|line |the )/.test(problem) ? ' of' : ', in'} ${file}`;
}
