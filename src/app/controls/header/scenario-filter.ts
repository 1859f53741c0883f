/** Finds scenarios by the words of their id, title, protocol and story. */
import type { CatalogueEntry } from '../../../session/run/sources.ts';
import { find } from '../../format/find.ts';

export function entriesAbout(catalogue: readonly CatalogueEntry[], typed: string): readonly CatalogueEntry[] {
  return find(catalogue, typed, ({ id, protocol, protocolTitle = '', replicas, story }) =>
    [id, protocol, protocolTitle, `n = ${replicas}`, ...story].join(' '),
  );
}
