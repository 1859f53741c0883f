/**
 * What lists show of the built-in challenges. The build replaces this module by its data
 * (scripts/page/precomputed.mjs), so a list loads no challenge.
 */
import { builtInFiles } from '../../path/ui/built-in.ts';
import { listedLessons } from '../../path/ui/contents.ts';
import { type Challenge, inOrder, LEVELS } from '../model/challenge.ts';

export type ListedChallenge = Pick<
  Challenge,
  'id' | 'title' | 'says' | 'protocol' | 'lesson' | 'level' | 'par'
>;

export const levels = LEVELS;

/** From easy to hard, and within a level in the order of the course. */
export const listedChallenges: readonly ListedChallenge[] = inOrder(
  builtInFiles('challenge'),
  listedLessons,
).map(({ id, title, says, protocol, lesson, level, par }) => ({
  id,
  title,
  says,
  protocol,
  lesson,
  level,
  par,
}));
