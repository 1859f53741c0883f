/**
 * Queues the games of this visit that caught a hidden liar. The sandbox has an engine of its own, which shows
 * a liar only after it has played such a game itself.
 */
import { queueForSandbox } from '../../../../app/store/state/sandbox-queue.ts';
import { challengeCalls } from './calls.ts';

type Game = Parameters<ReturnType<typeof challengeCalls>['playChallenge']>;

export function queueCaughtLiar(...game: Game): void {
  queueForSandbox((engine) => challengeCalls(engine).playChallenge(...game));
}
