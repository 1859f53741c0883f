/**
 * Sorts the catalogue for its list: the featured scenarios, then a section for each protocol and each lab.
 */

import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { CatalogueEntry } from '../../../session/run/sources.ts';
import { sentenceCase } from '../../format/names.ts';

export interface ScenarioGroup {
  readonly title: string;
  readonly entries: readonly CatalogueEntry[];
}

export interface ScenarioSection {
  readonly title: string;
  readonly groups: readonly ScenarioGroup[];
}

const KINDS: Readonly<Record<NonNullable<CatalogueEntry['kind']>, string>> = {
  normal: 'No faults',
  faults: 'Crashes, cuts and damage',
  lies: 'Liars',
  members: 'Members and weights',
  bugs: 'Planted bugs',
};

export function groupCatalogue(catalogue: readonly CatalogueEntry[]): readonly ScenarioSection[] {
  const featured = { title: 'Featured', groups: byOwner(catalogue.filter((entry) => entry.featured)) };
  return [featured, ...byOwner(catalogue).map(({ title, entries }) => ({ title, groups: byKind(entries) }))];
}

/** A group for each protocol or lab, in the order of their first entries. */
export function byOwner(entries: readonly CatalogueEntry[]): readonly ScenarioGroup[] {
  return [...groupBy(entries, ownerOf)].map(([title, owned]) => ({
    title,
    entries: withDefaultFirst(owned),
  }));
}

function ownerOf({ lab, protocol, protocolTitle = protocol }: CatalogueEntry): string {
  return lab === undefined ? protocolTitle : `${sentenceCase(lab)}, on ${protocolTitle}`;
}

/** Puts the scenario on which a protocol opens before its others, which keep their order. */
export function withDefaultFirst(entries: readonly CatalogueEntry[]): readonly CatalogueEntry[] {
  return entries.toSorted((a, b) => Number(b.isDefault ?? false) - Number(a.isDefault ?? false));
}

export function byKind(all: readonly CatalogueEntry[]): readonly ScenarioGroup[] {
  return Object.entries(KINDS)
    .map(([id, title]) => ({ title, entries: all.filter(({ kind = 'normal' }) => kind === id) }))
    .filter(({ entries }) => entries.length > 0);
}

/** "Raft: one liar" is "One liar" where the protocol's name stands beside it. */
export function shortTitle(title: string, protocol = ''): string {
  return title.startsWith(`${protocol}: `) ? sentenceCase(title.slice(protocol.length + 2)) : title;
}
