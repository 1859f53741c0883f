/** Doubtful names get the same warnings on the page and in a report, and the scenario still runs. */
import { expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { listNameWarnings } from '../../src/assembly/name-warnings.ts';
import { loadedSources } from '../../src/assembly/on-demand/catalogue.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { validateScenario } from '../../src/core/scenario/validate.ts';
import { SITUATION_RUN } from '../../src/features/situations/index.ts';
import { sandbox } from '../support/app/sandbox.ts';

const BASE = { version: 1, id: 'mine', protocol: { id: 'pbft', replicas: 4 }, until: { ms: 1 } };

/** What the warnings about a file quote. */
async function listQuoted(keys: object): Promise<readonly string[]> {
  const value = { ...BASE, ...keys };
  const { engine } = await sandbox('first-light');
  const { nameWarnings = [] } = await engine.open({ kind: 'json', value }, 'inline');
  const { warnings = [] } = await runScenario(validateScenario(value, known).value, []);
  expect(warnings.map(({ text }) => text)).toEqual(expect.arrayContaining(nameWarnings));
  return nameWarnings.join().match(/(?<=“).*?(?=”)/g) ?? [];
}

it.each([
  [{ replicas: { 1: 'S1', 2: 'S2', 3: 'S3', 4: 'S4' } }, ['S4']],
  [{ replicas: { 0: 'Anna', 1: 'Anna', 2: 'R3' } }, ['Anna', 'R3']],
  [{ accounts: { 1: 'Zoë', 2: 'Zoe\u0308 ' } }, ['Zoë']],
  [{ accounts: { 1: 'Tom' }, replicas: { 0: 'Tom' } }, ['Tom']],
  [{ replicas: { 0: 'R1', 1: 'R2', 2: 'R3', 3: 'R4' } }, []],
])('among %j, warns of %j', async (names, quoted) => {
  expect(await listQuoted({ names })).toEqual(quoted);
  const { engine } = await sandbox('first-light');
  expect((await engine.restart({ names })).nameWarnings).toHaveLength(quoted.length);
});

const FROM_ONE = { replicas: { 0: 'R1', 1: 'R2', 2: 'R3', 3: 'R4' } };

it.each([
  [{ title: 'R1 crashes' }, ['R1', 'R2']],
  [{ story: ['R2 waits.'] }, ['R2', 'R3']],
  [{ captions: [{ on: 'start', say: 'R4 is the last, and R3 is not.' }] }, ['R3', 'R4']],
  [{ conclusion: 'R1 is down.' }, ['R1', 'R2']],
  [{ title: 'R1 replaces R0' }, []],
  [{ title: 'R1 crashes', names: { replicas: { 1: 'Paris' } } }, []],
  [{ title: 'R1 crashes', id: SITUATION_RUN }, []],
])('in the text of %j, warns of %j', async (keys, quoted) => {
  expect(await listQuoted({ names: FROM_ONE, ...keys })).toEqual(quoted);
});

it('does not warn of a text of the catalogue', async () => {
  const isAmbiguous = (text: string) => /R[1-3]/.test(text) && !text.includes('R0');
  const { id, story } = loadedSources().find((source) => source.story?.some(isAmbiguous));
  expect(await listQuoted({ names: FROM_ONE, id, story: story.filter(isAmbiguous) })).toEqual([]);
});

it('finds no mistake in the names of the catalogue', () => {
  const named = loadedSources().filter(({ names }) => names);
  expect(named).not.toEqual([]);
  expect(named.flatMap((source) => listNameWarnings(validateScenario(source, known).value))).toEqual([]);
});
