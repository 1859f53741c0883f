/** What the statecharts of a replica went through: each move once, newest first, with its signal. */

import { beforeEach, expect, it } from 'vitest';
import { moveWords } from '../../../src/app/inspector/replica/chart-history.tsx';
import { packs } from '../../../src/assembly/protocols.ts';
import { createEngine, type EngineApi } from '../../../src/engine/engine.ts';
import { pbft } from '../../../src/protocols/pbft/index.ts';
import { listRegions } from '../../../src/session/frames/charts.ts';
import type { Transition } from '../../../src/session/inspection/transitions.ts';
import { limits } from '../../../src/session/limits.ts';

let engine: EngineApi;

beforeEach(() => {
  engine = createEngine();
});

async function history(id: string, cursor: number, replica: number): Promise<readonly Transition[]> {
  await engine.open({ kind: 'catalogue', id }, 'inline');
  await engine.move(0, { kind: 'event', target: cursor });
  const found = await engine.replica(cursor, replica, { history: true });
  if ('problem' in found) throw new Error(found.problem);
  return found.history ?? [];
}

const summarise = ({ slot, from, to, moves }: Transition) => [slot, from, to, moves.map(({ on }) => on)];

it('a slot goes through its phases, and the replica waits while a request does', async () => {
  const moves = await history('first-light', 34, 1);
  expect(moves.map(summarise)).toEqual([
    [1, 'prepared', 'executed', ['committed', 'executed']],
    [null, 'view.normal.waiting', 'view.normal.idle', ['drained']],
    [1, 'pre-prepared', 'prepared', ['prepared']],
    [1, 'idle', 'pre-prepared', ['accepted']],
    [null, 'view.normal.idle', 'view.normal.waiting', ['requested']],
  ]);
  expect(moveWords(moves[2], listRegions(pbft.charts))).toMatch(/Slot 1.*pre-prepared.*3 matching/);
});

it('tells apart two signals that join the same states', async () => {
  const moves = await history('first-light', 34, 0);
  expect(moves.map(summarise)).toContainEqual([1, 'idle', 'pre-prepared', ['proposed']]);
});

it('a change of view is in it, and its timer is named', async () => {
  const moves = await history('primary-crash', 262, 1);
  expect(moves.map(summarise).slice(3, 6)).toEqual([
    [null, 'view.changing.collecting', 'view.normal.idle', ['gathered', 'installed']],
    [null, 'view.normal.waiting', 'view.changing.collecting', ['request']],
    [null, 'view.normal.idle', 'view.normal.waiting', ['requested']],
  ]);
});

const withoutSlotChart = packs.filter(({ definition }) =>
  definition.charts?.every(({ of }) => of !== 'slot'),
);

it.each(withoutSlotChart)(
  '$definition.id has no chart of a slot, so no slot moves',
  async ({ scenarios }) => {
    const moves = await history(scenarios[0].id, 60, 0);
    expect(moves.filter(({ slot }) => slot !== null)).toEqual([]);
  },
);

it('is bounded, in order, and each move lies at the event that made it', async () => {
  const moves = await history('fault-free', 600, 2);
  expect(moves).toHaveLength(limits.transitions);
  for (const [index, move] of moves.entries()) {
    expect(move.cursor).toBeLessThanOrEqual(moves[index - 1]?.cursor ?? 600);
    expect(move.from).not.toBe(move.to);
  }
});

it('is not told of another seat', async () => {
  await history('first-light', 20, 1);
  await engine.setLocalView(1, 20);
  expect(await engine.replica(20, 2, { history: true })).toHaveProperty('problem');
  expect(await engine.replica(20, 1, { history: true })).toHaveProperty('history');
});
