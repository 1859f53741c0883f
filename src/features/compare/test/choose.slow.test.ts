/** The table of all protocols: the run behind each cell does what the cell says. */
import { describe, expect, it } from 'vitest';
import { packs } from '../../../assembly/protocols.ts';
import { createRow, type MeasuredScript, type ProtocolTableRow, type TrialName } from '../model/rows.ts';
import { deltaMs } from '../model/script.ts';
import { competingRows, findBestRows, findMisfit, type Situation } from '../model/situation.ts';
import { measureScript } from '../service.ts';

const rows = packs.map((pack) => createRow(pack, 4));

async function runOf({ id, trials }: ProtocolTableRow, name: TrialName): Promise<MeasuredScript> {
  const script = trials[name];
  const run = typeof script === 'object' ? await measureScript(id, script) : { problem: 'it is no script' };
  if ('problem' in run) throw new Error(run.problem);
  return run;
}

describe.each(rows)('$id', (row) => {
  const { scenarios } = packs[rows.indexOf(row)];
  /**
   * A script fails unless it is answered. The tests of the catalogue hold each scenario to what it expects.
   */
  async function fails(name: TrialName): Promise<boolean> {
    if (typeof row.trials[name] === 'object') return (await runOf(row, name)).ending !== 'answered';
    const scenario = scenarios.find(({ id }) => id === row.trials[name]);
    if (scenario === undefined) throw new Error(`expected one of its scenarios in shownBy.${name}`);
    return Object.values(scenario.expect?.verdicts ?? {}).includes('violated');
  }

  it('has a latency and a number of messages', async () => {
    const { ending, measures } = await runOf(row, 'calm');
    expect(ending).toBe('answered');
    expect(measures.latency.value).toBeGreaterThanOrEqual(2000 * deltaMs.even);
    expect(measures.messages.value).toBeGreaterThanOrEqual(row.replicas - 1);
  });

  it('survives f faults, and no more', async () => {
    expect(await fails('bound')).toBe(false);
    for (const name of ['beyond', 'liars'] as const)
      if (row.trials[name]) expect(await fails(name)).toBe(true);
  });

  it('needs of the network what it says', async () => {
    expect(await fails('network')).toBe(row.liveness.timing !== 'partial-synchrony');
  });

  it('takes a decision back only if it is never final', async () => {
    expect(await fails('finality')).toBe(row.final === 'never');
  });
});

it('a broadcast without a clock costs three delays, and each replica tells all twice', async () => {
  const row = rows.find(({ liveness, survives }) => liveness.timing === 'asynchrony' && survives === 'liar');
  const { measures } = row ? await runOf(row, 'calm') : {};
  expect([measures?.latency.value, measures?.messages.value]).toEqual([3000 * deltaMs.even, 3 + 2 * 4 * 3]);
});

it.each<[Partial<ProtocolTableRow>, Situation, string | null]>([
  [{}, { faults: 'lie', cut: 'wait' }, null],
  [{}, { faults: 'crash', cut: 'serve' }, 'waits'],
  [{ survives: 'crash' }, { faults: 'crash', cut: 'wait' }, null],
  [{ survives: 'crash' }, { faults: 'lie', cut: 'wait' }, 'liars'],
  [{ final: 'never' }, { faults: 'lie', cut: 'wait' }, 'undoes'],
  [{ final: 'never' }, { faults: 'lie', cut: 'serve' }, null],
  [{ final: 'later' }, { faults: 'lie', cut: 'wait' }, null],
  [{ final: 'later' }, { faults: 'lie', cut: 'serve' }, null],
  [{ isLog: false }, { faults: 'lie', cut: 'wait' }, 'log'],
])('%o in the situation %o', (changes, situation, misfit) => {
  const row: ProtocolTableRow = { ...rows[0], isLog: true, survives: 'liar', final: 'at once', ...changes };
  expect(findMisfit(row, situation)).toBe(misfit);
  expect(competingRows([row], situation)).toHaveLength(misfit === null && situation.cut === 'wait' ? 1 : 0);
});

it('the best rows share the lowest measure, and one without a measure is not among them', () => {
  const took = (value: number | null) => ({ measures: { latency: { value } } }) as MeasuredScript;
  const calm = Object.fromEntries([5, null, 3, 3].map((value, at) => [rows[at].id, took(value)]));
  expect(findBestRows(rows, calm, 'latency')).toEqual(rows.slice(2, 4));
});
