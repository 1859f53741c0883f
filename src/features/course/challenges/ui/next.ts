/** Where a solved challenge leads: to one that needs nothing new, or else to the lesson that comes next. */

import { arrangeLessons, BANKS, CORE_ENDING, summaryHash } from '../../path/model/curriculum.ts';
import { listedLessons } from '../../path/ui/contents.ts';
import { lessonProgress, openStep } from '../../path/ui/lesson-progress.ts';
import type { CourseLink } from '../../path/ui/linked.ts';
import { routes } from '../../path/ui/routes.ts';
import { hasRepaired, solvedChallenges } from './challenge-progress.ts';
import { type ListedChallenge, levels, listedChallenges } from './contents.ts';

/** Null after a teacher's challenge, and if nothing fits. */
export function linkAfter(id: string): CourseLink | null {
  const solved = listedChallenges.find((challenge) => challenge.id === id);
  if (solved === undefined) return null;
  const done = [id, ...solvedChallenges()];
  if (BANKS.includes(id)) return linkAfterBank(id);
  const units = arrangeLessons(listedLessons);
  const unit = units.find(({ lessons }) => lessons.some((lesson) => lesson.id === solved.lesson));
  const neighbours = unit?.lessons ?? [];
  const isSimilar = ({ protocol, level, lesson }: ListedChallenge): boolean =>
    protocol === solved.protocol &&
    levels.indexOf(level) <= levels.indexOf(solved.level) &&
    neighbours.some((neighbour) => neighbour.id === lesson);
  const open = listedChallenges.filter((challenge) => !done.includes(challenge.id));
  const next = open.find(isSimilar) ?? open.find(({ lesson }) => isLearnt(lesson));
  if (next !== undefined) return { label: 'Next challenge', hash: routes.challenge.hash({ id: next.id }) };
  const core = units.flatMap(({ kind, lessons }) => (kind === 'core' ? lessons : []));
  const lesson = [...neighbours, ...core].find((candidate) => !isLearnt(candidate.id));
  return lesson ? { label: 'Next lesson', hash: routes.lesson.hash({ lesson: lesson.id }) } : null;
}

function linkAfterBank(left: string): CourseLink {
  const next = BANKS.find((id) => id !== left && !hasRepaired(id));
  if (next === undefined) return { label: 'To the ending', hash: summaryHash(CORE_ENDING) };
  return { label: 'Next bank', hash: routes.challenge.hash({ id: next }) };
}

export function isLearnt(lessonId: string): boolean {
  const lesson = listedLessons.find(({ id }) => id === lessonId);
  return lesson !== undefined && openStep(lessonProgress()[lessonId], lesson.steps) === null;
}
