/** What the search finds of the course. */

import { SENSES } from '../../../../app/format/glossary.ts';
import type { SearchLinks } from '../../../../app/shell/search/feature-places.ts';
import type { Searchable } from '../../../../app/word-index/searchable.ts';
import { asKind } from '../../../../app/word-index/searchable.ts';
import { figureEntries } from '../../figures/ui/entries.tsx';
import { coreLessons, lessonEntries } from '../../pages/ui/course.ts';
import { challengeEntries } from '../../pages/ui/entries.ts';
import { learningPathEntries } from '../../pages/ui/learning-paths.ts';
import { listSteps } from '../../pages/ui/lesson-text.ts';
import { offeredSteps } from '../../path/model/step-path.ts';
import { lessonDetails } from '../../path/ui/details.ts';

const CORE = new Set(coreLessons().map(({ outline }) => outline.id));

export const links: SearchLinks = {
  order: 1,
  listScreens,
  listParts: stepEntries,
  overviews: [
    { from: '#/lesson', hash: '#/learn', title: 'All lessons' },
    { from: '#/figure', hash: '#/learn', title: 'Learn' },
  ],
};

function listScreens(): readonly Searchable[] {
  return [
    ...asKind(
      'lesson',
      lessonEntries().map((lesson) => ({
        ...lesson,
        isCore: CORE.has(lesson.outline.id),
        terms: offeredSteps(lesson.outline.steps).flatMap(({ terms }) => terms),
        about: Object.values(lessonDetails[lesson.outline.id] ?? {}).join(' '),
      })),
    ),
    ...asKind('course', learningPathEntries()),
    ...asKind('figure', figureEntries),
    ...asKind('challenge', challengeEntries()),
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
