/**
 * Queues the games of this visit that caught a hidden liar. The sandbox has an engine of its own, which shows
 * a liar only after it has played such a game itself.
 */
import type { FeatureCaller } from '../../../../engine/feature-calls.ts';
import { challengeCalls } from '../../challenges/ui/calls.ts';

type Game = Parameters<ReturnType<typeof challengeCalls>['playChallenge']>;

const MAX_GAMES = 20;

let queue: readonly Game[] = [];

export function queueCaughtLiar(...game: Game): void {
  queue = [...queue, game].slice(-MAX_GAMES);
}

export function replayCaughtLiars(engine: FeatureCaller): void {
  for (const game of queue) void challengeCalls(engine).playChallenge(...game);
  queue = [];
}
