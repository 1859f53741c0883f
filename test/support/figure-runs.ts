/** Compares what the figures say with the runs behind their settings. */
import { expect } from 'vitest';
import '../../src/assembly/known.ts';
import { runScenario } from '../../src/assembly/run.ts';
import {
  forkScenario,
  judgeQuorums,
  splitReplicas,
  stallScenario,
} from '../../src/features/course/figures/model/quorums.ts';
import { runTimeFigure } from '../../src/features/course/figures/service.ts';
import { DELTA_MS, NEEDED_MS, RUNNING } from '../../src/features/course/script/model/figures/time.ts';
import { readSession } from '../../src/session/run/page-session.ts';

export function runSource(value) {
  const { scenario, rows, problem } = readSession({ kind: 'json', value });
  expect(problem).toBeUndefined();
  return runScenario(scenario, rows, { hashes: false });
}

/** Every f and q for this n. The stall runs on for five timeouts, so it is no mere delay. */
export async function checkQuorums(n: number): Promise<void> {
  for (let f = 1; f <= n - 2; f++)
    for (let q = f + 1; q <= n; q++) {
      const values = { n, f, q };
      const { isSafe, isLive } = judgeQuorums(values);
      const { a, b } = splitReplicas(values);
      const fork = await runSource(forkScenario(values));
      const stall = await runSource({ ...stallScenario(values), until: { quiet: true, ms: 2000 } });
      const found = {
        agreement: fork.verdicts.find(({ property }) => property === 'agreement').verdict,
        sides: fork.commits
          .map(({ replicas }) => [a, b].findIndex((side) => replicas.every((id) => side.includes(id))))
          .sort(),
        decided: stall.commits.flatMap(({ replicas }) => replicas).length,
        answered: stall.clients.accepted,
        tolerated: stall.tolerance.tolerated,
      };
      expect(found, JSON.stringify(values)).toEqual({
        agreement: isSafe ? 'holds' : 'violated',
        sides: isSafe ? (q < n ? [0] : []) : [0, 1],
        decided: isLive ? n - f : 0,
        answered: isLive ? 1 : 0,
        tolerated: isSafe && isLive,
      });
    }
}

export async function checkTime(values): Promise<void> {
  const { gst, timeout, doubling } = values;
  const { isSafe, decisions, messages, timers } = await runTimeFigure(values);
  const where = JSON.stringify(values);
  expect(isSafe, where).toBe(true);
  expect(messages.length, where).toBeGreaterThan(0);
  expect(
    messages.filter(({ from, to }) => to > Math.max(from, gst) + DELTA_MS + 1e-6),
    where,
  ).toEqual([]);
  const expired = timers.filter(({ hasExpired }) => hasExpired);
  const factors = new Set(expired.map(({ from, to }) => Math.round(to - from) / timeout));
  expect(doubling ? [1, 2, 4, 8] : [1], where).toEqual(expect.arrayContaining([...factors]));
  const deciders = new Set(decisions.map(({ replica }) => replica));
  if (doubling || timeout > NEEDED_MS) expect(deciders, where).toEqual(new Set(RUNNING));
  else if (timeout < DELTA_MS) expect([deciders.size, factors.size], where).toEqual([0, 1]);
  else if (decisions.length > 0) {
    // The figure says that this replica had no timer.
    const [{ replica, at }] = decisions;
    const own = timers.filter((timer) => timer.replica === replica);
    expect(
      own.filter(({ from, to }) => from < at && to > at - DELTA_MS),
      where,
    ).toEqual([]);
  }
}
