/** What the scenarios of PBFT tell happens in their runs. */

import { describe, expect, it } from 'vitest';
import { run, scenarioOf } from '../../../../../test/support/runs/catalogue.ts';
import { unmetExpectations } from '../../../../core/scenario/expect.ts';

const reports = new Map<string, ReturnType<typeof run>>();

/** Each scenario is run once. */
function reportOf(id: string) {
  const report = reports.get(id) ?? run(scenarioOf(id));
  reports.set(id, report);
  return report;
}

it('the stories tell the truth', async () => {
  const sent = async (id: string, type: string) => (await reportOf(id)).messages.byType[type] ?? 0;
  const stateOf = async (id: string, replica: number) => (await reportOf(id)).replicas[replica];
  expect(await reportOf('first-light')).toMatchObject({
    simulatedMs: 100,
    clients: { accepted: 1, rejected: 0 },
  });
  expect(await stateOf('primary-crash', 0)).toMatchObject({ status: 'crashed', view: 0 });
  expect(await sent('primary-crash', 'NEW-VIEW')).toBe(3);
  for (const id of ['fault-free', 'silent-backup']) expect(await sent(id, 'VIEW-CHANGE')).toBe(0);
  for (const id of ['long-crash', 'corrupted-state', 'lost-disk'])
    expect(await sent(id, 'STATE')).toBeGreaterThan(0);
  expect((await reportOf('lossy-network')).messages.dropped).toBeGreaterThan(50);
  expect((await stateOf('equivocating-primary', 0))?.behaviour).toBe('equivocate');
  expect(await stateOf('partition-3-1', 3)).toMatchObject({ status: 'up', executedSlot: 20 });
});

describe('two colluding replicas of four', () => {
  it('break safety, and the verdicts say so', async () => {
    const scenario = scenarioOf('equivocating-primary');
    const lie = (replica: number) =>
      ({ atMs: 0, do: 'behave', replica, as: 'equivocate', a: [2], b: [3] }) as const;
    const report = await run({ ...scenario, commands: [lie(0), lie(1)] });
    expect(report.endedBecause).toBe('violation');
    expect(unmetExpectations({ verdicts: {} }, report)).not.toEqual([]);
  });
});
