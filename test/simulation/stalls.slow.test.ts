/** The reasons of drawn stalls are compared with the trace. `RUNS=200` draws that many for each protocol. */
import { describe, expect, it } from 'vitest';
import { protocols } from '../../src/assembly/protocols.ts';
import type { Verdict } from '../../src/core/kernel/verdicts/property.ts';
import type { Cause } from '../../src/core/kernel/verdicts/stall.ts';
import { scenarioFrom } from '../support/pages.ts';
import { countRuns, logIds, protocolIds } from '../support/runs/budget.ts';
import { cuts, request, stallOf } from '../support/stalls/cases.ts';
import { drawStall } from '../support/stalls/draw.ts';
import { judgeStall } from '../support/stalls/judge.ts';

const wanted = countRuns(5);
const crashes = [2, 3].map((replica) => ({ atMs: 0, do: 'crash', replica }));

it.each(protocolIds)('the reasons of %s are true', { timeout: 60_000 + 10_000 * wanted }, async (id) => {
  let stalls = 0;
  for (let seed = 1; stalls < wanted && seed <= 50 * wanted; seed++) {
    const { verdicts, falsehoods } = await judgeStall(drawStall(id, seed));
    expect(falsehoods, `seed ${seed}`).toEqual([]);
    if (verdicts.length > 0) stalls++;
  }
  expect(stalls).toBe(wanted);
});

// Any one miner can go on.
it.each(logIds.filter((id) => !protocols[id]?.cluster.work))(
  '%s names the replicas that are down',
  async (id) => {
    const { stall } = await stallOf({ id, replicas: 4 }, [...crashes, request(0)], 1500);
    expect(stall?.causes).toEqual([{ kind: 'crashed', replicas: [2, 3] }]);
  },
);

it.each(logIds)('%s names the links over which no reply comes', async (id) => {
  const from = [0, 1, 2, 3];
  const commands = [...cuts(0, ...from.map((replica) => [replica, 'c0'] as const)), request(0)];
  const { stall } = await stallOf({ id, replicas: 4 }, commands, 1500);
  expect(stall?.causes).toEqual([{ kind: 'cut', from, to: ['c0'] }]);
});

describe('the judge', () => {
  const scenario = scenarioFrom({
    protocol: { id: 'pbft', replicas: 4 },
    workload: { count: 1 },
    commands: crashes,
    until: { ms: 300 },
  });
  const naming = (cause: Cause) => (verdict: Verdict) => ({
    ...verdict,
    stall: {
      replica: null,
      waiting: null,
      ...verdict.stall,
      causes: [...(verdict.stall?.causes ?? []), cause],
    },
  });
  const saying = (old: string | RegExp, words: string) => (verdict: Verdict) => ({
    ...verdict,
    because: verdict.because.replace(old, words),
  });

  it.each<[string, (verdict: Verdict) => Verdict]>([
    ['a crash', naming({ kind: 'crashed', replicas: [1] })],
    ['a pause', naming({ kind: 'paused', replicas: [2] })],
    ['a liar', naming({ kind: 'lied', replicas: [0] })],
    ['a restart', naming({ kind: 'restarted', replicas: [0] })],
    ['a cut', naming({ kind: 'cut', from: [0], to: [1] })],
    ['a loss', naming({ kind: 'lossy', from: [0], to: [1] })],
    ['a lasting leader', naming({ kind: 'heartbeats', leader: 2, followers: [1], candidates: [] })],
    ['an order of leaders', naming({ kind: 'rotation', replicas: [0], needs: 4, longest: 3 })],
    ['a count', saying('fewer than 3', 'fewer than 2')],
    ['a replica', saying('and R3 are', 'and R9 are')],
    ['chance', saying(/$/, ' The time limit holds only with high probability.')],
  ])('notices %s that is made up', async (_, alter) => {
    expect((await judgeStall(scenario, alter)).falsehoods).not.toEqual([]);
  });
});
