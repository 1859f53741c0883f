/** Challenges and exercises as cards and as results of the search, with what this browser has done. */

import type { NavEntry } from '../../../../app/routes/entry.ts';
import { solvedChallenges } from '../../challenges/ui/challenge-progress.ts';
import { type ListedChallenge, listedChallenges } from '../../challenges/ui/contents.ts';
import { FIGURE_ENTRIES } from '../../figures/ui/entries.tsx';
import { chapterNumber } from '../../migrations/model/chapters.ts';
import { routes } from '../../path/ui/routes.ts';
import type { LessonEntry } from './course.ts';
import { exercises } from './exercises.ts';

/** The figure that shows a term of the glossary. */
const FIGURE_OF_TERM = new Map([
  ['quorum intersection', FIGURE_ENTRIES.quorums],
  ['GST', FIGURE_ENTRIES.time],
  ['partial synchrony', FIGURE_ENTRIES.possible],
  ['FLP', FIGURE_ENTRIES.possible],
]);

export function challengeEntries(): readonly NavEntry[] {
  return listedChallenges.map(challengeEntry);
}

export function challengeEntry({ id, title, says, protocol }: ListedChallenge): NavEntry {
  return {
    hash: routes.challenge.hash({ id }),
    title,
    says,
    protocol,
    done: solvedChallenges().includes(id),
  };
}

export function challengesAfter(lessons: readonly LessonEntry[]): readonly NavEntry[] {
  return listedChallenges
    .filter(({ lesson }) => lessons.some(({ outline }) => outline.id === lesson))
    .map(challengeEntry);
}

/** The figures of these lessons' terms, and the practice of their protocols. */
export function exercisesAfter(lessons: readonly LessonEntry[]): readonly NavEntry[] {
  const terms = lessons.flatMap(({ outline }) => outline.steps.flatMap((step) => step.terms));
  const last = lessons.at(-1);
  const chapter = last && chapterNumber(last.outline);
  // Every round of PBFT's practice asks about COMMIT, which its first lessons leave out.
  const practice =
    chapter === '1' ? [] : exercises.flatMap(({ cardsAfter }) => cardsAfter?.(lessons, chapter) ?? []);
  return [...new Set(terms.flatMap((term) => FIGURE_OF_TERM.get(term) ?? [])), ...practice];
}
