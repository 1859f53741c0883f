/** Hand-ins, and a call of `grade` on files in memory. */
import papa from 'papaparse/papaparse.min.js';
import { ROOT } from '../../scripts/run.mjs';
import { known } from '../../src/assembly/known.ts';
import { dispatch } from '../../src/cli/dispatch.ts';
import { createNodeCli } from '../../src/cli/main-thread.ts';
import { accept, refuse } from '../../src/core/scenario/problem.ts';
import { handInHash } from '../../src/features/course/challenges/model/hand-in-link.ts';
import { seedOfName } from '../../src/features/course/challenges/model/seed.ts';
import { QUIET } from './custom-challenge.ts';
import { bytesOf, type Files } from './files.ts';

export const TITLE = 'No quorum left';
const SOLUTION = ['R1: Crash', 'R2: Crash', 'Wait'];

/** For {@link QUIET}, with the seed of this name. */
export function handIn(name: string, isSolved = true, changes: object = {}) {
  const game = { seed: seedOfName(name, TITLE), turns: isSolved ? SOLUTION : ['Wait'], hints: 0 };
  const verdict = isSolved ? 'solved' : 'not solved';
  return { version: 2, handIn: { name, challenge: 'own-1', title: TITLE, ...game, verdict, ...changes } };
}

export function linkOf(file: object): string {
  return `https://example.org/quorumscope/${handInHash(file)}`;
}

/** Calls `grade` with the challenge {@link QUIET}. */
export const grade = (files: Files, ...args: string[]) =>
  gradeFiles({ 'quiet.txt': QUIET, ...files }, '--challenge', 'quiet.txt', ...args);

/** `rows` are those of `--csv`. */
export const gradeFiles = (files: Files, ...args: string[]) => gradeWithClock(0, files, ...args);

export async function gradeWithClock(tickMs: number, files: Files, ...args: string[]) {
  let time = 0;
  const store = new Map(Object.entries(files).map(([path, file]) => [path, bytesOf(file)]));
  const said = { out: '', err: '' };
  const readBytes = (path: string, max: number) => {
    const bytes = store.get(path);
    if (bytes === undefined) return { ...refuse('found no such file or folder'), cause: 'missing' };
    return bytes.length > max
      ? { ...refuse(`found more than ${max} bytes`), cause: 'too large' }
      : accept(bytes);
  };
  const cli = {
    ...createNodeCli(known, null, null),
    root: ROOT,
    // Each look at the clock takes this long, so that the progress does not depend on the machine.
    now: () => (time += tickMs),
    out: (text: string) => (said.out += text),
    err: (text: string) => (said.err += text),
    readBytes,
    readText: (path: string) =>
      store.has(path) ? accept(new TextDecoder().decode(store.get(path))) : readBytes(path, 0),
    listFolder: () => null,
    writeText: (path: string, bytes: Uint8Array) => accept(store.set(path, bytes) && null),
  };
  const code = await dispatch(cli, ['grade', ...args]);
  const rows = args.includes('--csv') ? papa.parse(said.out.trim(), { header: true }).data : [];
  return { code, ...said, rows, store };
}
