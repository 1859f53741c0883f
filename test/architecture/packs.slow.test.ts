/**
 * A lab can be deleted as one folder and one line, and so can a protocol that no lab or lesson names. So no
 * file outside of such a folder imports from it, or names the protocol or one of the folder's scenarios.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { fromRoot, ROOT } from '../../scripts/run.mjs';
import { packs } from '../../src/assembly/protocols.ts';
import { courseFiles } from '../../src/features/course/cli/course-text.ts';
import { features, labs } from '../../src/registry/features.ts';
import { allSources, literalText, type Source, sourceOf, targetOf, walk } from './source.ts';

interface Folder {
  readonly path: string;
  /** The texts that only work while the folder exists. */
  readonly names: readonly string[];
}

/** What these files say of a release stays true without the folder. */
const RECORDS = 'src/assembly/migrations/editions/';

const sources = allSources().filter(
  ({ path }) => !path.startsWith(RECORDS) && !path.endsWith('/registry.ts'),
);
const textsBy = new WeakMap<Source, ReadonlySet<string>>();
const idsOf = (scenarios: readonly { readonly id: string }[] = []) => scenarios.map(({ id }) => id);
const ofLabs = labs.map(({ id, scenarios }) => ({ path: `src/features/${id}`, names: idsOf(scenarios) }));
const ofProtocols = packs.map(({ definition: { id }, scenarios, plantedBugs }) => ({
  path: `src/protocols/${id}`,
  names: [id, ...idsOf(scenarios), ...idsOf(plantedBugs)],
}));

/** The strings of a file, and the first part of those that are addresses. */
function textsOf(source: Source): ReadonlySet<string> {
  const texts = textsBy.get(source) ?? new Set<string>();
  if (!textsBy.has(source)) {
    walk(source.program, (node) => {
      const text = literalText(node);
      if (text !== null) texts.add(/#\/([\w-]+)/.exec(text)?.[1] ?? text);
    });
  }
  textsBy.set(source, texts);
  return texts;
}

function needs({ path, names }: Folder, all: readonly Source[]): readonly string[] {
  const isInside = (file: string | null) => file?.startsWith(`${path}/`) === true;
  return all
    .filter((source) => !isInside(source.path))
    .flatMap((source) => {
      const imported = source.imports.map(({ specifier }) => targetOf(source, specifier)).filter(isInside);
      const named = names.filter((name) => textsOf(source).has(name));
      return [...imported, ...named].map((what) => `${source.path} needs ${what}`);
    });
}

const labsAndLessons = sources.filter(
  ({ path }) => path.startsWith('src/features/') && !path.includes('/test/'),
);
const files = [...courseFiles(ROOT, 'lesson'), ...courseFiles(ROOT, 'challenge')];
const played = new Set(files.flatMap(({ text }) => text.match(/(?<=^\s*scenario: )\S+/gm) ?? []));
const unnamed = ofProtocols.filter(
  (folder) => needs(folder, labsAndLessons).length === 0 && !folder.names.some((name) => played.has(name)),
);

test.each([...ofLabs, ...unnamed])('nothing outside of $path needs it', (folder) => {
  expect(needs(folder, sources)).toEqual([]);
});

test.each(ofLabs)('no lesson or challenge outside of $path plays its scenarios', ({ path, names }) => {
  const outside = files.filter(
    ({ id }) =>
      !['lesson', 'challenge'].some((kind) => existsSync(fromRoot(`${path}/course/${id}.${kind}.txt`))),
  );
  expect(outside.filter(({ text }) => names.some((name) => text.includes(`scenario: ${name}`)))).toEqual([]);
});

test('the core names no protocol, also none that lessons need', () => {
  const core = sources.filter(({ path }) => path.startsWith('src/core/'));
  const ids = packs.map(({ definition }) => definition.id);
  expect(needs({ path: 'src/protocols', names: ids }, core)).toEqual([]);
});

test.each([
  ['features', 'src/registry/registry.ts', features.map(({ id }) => ({ path: `src/features/${id}` }))],
  ['protocols', 'src/protocols/registry.ts', ofProtocols],
])('the registry of %s has one line for each folder', (kind, registry, registered) => {
  const entries = readdirSync(fromRoot(`src/${kind}`), { withFileTypes: true });
  const folders = entries
    .filter((entry) => entry.isDirectory() && entry.name !== 'kit')
    .map(({ name }) => name);
  const text = readFileSync(fromRoot(registry), 'utf8');
  expect([...text.matchAll(/^export .* from '.*\/([^/]+)\/\w+\.ts'/gm)].map(([, name]) => name)).toEqual(
    folders,
  );
  expect(registered.map(({ path }) => path).sort()).toEqual(folders.map((name) => `src/${kind}/${name}`));
});

describe('on planted files', () => {
  const folder = { path: 'src/features/x', names: ['x-first'] };

  test.each([
    "import type { X } from '../src/features/x/model/x.ts';",
    "run('x-first');",
    "page.goto('./#/x-first?at=3');",
  ])('%s is found', (text) => {
    expect(needs(folder, [sourceOf('test/y.ts', text)])).toHaveLength(1);
    expect(needs(folder, [sourceOf('src/features/x/y.ts', text)])).toEqual([]);
  });
});
