/** The market does the same under any protocol, however it divides the commands into slots. */

import { expect, it } from 'vitest';
import { logIds } from '../../../../test/support/runs/budget.ts';
import { runSource } from '../../../../test/support/runs/lie-runs.ts';
import { sampleLogIds } from '../../../../test/support/runs/sample.ts';
import { known } from '../../../assembly/known.ts';
import { createEngine } from '../../../engine/engine.ts';
import { tradingDay } from '../scenarios/trading-day.ts';
import { lyingOracles } from '../scenarios/wrong-prices.ts';
import { marketCalls } from '../ui/calls.ts';

const ids = sampleLogIds;
const miners = logIds.filter((id) => known.protocols[id]?.options?.blockMs !== undefined);

it.each(ids)('%s: the bid is in time, and the auction ends', async (id) => {
  const engine = createEngine();
  const value = { ...lyingOracles, protocol: { id, replicas: 4 }, expect: {} };
  await engine.open({ kind: 'json', value }, 'inline');
  let cursor = 0;
  // The ninth command ends the auction. A move to the next command passes over empty blocks.
  for (let command = 0; command < 9; command++)
    ({ cursor } = (await engine.move(cursor, { kind: 'execution', target: 2 })).frame);
  expect(await marketCalls(engine).market(cursor, 2, null)).toMatchObject({
    defaults: [
      { account: 1002, opened: 5, buyer: 1003, demand: 57_000_000_000n, closed: expect.any(Number) },
    ],
  });
});

it.each(ids.filter((id) => !miners.includes(id)))(
  '%s: a replica shows a default once after a restart',
  async (id) => {
    const engine = createEngine();
    const atMs = known.protocols[id]?.cluster.slow ? 25_000 : 5_000;
    const commands = [
      { atMs, do: 'crash', replica: 2 },
      { atMs: atMs + 100, do: 'recover', replica: 2 },
    ];
    const value = { ...lyingOracles, protocol: { id, replicas: 4 }, commands, expect: {} };
    await engine.open({ kind: 'json', value }, 'inline');
    const { frame } = await engine.move(0, { kind: 'time', target: 1_000 * (atMs + 1_000) });
    expect(await marketCalls(engine).market(frame.cursor, 2, null)).toMatchObject({
      defaults: [{ buyer: 1003 }],
    });
  },
);

it.each(miners)('%s: the next turning point is found after minutes of simulated time', async (id) => {
  const engine = createEngine();
  const protocol = {
    id,
    replicas: 3,
    options: { clientRetryMs: 60_000, own: { blockMs: 10_000, confirmations: 1 } },
  };
  await engine.open({ kind: 'json', value: { ...tradingDay, protocol, expect: {} } }, 'inline');
  const { frame } = await engine.move(0, { kind: 'turn', target: 2 });
  expect(await marketCalls(engine).market(frame.cursor, 2, null)).toMatchObject({
    last: { row: { kind: 'price' } },
  });
});

const withMembers = ids.filter((id) => known.protocols[id]?.cluster.members);

it.each(withMembers)('%s: the market goes on while the members change', async (id) => {
  const { report } = await runSource({
    ...{ version: 1, id: 'members', protocol: { id, replicas: 4 }, network: { delayMs: 20 } },
    workload: { source: 'builtin:trading-day', count: 4 },
    commands: [{ atMs: 50, do: 'members', set: [{ replica: 3, weight: 0 }] }],
    until: { ms: 3000 },
  });
  expect(report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  expect([report.members?.length, report.clients.accepted]).toEqual([2, 5]);
});
