/** Ranks all places in one index. MiniSearch scores the words with BM25, and we add what names are worth. */
import MiniSearch from 'minisearch';
import { isSameName } from '../../format/words.ts';
import { type Searchable, WEIGHTS } from './searchable.ts';
import { toStems } from './stems.ts';

const FIELD_WEIGHTS = { title: 2, names: 1.5, summary: 1, text: 1 };
/** A place counts this much more if one of its names makes up the whole question. */
const NAME_BONUS = 2;
const MAX_CANDIDATES = 500;
const MAX_RESULTS = 30;
const MAX_PER_PARENT = 2;
const EXCERPT_WORDS = 26;

export type Search = (typed: string) => readonly Searchable[];

export function createSearch(places: readonly Searchable[]): Search {
  const index = new MiniSearch({
    fields: Object.keys(FIELD_WEIGHTS),
    tokenize: toStems,
    processTerm: (stem) => stem,
    searchOptions: { boost: FIELD_WEIGHTS, tokenize: (stems) => stems.split(' ') },
  });
  index.addAll(places.map(toDocument));
  const isUnknown = (stem: string): boolean => index.search(stem).length === 0;
  return (typed) => {
    const stems = [...new Set(toStems(typed))];
    // A word that no place has is probably unfinished or mistyped.
    const matches = index.search(stems.join(' '), { prefix: isUnknown, fuzzy: isUnknown });
    const scored = matches.slice(0, MAX_CANDIDATES).flatMap(({ id, score, queryTerms }) => {
      const place = places[id];
      if (place === undefined) return [];
      const weight =
        WEIGHTS[place.kind] * queryTerms.length * (1 + NAME_BONUS * namedShare(place, stems) ** 2);
      return { place, score: score * weight };
    });
    const ranked = scored.sort((a, b) => b.score - a.score).map(({ place }) => place);
    // Whoever types just the name of a screen or a term wants that one.
    const byTitle = places.filter(({ title, parent }) => parent === undefined && isSameName(title, typed));
    const byOtherName = [...ranked, ...places].filter(({ also }) =>
      also?.some((name) => isSameName(name, typed)),
    );
    return selectVaried([...byTitle, ...byOtherName, ...ranked]).map((place) =>
      withBestPassage(place, stems),
    );
  };
}

function toDocument(place: Searchable, id: number): Record<string, string | number> {
  const { title, also = [], terms = [], says, about, parent, protocol, passages = [] } = place;
  return {
    id,
    title,
    names: [parent, ...also, ...terms].join(' '),
    summary: [says, protocol].join(' '),
    text: [about, ...passages.map((passage) => passage.says)].join(' '),
  };
}

/** The largest share of the question that one whole name of the place makes up. */
function namedShare({ title, also = [], terms = [] }: Searchable, stems: readonly string[]): number {
  const names = [title, ...also, ...terms].map((name) => [...new Set(toStems(name))]);
  const present = names.filter((name) => name.every((stem) => stems.includes(stem)));
  return Math.max(0, ...present.map((name) => name.length / stems.length));
}

/** Lists each address once, and keeps one lesson or page from filling the list. */
function selectVaried(ranked: readonly Searchable[]): readonly Searchable[] {
  const selected: Searchable[] = [];
  for (const place of ranked) {
    const siblings = selected.filter(({ parent, title }) => (parent ?? title) === place.parent);
    const isListed = selected.some(({ hash }) => hash === place.hash);
    if (!isListed && siblings.length < MAX_PER_PARENT) selected.push(place);
    if (selected.length === MAX_RESULTS) break;
  }
  return selected;
}

function withBestPassage(place: Searchable, stems: readonly string[]): Searchable {
  const count = (text: string): number => new Set(toStems(text).filter((stem) => stems.includes(stem))).size;
  const [best] = (place.passages ?? []).toSorted((a, b) => count(b.says) - count(a.says));
  if (best === undefined) return place;
  const words = best.says.split(' ');
  const first = words.findIndex((word) => count(word) > 0);
  const start = first < EXCERPT_WORDS ? 0 : first - EXCERPT_WORDS / 2;
  const end = start + EXCERPT_WORDS;
  return {
    ...place,
    hash: count(best.says) > count(place.title) ? best.hash : place.hash,
    says: `${start > 0 ? '… ' : ''}${words.slice(start, end).join(' ')}${end < words.length ? ' …' : ''}`,
  };
}
