/**
 * Every bound of a replica has a test in the simulator, and a comment. The source shows the bounds: its named
 * numbers, and its refusals of what is too many or too far. `test/simulation/bounds.slow.test.ts` runs the
 * tests. A bound of a verdict has a comment too, and a test whose title begins with "past" and its name.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { limits } from '../../src/core/scenario/limits.ts';
import { maxClients, maxWaiting } from '../../src/protocols/kit/clients/requests.ts';
import { filesBelow } from '../architecture/source.ts';
import { boundTests } from '../support/bounds/registry.ts';

/**
 * Pictures, questions, lies, verdicts and the time allowed for progress change nothing in an honest replica.
 */
const outsideReplica =
  /\/(test|scenarios|situation|practice|view|lies|verdicts)[/.]|\/(board|tree-view|index|bound)\.ts$/;

/** Named numbers with which no replica drops anything, or cuts anything short. */
const notBounds: Readonly<Record<string, readonly string[]>> = {
  'what is shown': ['roundsShown', 'slotsShown', 'maxDummies', 'entriesShown', 'blocksShown'],
  'what is told': ['usualStep', 'stalledSpan', 'explanations', 'outcomeCharacters'],
  times: [
    'idleTicks',
    'idleTimeouts',
    'ticksBeforeResend',
    'maxDoublings',
    'patienceEpochs',
    'patienceBlocks',
    'handOver',
    'patience',
    'gapBlocks',
    'firstCountedEpoch',
    'minTimer',
    'maxTimer',
  ],
  'the size of a run': ['maxMessages', 'slotsPerEpoch', 'fullStake', 'replicas'],
  'the layout of a list': ['small', 'large', 'inSmall', 'viewsWithoutIndex', 'viewsPerBlock'],
  'the size of a cache': ['recentBroadcasts'],
  'a guard against an endless loop': ['maxRounds'],
  'a mistake in a user’s file': ['types', 'fields', 'broadcasts', 'inbox', 'stateSize', 'stateDepth'],
};

function findNumbers(text: string): readonly string[] {
  const table = /^(?:export )?const limits = \{$(.*?)^\}/ms.exec(text)?.[1] ?? '';
  const names = [
    ...(text.match(/(?<=^(?:export )?const )\w+(?=(?:: number)? = \d)/gm) ?? []),
    ...(table.match(/\w+(?=: \d)/g) ?? []),
  ];
  return names.filter((name) => !Object.values(notBounds).flat().includes(name));
}

function findRefusals(text: string): readonly string[] {
  return text.match(/(?<=')(?:too-many-|too-far|future|above|third)[\w-]*(?=':)/g) ?? [];
}

function found(folder: string, find: (text: string) => readonly string[]): readonly string[] {
  const files = filesBelow(`src/protocols/${folder}`, ['.ts']).filter((path) => !outsideReplica.test(path));
  return files.flatMap((path) => find(readFileSync(fromRoot(path), 'utf8')));
}

function hasComment(text: string, name: string): boolean {
  return new RegExp(`\\*/\\n *(export )?(const )?${name}\\b`).test(text);
}

function findUnexplained(text: string): readonly string[] {
  return findNumbers(text).filter((name) => !hasComment(text, name));
}

it.each([...Object.keys(boundTests), 'kit'])('each bound of %s has a test and a comment', (folder) => {
  const [tests, prefix] =
    folder === 'kit' ? [Object.values(boundTests).flat(), 'kit/'] : [boundTests[folder] ?? [], ''];
  const covered = tests.flatMap(({ covers }) => covers);
  const numbers = found(folder, findNumbers);
  expect(tests).not.toEqual([]);
  expect(
    [...numbers, ...found(folder, findRefusals)].filter((name) => !covered.includes(prefix + name)),
  ).toEqual([]);
  expect(found(folder, findUnexplained)).toEqual([]);
});

/** Named numbers with which no verdict forgets or overlooks anything. */
const notBoundsOfVerdicts: Readonly<Record<string, readonly string[]>> = {
  'what is told': ['maxNamed'],
  'the size of a run': ['maxValues'],
  'the time allowed for progress': [
    'stalledViews',
    'coinPatience',
    'delaysPerView',
    'minGrowth',
    'repliesInARow',
  ],
  'the layout of a list': ['pageSlots'],
  'what is computed again': ['recentStates', 'stateInterval'],
};

it('each bound of a verdict has a test and a comment', () => {
  const files = ['src/core', 'src/protocols', 'test/core/sim'].flatMap((folder) =>
    filesBelow(folder, ['.ts']),
  );
  const readAll = (pattern: RegExp): string =>
    files
      .filter((path) => pattern.test(path))
      .map((path) => readFileSync(fromRoot(path), 'utf8'))
      .join('\n');
  const source = readAll(/^src\/(?!.*\/test\/).*\/(verdicts|sim\/(world|properties|problems))[/.]/);
  const tests = readAll(/\.test\.ts$/);
  const names = [...findNumbers(source), ...(source.match(/(?<=[^/]\blimits\.)\w+/g) ?? [])];
  const bounds = names.filter((name) => !Object.values(notBoundsOfVerdicts).flat().includes(name));
  expect(bounds).toContain('slotsWithMessages');
  expect(bounds.filter((name) => !tests.includes(`it('past ${name}`))).toEqual([]);
  const declarations = source + readAll(/^src\/core\/sim\/limits\.ts$/);
  expect(bounds.filter((name) => !hasComment(declarations, name))).toEqual([]);
});

it('finds a new bound in each of its forms', () => {
  const text =
    "const maxNew = 5;\nexport const limits = {\n  each: 1_000,\n};\nrefusals: { 'too-many-new': '' }";
  expect([...findNumbers(text), ...findRefusals(text)]).toEqual(['maxNew', 'each', 'too-many-new']);
});

it('finds a bound without a comment', () => {
  expect(findUnexplained('/** Why. */\nexport const maxOne = 5;\nconst maxTwo = 6;')).toEqual(['maxTwo']);
});

it('a run has fewer clients than a replica has room for', () => {
  expect(limits.clients).toBeLessThan(Math.min(maxWaiting, maxClients));
});
