/** Takes the captions from a scenario. Every run needs this, so it stands apart from their schema. */
import type { Scenario } from './types.ts';

/** For a scenario that was changed: what its author said may no longer be true. */
export function withoutCommentary({ captions: _all, conclusion: _last, ...scenario }: Scenario): Scenario {
  return scenario;
}
