/**
 * Queues the games of this visit that caught a hidden liar. The sandbox has an engine of its own, which shows
 * a liar only after it has played such a game itself.
 */
import type { EngineApi } from '../../../../engine/engine.ts';

type Game = Parameters<EngineApi['playChallenge']>;

const MAX_GAMES = 20;

let queue: readonly Game[] = [];

export function queueCaughtLiar(...game: Game): void {
  queue = [...queue, game].slice(-MAX_GAMES);
}

export function replayCaughtLiars(engine: Pick<EngineApi, 'playChallenge'>): void {
  for (const game of queue) void engine.playChallenge(...game);
  queue = [];
}
