/** Home's run opens without the checks, so the checks are made here. */
import { expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { validateScenario } from '../../src/core/scenario/validate.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { HOME_SCENARIOS } from '../../src/features/course/path/model/home-run.ts';
import type { SessionSource } from '../../src/session/run/sources.ts';

const scenarios = Object.values(HOME_SCENARIOS);

it.each(scenarios)('the checks accept scenario %# of Home, and add nothing to it', (scenario) => {
  expect(validateScenario(scenario, known)).toEqual({ ok: true, value: scenario });
});

it.each(scenarios)('checked scenario %# runs as its file does, and ends as it expects', async (scenario) => {
  const playSource = async (source: SessionSource) => {
    const engine = createEngine();
    await engine.open(source, 'inline');
    // A move stops at the first alarm, which comes before a fork.
    const stop = await engine.move(0, { kind: 'quiet' });
    const { frame, info } = await engine.move(stop.frame.cursor, { kind: 'quiet' });
    return { frame, traceHash: info.traceHash, ending: await engine.ending() };
  };
  const checked = await playSource({ kind: 'checked', scenario });
  const file = await playSource({ kind: 'json', value: scenario });
  expect(checked.frame.narration).toBeDefined();
  expect(checked).toEqual(file);
  expect(checked.ending).toEqual([]);
});
