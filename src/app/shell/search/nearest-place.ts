/** Finds the place that a mistyped address probably means. */

import { closestName } from '../../../core/scenario/closest-name.ts';
import type { CatalogueEntry } from '../../../session/run/sources.ts';
import { isSameName } from '../../format/words.ts';
import { manualHash } from '../../manual/address.ts';
import { parseLabId } from '../../routes/features.ts';
import { labEntries } from '../../routes/lab-entries.ts';
import { NAV_PAGES } from '../../routes/screens.ts';
import { type Place, searchLinks } from './feature-places.ts';
import { listAllPlaces } from './places.ts';

const MAX_LETTERS = 120;
const MAX_PARTS = 4;
const LETTERS_PER_TYPO = 3;

/** The screens that the search does not list. */
const OVERVIEWS: readonly Place[] = [
  ...Object.entries(NAV_PAGES).map(([id, title]) => ({ hash: `#/${id}`, title })),
  ...labEntries.map((lab) => ({ ...lab, from: `#/${parseLabId(lab.hash)}` })),
  ...searchLinks.flatMap(({ overviews = [] }) => overviews),
  { hash: '#/manual', title: 'Manual' },
  { hash: '#/terms', title: 'Glossary' },
];

/** Tries the whole path, and then ever shorter beginnings of it. Null if nothing is similar. */
export function findNearestPlace(
  hash: string,
  catalogue: readonly CatalogueEntry[],
  manualTitles: Readonly<Record<string, string>> = {},
): Place | null {
  const manual = Object.entries(manualTitles).map(([id, title]) => ({ hash: manualHash({ id }), title }));
  // A view of the sandbox has the path of a scenario, and must not be offered in its place.
  const searched = listAllPlaces(catalogue).filter(
    ({ hash, kind }) => !hash.includes('&') && kind !== 'step' && kind !== 'section',
  );
  const places = [...OVERVIEWS, ...searched, ...manual];
  const parts = splitPath(hash.slice(0, MAX_LETTERS)).slice(0, MAX_PARTS);
  for (let length = parts.length; length > 0; length -= 1) {
    const found = matchPath(parts.slice(0, length), places);
    if (found !== undefined) return found;
  }
  return null;
}

function matchPath(parts: readonly string[], places: readonly Place[]): Place | undefined {
  const name = parts.at(-1) ?? '';
  const typos = Math.floor(name.length / LETTERS_PER_TYPO);
  const placeParts = places.map(({ from, hash }) => splitPath(from ?? hash));
  const paths = placeParts.map((path) => path.join('/'));
  const names = placeParts.map((path) => path.at(-1) ?? '');
  const findClosest = (text: string, among: readonly string[], maxEdits: number): Place | undefined => {
    const closest = closestName(text, among, maxEdits);
    return closest === null ? undefined : places[among.indexOf(closest)];
  };
  // A short name, such as the number of a step, would fit too many other places.
  if (typos === 0) return findClosest(parts.join('/'), paths, 0);
  if (parts.length > 1) return findClosest(parts.join('/'), paths, typos) ?? findClosest(name, names, 0);
  return (
    findClosest(name, paths, 0) ??
    findByName(name, places) ??
    findClosest(name, paths, typos) ??
    findClosest(name, names, typos)
  );
}

/** The search knows other names, so that `#/ibft` finds the nearest protocol. */
function findByName(name: string, places: readonly Place[]): Place | undefined {
  const isSame = (other: string): boolean => isSameName(other, name);
  return places.find(({ title }) => isSame(title)) ?? places.find(({ also }) => also?.some(isSame));
}

function splitPath(hash: string): readonly string[] {
  const [path = ''] = hash.toLowerCase().split('?');
  return path.split(/[#/]/).filter((part) => part !== '');
}
