/** Asks the map's service in the engine's worker. */

import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { featureCalls } from '../../../engine/feature-calls.ts';
import type { Placement } from '../model/placement.ts';
import type { service } from '../service.ts';
import { hashOfPlacement } from './route.ts';

const calls = featureCalls<typeof service>;

/** Asks again whenever one of the placements changes. */
export function useRuns(placements: readonly Placement[]) {
  return useAsk(placements.map(hashOfPlacement).join(), (engine) => calls(engine, 'map').runs(placements));
}

/** Empty until the engine has answered. */
export function useProtocols() {
  return useAsk('once', (engine) => calls(engine, 'map').protocols()).value ?? [];
}
