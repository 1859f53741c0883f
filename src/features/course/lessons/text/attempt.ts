/** What the page says of an attempt at a task: why it refuses a gesture, and how the attempt has ended. */
import type { PlayedAnswer } from '../model/played.ts';

export const REFUSALS = {
  repeated: 'You have already chosen that. Undo takes it back.',
  cutsNothing: 'That would not cut any link that still works.',
  tooMany: 'This task needs far fewer actions. Undo some of them first.',
  impossible: 'That is not possible at this point in the run. Try something else.',
} as const;

/**
 * The first words of a task's result. They avoid “attack”, which is also an order of the generals.
 * @param isOwnMove false if the page shows the lesson's solution
 */
export function describeResult({ isRight, attackWorked }: PlayedAnswer, isOwnMove: boolean): string {
  if (!isOwnMove && attackWorked !== undefined)
    return attackWorked ? 'This trick works' : 'The defence stops this trick';
  if (attackWorked === undefined) return isRight ? 'That solves the task' : 'Not there yet';
  if (attackWorked) return isRight ? 'Your trick worked' : 'Your trick worked, but the task is not solved';
  return isRight ? 'The defence stopped your trick' : 'Your trick failed';
}
