/** The random scenarios whose trace hashes are pinned. Those with an odd seed have liars. */
import { known } from '../../../src/assembly/known.ts';
import type { Scenario } from '../../../src/core/scenario/types.ts';
import { validateScenario } from '../../../src/core/scenario/validate.ts';
import { drawScenario } from '../../../src/explore/swarm/draw/draw.ts';

export const PINNED_SEEDS = 50;

export function hasLiars(seed: number): boolean {
  return seed % 2 === 1;
}

export function drawPinned(protocol: string, seed: number): Scenario {
  const drawn = drawScenario(seed, { protocol, liars: hasLiars(seed) }, known.protocols[protocol]);
  const checked = validateScenario(drawn, known);
  if (!checked.ok) throw new Error(checked.problem);
  return checked.value;
}
