/** Everything that the search finds: the screens, the terms, what the features add, and scenarios. */

import type { ProtocolText } from '../../../session/algorithm/service.ts';
import { SENSES, termHash } from '../../format/glossary.ts';
import { protocolEntries } from '../../parts/protocol-entries.tsx';
import { labEntries } from '../../routes/lab-entries.ts';
import { scenarioHash } from '../../routes/scenario-hash.ts';
import { type IndexedRun, toRunPlace } from '../../word-index/run-places.ts';
import { asKind, type Searchable } from '../../word-index/searchable.ts';
import { searchLinks } from './feature-places.ts';
import { listDifferences, listProtocolSections } from './protocol-places.ts';
import { labSubjects, protocolSubjects } from './subjects.ts';

interface ViewEntry extends Pick<Searchable, 'title' | 'says' | 'also'> {
  /** The words of an address that open the view. */
  readonly place: string;
}

const VIEW_ENTRIES: readonly ViewEntry[] = [
  {
    place: 'tab=machine',
    title: 'Inside a replica',
    says: 'Watch the XState machine of a replica, which runs in a Web Worker, and copy its definition.',
    also: ['XState', 'worker', 'Web Workers', 'statechart', 'thread'],
  },
  { place: 'tab=replica', title: 'Log and ledger', says: 'See the votes, log and balances of one replica.' },
  {
    place: 'tool=search',
    title: 'Search events',
    says: 'Find the events of a run by their text or message.',
  },
  {
    place: 'tool=mailbox',
    title: 'Order of arrival',
    says: 'Choose which message reaches a replica first.',
    also: ['mailbox'],
  },
  { place: 'tab=metrics', title: 'Metrics', says: 'Plot the latency and the messages of a run.' },
  { place: 'tool=branches', title: 'Branches', says: 'Compare the runs that your changes have made.' },
  {
    place: 'tab=table',
    title: 'Tables',
    says: 'Read the stage as tables, and set what a screen reader says.',
  },
];

/** Each opens a view of the sandbox's panel in the first scenario of the catalogue. */
function viewEntries([first]: readonly IndexedRun[]): readonly Searchable[] {
  if (first === undefined) return [];
  const hash = scenarioHash(first.protocol, first.id);
  return VIEW_ENTRIES.map(({ place, ...entry }) => ({ ...entry, kind: 'tool', hash: `${hash}&${place}` }));
}

/** The order in which an empty search lists the screens. */
const KINDS = ['lesson', 'course', 'figure', 'practice', 'workshop', 'challenge', 'lab', 'protocol', 'tool'];

export function listScreens(): readonly Searchable[] {
  return [
    ...searchLinks.flatMap((links) => links.listScreens()),
    ...asKind(
      'lab',
      labEntries.map((lab) => ({ ...lab, also: [lab.name, ...(lab.also ?? [])] })),
    ),
    ...asKind('protocol', protocolEntries),
  ].sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
}

export function listAllPlaces(
  catalogue: readonly IndexedRun[],
  texts: readonly ProtocolText[] = [],
): readonly Searchable[] {
  return [...listPagePlaces(), ...listEnginePlaces(catalogue, texts)];
}

/** The places that the page knows without its engine. */
export function listPagePlaces(): readonly Searchable[] {
  const terms = asKind(
    'term',
    [...SENSES].map(([title, senses]) => ({
      hash: termHash(title),
      title,
      says: senses[0]?.says ?? '',
      also: senses.flatMap(({ also }) => also),
      about: senses
        .slice(1)
        .map(({ says }) => says)
        .join(' '),
    })),
  );
  return [
    ...listScreens(),
    // A lab comes before a term of the same name.
    ...asKind('lab', labSubjects),
    ...terms,
    ...asKind('related', protocolSubjects),
    ...searchLinks.flatMap((links) => links.listParts?.() ?? []),
    ...listDifferences(),
  ];
}

export function listEnginePlaces(
  catalogue: readonly IndexedRun[],
  texts: readonly ProtocolText[],
): readonly Searchable[] {
  return [
    ...viewEntries(catalogue),
    ...listProtocolSections(texts),
    ...catalogue.filter(({ isUnlisted }) => !isUnlisted).map(toRunPlace),
  ];
}
