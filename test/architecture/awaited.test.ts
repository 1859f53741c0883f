/** A property of fast-check that nobody awaits lets its test pass before it has been checked. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { filesBelow } from './source.ts';

const UNAWAITED = /(?<!await )fc\.(?:assert|check)\(/;

test('every property is awaited', () => {
  const paths = ['src', 'test']
    .flatMap((folder) => filesBelow(folder, ['.ts', '.tsx']))
    .filter((path) => /(^|\/)test\//.test(path));
  expect(paths.filter((path) => UNAWAITED.test(readFileSync(fromRoot(path), 'utf8')))).toEqual([]);
});

test.each([
  ['', true],
  ['await ', false],
])('with "%s" before the call, it complains: %s', (before, complains) => {
  expect(UNAWAITED.test(`${before}fc.${'assert'}(property);`)).toBe(complains);
});
