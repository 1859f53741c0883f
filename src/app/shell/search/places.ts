/** Everything that the search finds: the screens, the terms, the text of lessons, and scenarios. */

import { figureEntries } from '../../../features/course/figures/ui/entries.tsx';
import { coreLessons, lessonEntries } from '../../../features/course/pages/ui/course.ts';
import { challengeEntries } from '../../../features/course/pages/ui/entries.ts';
import { learningPathEntries } from '../../../features/course/pages/ui/learning-paths.ts';
import { listSteps } from '../../../features/course/pages/ui/lesson-text.ts';
import { offeredSteps } from '../../../features/course/path/model/step-path.ts';
import { practiceEntries } from '../../../features/practice/ui/entries.tsx';
import { proofEntries } from '../../../features/proofs/ui/entries.tsx';
import { situationEntries } from '../../../features/situations/ui/entries.tsx';
import { teachEntries } from '../../../features/teaching/pages/ui/teach-entries.ts';
import { workshopEntry } from '../../../features/workshop/ui/entry.tsx';
import type { ProtocolText } from '../../../session/algorithm/service.ts';
import { SENSES, termHash } from '../../format/glossary.ts';
import { protocolEntries } from '../../parts/protocol-entries.tsx';
import { labEntries } from '../../routes/lab-entries.ts';
import { scenarioHash } from '../../routes/scenario-hash.ts';
import { type IndexedRun, toRunPlace } from '../../word-index/run-places.ts';
import type { Searchable } from '../../word-index/searchable.ts';
import { listProtocolSections } from './protocol-places.ts';
import { labSubjects, protocolSubjects } from './subjects.ts';

const CORE = new Set(coreLessons().map(({ outline }) => outline.id));

const SITUATION_WORDS = ['what if', 'exercise', 'homework', 'solver', 'safe or doomed'];
const PROOF_WORDS = ['Why is it safe?', 'formal verification', 'inductive invariant', 'lemma', 'Z3'];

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
  { place: 'tab=notes', title: 'Notes and lecture', says: 'Write notes on a run, and present them.' },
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

export function listScreens(): readonly Searchable[] {
  return [
    ...as(
      'lesson',
      lessonEntries().map((lesson) => ({
        ...lesson,
        isCore: CORE.has(lesson.outline.id),
        terms: offeredSteps(lesson.outline.steps).flatMap(({ terms }) => terms),
        about: `${lesson.outline.summary} ${lesson.outline.paper}`,
      })),
    ),
    ...as('course', learningPathEntries()),
    ...as('figure', figureEntries),
    ...as('practice', practiceEntries()),
    ...as('workshop', [
      { ...workshopEntry, also: ['implement', 'programming', 'your own protocol', 'editor', 'stages'] },
    ]),
    ...as('challenge', challengeEntries()),
    ...as(
      'lab',
      labEntries.map((lab) => ({ ...lab, also: [lab.name, ...(lab.also ?? [])] })),
    ),
    ...as('protocol', protocolEntries),
    ...as(
      'tool',
      situationEntries.map((entry) => ({ ...entry, also: SITUATION_WORDS })),
    ),
    ...as(
      'tool',
      proofEntries.map((entry) => ({ ...entry, also: PROOF_WORDS })),
    ),
    ...as('tool', teachEntries),
  ];
}

export function listAllPlaces(
  catalogue: readonly IndexedRun[],
  texts: readonly ProtocolText[] = [],
): readonly Searchable[] {
  const terms = as(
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
    ...as('lab', labSubjects),
    ...terms,
    ...as('related', protocolSubjects),
    ...viewEntries(catalogue),
    ...stepEntries(),
    ...listProtocolSections(texts),
    ...catalogue.map(toRunPlace),
  ];
}

/** A step that introduces a term is also found by the words of its definition. */
function stepEntries(): readonly Searchable[] {
  const define = (term: string): string => SENSES.get(term)?.[0]?.says ?? '';
  return listSteps().map(({ lesson, question, ...step }) => ({
    ...step,
    kind: 'step',
    isCore: CORE.has(lesson),
    about: [question, ...step.terms.map(define)].join(' '),
  }));
}

function as(kind: Searchable['kind'], entries: readonly Omit<Searchable, 'kind'>[]): readonly Searchable[] {
  return entries.map((entry) => ({ ...entry, kind }));
}
