/** The page finds the labs by their folders, and must find those of the registry. */
import { expect, it } from 'vitest';
import { featureUis, labPages, parseLabId } from '../../../src/app/routes/features.ts';
import { labEntries } from '../../../src/app/routes/lab-entries.ts';
import { shownNames } from '../../../src/features/course/script/service/shown-names.ts';
import { labs, pathsOf } from '../../../src/registry/features.ts';

const paths = labs.flatMap(pathsOf);
const ids = labs.map(({ id }) => id).sort();

it('has a page at the id and the path of each lab, and no other', () => {
  expect(new Set(labPages.keys())).toEqual(new Set(paths));
});

it('has one card for each lab, and at most one for each further page', () => {
  const pages = labEntries.map(({ hash }) => parseLabId(hash));
  expect(pages).toEqual(expect.arrayContaining(ids));
  expect([...labPages.keys()].filter((page) => pages.includes(page))).toHaveLength(pages.length);
});

it('gives a lab the addresses that begin with its path', () => {
  for (const path of paths) {
    expect(['', '?seed=7', '/part'].map((rest) => parseLabId(`#/${path}${rest}`))).toEqual([
      path,
      path,
      path,
    ]);
    expect(parseLabId(`#/${path}-scenario`)).toBeNull();
  }
  expect(parseLabId('')).toBeNull();
});

it('has a figure on the page for each name that a lesson may show, and no name twice', () => {
  const drawn = [...featureUis.values()].flatMap(({ figures = {} }) => Object.keys(figures));
  const general = ['ring', 'board', 'both', 'votes', 'ring and votes', 'diagram', 'loop', 'majorities'];
  expect(shownNames.toSorted()).toEqual([...new Set([...general, ...drawn])].sort());
});
