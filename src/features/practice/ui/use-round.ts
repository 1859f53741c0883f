/** Asks the engine for rounds. The last one is cached, so the next round can be drawn before it is needed. */

import { type AskState, useAsk } from '../../../app/store/hooks/use-ask.ts';
import type { EngineApi } from '../../../engine/engine.ts';
import type { Problem } from '../../../session/open/call.ts';
import type { PracticeRound, RoundRequest } from '../model/round.ts';
import { practiceCalls } from './calls.ts';

let cache: { readonly key: string; readonly round: Promise<PracticeRound | Problem> } | null = null;

export const NOT_LOADED: Problem = { problem: 'a part of the page could not be loaded, so reload it' };

export function loadRound(engine: EngineApi, request: RoundRequest): Promise<PracticeRound | Problem> {
  const key = JSON.stringify(request);
  if (cache?.key !== key) {
    const round = practiceCalls(engine)
      .practiceRound(request)
      .then((drawn) => (drawn.ok ? drawn.value : drawn));
    cache = { key, round: round.catch(() => NOT_LOADED) };
  }
  return cache.round;
}

export function useRound(request: RoundRequest): AskState<PracticeRound> {
  return useAsk(JSON.stringify(request), (engine) => loadRound(engine, request));
}
