/** The base finds a feature's parts by the names of their files, so lists and files must agree. */
import { existsSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { packs } from '../../src/assembly/protocols.ts';
import { features } from '../../src/registry/features.ts';

const pathOf = (id: string, part: string) => fromRoot(`src/features/${id}/${part}`);
const serving = features.filter(({ id }) => existsSync(pathOf(id, 'protocols')));

test.each(features)('$id declares commands if it has any', ({ id, commands }) => {
  expect(commands !== undefined).toBe(existsSync(pathOf(id, 'cli/commands.ts')));
});

test.each(serving)('$id serves the protocols for which it has a folder, in their order', async ({ id }) => {
  const { served } = await import(pathOf(id, 'protocols/served.ts'));
  const folders = readdirSync(pathOf(id, 'protocols')).filter((name) => name !== 'served.ts');
  expect(served.toSorted()).toEqual(folders);
  expect(served).toEqual(
    packs.map(({ definition }) => definition.id).filter((name) => served.includes(name)),
  );
});
