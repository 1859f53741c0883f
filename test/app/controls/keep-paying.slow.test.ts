/** "Keep paying" sends a stream of payments while the run plays. */
import { afterEach, expect, it, vi } from 'vitest';
import { createEngine, engineForSession } from '../../../src/engine/engine.ts';
import { createSession } from '../../../src/engine/first-calls.ts';
import { limits } from '../../../src/session/limits.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { streamUntil } from '../../support/app/stream.ts';
import { good, openScenario } from '../../support/pages.ts';

const usualLimits = { ...limits };
afterEach(() => void Object.assign(limits, usualLimits));

/** Plays with the switch on, until the page pauses by itself. */
async function playStream(id: string) {
  const { store, actions, pass } = pageOnFake({ engine: createEngine() });
  await actions.open({ kind: 'catalogue', id });
  actions.setSkipsRoutine(true);
  actions.setKeepsPaying(true);
  actions.play();
  const isOver = () => store.getState().mode !== 'playing' && !store.getState().keepsPaying;
  while (!isOver()) await Promise.all([pass(1000), new Promise(setImmediate)]);
  return store.getState();
}

it.each([
  ['events', { eventsOfStream: 300 }, /300 events/],
  ['acts', { actsOfStream: 7 }, /7 payments/],
])('Play sends payments up to the limit of %s, and says why it stops', async (_name, limit, reason) => {
  Object.assign(limits, limit);
  const { info, frame, notices } = await playStream('pbft-log');
  expect(info.interventions.length).toBeGreaterThan(6);
  expect(frame.clients.filter(({ rejected }) => rejected > 0)).toEqual([]);
  expect(frame.clients).toHaveLength(limits.streamedAtOnce);
  expect(info.branches).toHaveLength(1);
  expect(notices.transport.text).toMatch(reason);
});

it('is one step of Undo, also after its link is opened again', async () => {
  const { engine, at } = await openScenario('pbft-log');
  const crashed = good(await engine.intervene(at.frame.cursor, { do: 'crash', replica: 3 }));
  const { info, frame } = await streamUntil(engine, crashed, 12);
  const reopened = createEngine();
  good(await reopened.open({ kind: 'json', value: info.session }, 'inline', frame.cursor));
  expect(await reopened.traceHash(frame.cursor)).toBe(await engine.traceHash(frame.cursor));
  for (const open of [engine, reopened])
    expect(good(await open.undo()).info.session.session.commands).toMatchObject([{ do: 'crash' }]);
});

it('sends nothing while the past is played again', async () => {
  const { engine, at } = await openScenario('raft-log');
  const { frame } = await streamUntil(engine, at, 5);
  expect(await engine.streamPayment(frame.cursor - 1)).toEqual({ cursor: frame.cursor - 1 });
});

it('ends in a run in which nobody has money', async () => {
  const engine = createEngine();
  const value = {
    version: 1,
    id: 'poor',
    protocol: { id: 'pbft', replicas: 4 },
    workload: { source: 'inline', commands: [] },
  };
  const { frame } = good(await engine.open({ kind: 'json', value }, 'inline'));
  expect(await engine.streamPayment(frame.cursor)).toHaveProperty('problem');
});

it('a frame reads no more of a long log than of a short one, and is no larger', async () => {
  const session = createSession(null, limits);
  const engine = engineForSession(session);
  let moved = good(await engine.open({ kind: 'catalogue', id: 'pbft-log' }, 'inline'));
  const measure = async (payments: number) => {
    moved = await streamUntil(engine, moved, payments);
    const { recording, assembly } = session.run;
    const spies = [vi.spyOn(recording, 'event'), vi.spyOn(assembly.application, 'readOperation')];
    const frame = await engine.frame(moved.frame.cursor);
    const reads = spies.reduce((sum, { mock }) => sum + mock.calls.length, 0);
    for (const spy of spies) spy.mockRestore();
    return { reads, size: JSON.stringify(frame).length, events: recording.length / payments };
  };
  const short = await measure(32);
  const long = await measure(96);
  for (const key of ['reads', 'size', 'events']) expect(long[key], key).toBeLessThan(1.5 * short[key]);
}, 60_000);
