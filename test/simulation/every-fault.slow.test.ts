/**
 * Every protocol meets every kind of fault. What it does not promise is not judged, but it throws nothing,
 * and it recovers when the faults are over.
 */
import { describe, expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import type { Scenario, ScenarioCommand } from '../../src/core/scenario/types.ts';
import { validateScenario } from '../../src/core/scenario/validate.ts';
import { runBatch, scenarioForSeed } from '../../src/explore/swarm/swarm.ts';
import { listSeeds, protocolIds, runsOf, seedsOf, taskIds } from '../support/runs/budget.ts';

const batchOf = (protocol: string, seed: number) => {
  return { protocol, liars: false, members: false, everyFault: true, first: seed, last: seed };
};

const has =
  (is: (command: ScenarioCommand) => boolean) =>
  ({ commands }: Scenario) =>
    commands.some(is);
const does = (verb: string) => has((command) => command.do === verb);

const faults: Readonly<Record<string, (scenario: Scenario) => boolean>> = {
  crash: does('crash'),
  pause: does('pause'),
  'lost disk': does('lose-disk'),
  'damaged memory': has((command) => command.do === 'corrupt' && command.disk !== true),
  'damaged disk': has((command) => command.do === 'corrupt' && command.disk === true),
  lie: does('behave'),
  partition: does('partition'),
  'cut in one direction': does('cut'),
  'slow link': has((command) => command.do === 'link' && command.delayMs !== undefined),
  loss: ({ network }) => network.lossRate > 0,
  duplicate: ({ network }) => network.duplicateRate > 0,
};

describe.each(protocolIds)('%s', (protocol) => {
  const scenarioAt = (seed: number) => scenarioForSeed(batchOf(protocol, seed), seed, known);
  // For each kind of fault, the first seed that has it always runs. Other seeds run while the budget lasts.
  const early = Array.from({ length: 30 }, (_, seed) => scenarioAt(seed));
  const firsts = Object.values(faults).map((has) => early.findIndex(has));
  const seeds = [...new Set(firsts.filter((seed) => seed >= 0))];
  const others = listSeeds(runsOf('everyFault')).filter((seed) => !seeds.includes(seed));
  const drawn = seeds.map(scenarioAt);

  it('meets each kind of fault in these runs', () => {
    expect(Object.keys(faults).filter((kind) => !drawn.some((scenario) => faults[kind]?.(scenario)))).toEqual(
      [],
    );
  });

  it('gets a last payment only if it keeps a log', () => {
    expect(drawn.filter(does('submit'))).toHaveLength(taskIds.includes(protocol) ? 0 : drawn.length);
  });

  it('has only runs that a file can hold', () => {
    for (const scenario of drawn)
      expect(validateScenario(scenario, known)).toEqual({ ok: true, value: scenario });
  });

  // To see a run again: `npm run sim -- swarm --protocol P --seeds S..S --every-fault --save .`
  it.each(seeds)('keeps its promises and recovers: seed %i', async (seed) => {
    expect(await runBatch(batchOf(protocol, seed))).toMatchObject([{ violated: [], isStalled: false }]);
  });

  if (others.length > 0)
    it('does so with other seeds', async () => {
      for (const seed of seedsOf('everyFault', others))
        expect(await runBatch(batchOf(protocol, seed)), `seed ${seed}`).toMatchObject([
          { violated: [], isStalled: false },
        ]);
    }, 3_600_000);
});
