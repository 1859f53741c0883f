/** A run that nobody asks for its hash comes to the same, without one. */
import { expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { workloadRows } from '../../../src/assembly/workload.ts';
import { drawScenario } from '../../../src/explore/swarm/draw/draw.ts';
import { everyNth } from '../../support/suite.ts';

it.each(everyNth(Object.entries(known.protocols), 3))(
  '%s without hashes: the same report',
  async (protocol, manifest) => {
    const scenario = drawScenario(3, { protocol, liars: true }, manifest);
    const rows = workloadRows(scenario, null);
    if (!rows.ok) throw new Error(rows.problem);
    const hashed = await runScenario(scenario, rows.value);
    expect(hashed.traceHash).toMatch(/^[0-9a-f]{64}$/);
    expect(await runScenario(scenario, rows.value, { hashes: false })).toEqual({ ...hashed, traceHash: '' });
  },
);
