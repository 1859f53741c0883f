/** Narrows the list of scenarios to those that have all the typed words, or words that begin with them. */
import MiniSearch from 'minisearch';
import type { CatalogueEntry } from '../../../session/run/sources.ts';
import { splitWords } from '../../format/words.ts';

export function createScenarioFilter(
  catalogue: readonly CatalogueEntry[],
): (typed: string) => readonly CatalogueEntry[] {
  const index = new MiniSearch({
    fields: ['title', 'text'],
    tokenize: splitWords,
    // A plural also finds its singular.
    processTerm: (word) => word.replace(/(?<=...)s$/, ''),
    searchOptions: { combineWith: 'AND', prefix: true, boost: { title: 100 } },
  });
  index.addAll(
    catalogue.map(({ id, title, protocol, protocolTitle, replicas, story }, position) => ({
      id: position,
      title,
      text: [id, protocol, protocolTitle, `n = ${replicas}`, ...story].join(' '),
    })),
  );
  return (typed) => index.search(typed).flatMap(({ id }) => catalogue[id] ?? []);
}
