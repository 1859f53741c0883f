/** Another order of arrival: the delays it takes, and what a run makes of them. */

import { describe, expect, it } from 'vitest';
import { queueAt, reorderCommands, tooManyWords } from '../../../src/app/tools/mailbox/arrival-order.tsx';
import { createEngine, type EngineApi } from '../../../src/engine/engine.ts';
import { good } from '../../support/pages.ts';

const queueEntry = (from: number, dueAt: number) => ({ id: `r${from}>3#1`, from, dueAt });

describe('the delays', () => {
  it('none where nothing moves', () => {
    expect(reorderCommands([queueEntry(0, 10), queueEntry(1, 20)], 1, 1)).toEqual([]);
    expect(reorderCommands([], 0, 1)).toEqual([]);
  });

  it('whoever comes after another waits until that has come', () => {
    expect(reorderCommands([queueEntry(1, 10), queueEntry(0, 20)], 0, 1)).toEqual([
      { do: 'delay', message: 'r1>3#1', byMs: 0.01 },
    ]);
  });

  it('of one instant the lower sender comes first, so the other waits a microsecond more', () => {
    expect(reorderCommands([queueEntry(0, 20), queueEntry(1, 20)], 0, 1)).toEqual([
      { do: 'delay', message: 'r0>3#1', byMs: 0.001 },
    ]);
  });

  it('to the front, and everybody before it waits in the order that they had', () => {
    const delays = reorderCommands([queueEntry(0, 10), queueEntry(1, 15), queueEntry(2, 30)], 2, 0);
    expect(delays).toEqual([
      { do: 'delay', message: 'r0>3#1', byMs: 0.021 },
      { do: 'delay', message: 'r1>3#1', byMs: 0.016 },
    ]);
  });

  it('of a crowd are too many for one act, and it is said why', () => {
    const crowd = Array.from({ length: 90 }, (_, from) => queueEntry(from, 20));
    expect(tooManyWords(reorderCommands(crowd, 89, 0).length)).toMatch(/89 messages/);
    expect(tooManyWords(reorderCommands(crowd.slice(0, 60), 59, 0).length)).toBeNull();
  });
});

it('every move of a real queue comes out as asked, and one undo takes it back', async () => {
  for (const seed of [1, 2, 3]) {
    const at = await fullest(seed);
    const places = queueAt(good(await (await openEngine(seed)).frame(at)).inFlight, 2).map(
      (_, place) => place,
    );
    expect(places.length).toBeGreaterThan(2);
    for (const from of places)
      for (const to of places) if (from !== to) await expectMove(await openEngine(seed), at, from, to);
  }
}, 60_000);

async function expectMove(engine: EngineApi, at: number, from: number, to: number): Promise<void> {
  const before = good(await engine.frame(at));
  const queue = queueAt(before.inFlight, 2);
  let cursor = at;
  for (const [part, delay] of reorderCommands(queue, from, to).entries())
    cursor = good(await engine.intervene(cursor, delay, part > 0)).frame.cursor;
  const ids = queue.map(({ id }) => id);
  const wanted = moveItem(ids, from, to);
  expect(await arrivals(engine, cursor, wanted)).toEqual(wanted);
  expect(good(await engine.undo()).frame).toEqual(before);
}

it('what a puppet holds has no place in the order of arrival', async () => {
  const engine = createEngine();
  await engine.open({ kind: 'catalogue', id: 'proving-ground' }, 'inline');
  await engine.intervene(0, { do: 'behave', replica: 0, as: 'puppet' });
  const { frame } = good(await engine.move(0, { kind: 'time', target: 150_000 }));
  expect(frame.inFlight.some(({ atSender }) => atSender)).toBe(true);
  expect(queueAt(frame.inFlight, 1).every(({ atSender }) => atSender !== true)).toBe(true);
});

async function openEngine(seed: number): Promise<EngineApi> {
  const engine = createEngine();
  good(await engine.open({ kind: 'catalogue', id: 'first-light' }, 'inline'));
  good(await engine.restart({ seed, delayMs: { min: 5, max: 40 } }));
  await engine.move(0, { kind: 'event', target: 40 });
  return engine;
}

/** Where most is on its way to R2. */
async function fullest(seed: number): Promise<number> {
  const engine = await openEngine(seed);
  let [best, max] = [0, 0];
  for (let cursor = 5; cursor < 40; cursor++) {
    const { length } = queueAt(good(await engine.frame(cursor)).inFlight, 2);
    if (length > max) [best, max] = [cursor, length];
  }
  return best;
}

function moveItem(ids: readonly string[], from: number, to: number): readonly string[] {
  const others = ids.filter((_, at) => at !== from);
  return [...others.slice(0, to), ids[from] as string, ...others.slice(to)];
}

/** Which of these R2 takes in, in order. */
async function arrivals(engine: EngineApi, from: number, ids: readonly string[]): Promise<string[]> {
  await engine.move(from, { kind: 'time', target: 1_000_000 });
  const lines = await engine.feed(from, 400);
  return lines.flatMap(({ message }) => (message !== null && ids.includes(message) ? [message] : []));
}
