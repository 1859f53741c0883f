/**
 * The folders of the page and of the top level form no cycle of imports. dependency-cruiser's rule for
 * folders misses a cycle whose imports lead into different subfolders.
 */
import { posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { productSources, type Source, sourceOf, targetOf } from './source.ts';

const sources = productSources();

/** The subfolders of a folder that lie on a circle of imports. Its loose files count as one more, `.`. */
function onCircles(folder: string, all: readonly Source[]): readonly string[] {
  const partOf = (path: string | null) =>
    path?.startsWith(`${folder}/`) ? (/^([^/]+)\//.exec(path.slice(folder.length + 1))?.[1] ?? '.') : null;
  const arrows = new Map<string, Set<string>>();
  for (const source of all) {
    const from = partOf(source.path);
    if (from === null) continue;
    const targets = source.imports.map(({ specifier }) => partOf(targetOf(source, specifier)));
    arrows.set(from, new Set([...(arrows.get(from) ?? []), ...targets.filter((to) => to && to !== from)]));
  }
  return [...arrows.keys()].filter((start) => {
    const reached = new Set(arrows.get(start));
    for (const part of reached) for (const next of arrows.get(part) ?? []) reached.add(next);
    return reached.has(start);
  });
}

function foldersBelow(top: string): readonly string[] {
  const folders = sources.map(({ path }) => posix.dirname(path)).filter((path) => path.startsWith(`${top}/`));
  return [...new Set(folders.flatMap((path) => [path, posix.dirname(path)]))];
}

test('the folders of the page have no cycle, at any depth', () => {
  const circles = foldersBelow('src/app').flatMap((folder) =>
    onCircles(folder, sources).map((part) => `${folder}/${part}`),
  );
  expect(circles).toEqual([]);
});

test.each(['src/core', 'src/explore', 'src/features', 'src/features/course', 'src/features/teaching'])(
  'the folders of %s have no cycle',
  (folder) => {
    expect(onCircles(folder, sources)).toEqual([]);
  },
);

describe('on planted files', () => {
  const a = sourceOf('x/a/deep/one.ts', "import type { B } from '../../b/one.ts';");
  const b = sourceOf('x/b/one.ts', "import '../top.ts'; import './two.ts';");

  test('a cycle is found, also through types, import() and loose files', () => {
    expect(onCircles('x', [a, b, sourceOf('x/top.ts', "import('./a/two.ts');")])).toEqual(['a', 'b', '.']);
    expect(onCircles('x', [a, b, sourceOf('x/top.ts', '')])).toEqual([]);
  });
});
