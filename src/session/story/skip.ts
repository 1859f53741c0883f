/** The move to the next turning point, or to the last one. */
import type { OpenSession } from '../open/open-session.ts';
import type { Arrival, PlayheadMove } from '../playback/move.ts';
import { moveFrom } from '../playback/moves.ts';
import { listPoints } from './tell.ts';

export function skipToPoint({ run }: OpenSession, from: number, move: PlayheadMove): Promise<Arrival> {
  return moveFrom(run, from, move, (index) => listPoints(run, index + 1).at(-1)?.event === index);
}
