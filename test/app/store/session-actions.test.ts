/** What presses do to the store: moves, play, pause, acting in the past, problems. On the fake engine. */

import { describe, expect, it } from 'vitest';
import { flightProgress } from '../../../src/app/stage/messages/message-path.ts';
import { timeLeft } from '../../../src/app/store/playback/move-shown.ts';
import type { PlayheadMove } from '../../../src/session/playback/move.ts';
import { createFakeEngine } from '../../support/app/fake-engine.ts';
import { flushPromises, pageOnFake } from '../../support/app/page-on-fake.ts';
import { faultyWith } from '../../support/faulty.ts';

const FIRST_LIGHT = { kind: 'catalogue', id: 'first-light' } as const;

describe('opening', () => {
  it('shows the opened session, paused at its start', async () => {
    const { store, actions } = pageOnFake();
    expect(store.getState().mode).toBe('idle');
    expect(await actions.open(FIRST_LIGHT)).toBe(true);
    expect(store.getState()).toMatchObject({ mode: 'paused', frame: { cursor: 0 } });
    expect(store.getState().verdicts).toHaveLength(3);
  });

  it('keeps a tool that is picked while a run opens, and puts away one from the run before', async () => {
    const { store, actions } = pageOnFake();
    actions.pickTool('lie');
    await actions.open(FIRST_LIGHT);
    expect(store.getState().activeTool?.tool).toBe('lie');
    await actions.open(FIRST_LIGHT);
    expect(store.getState().activeTool).toBeNull();
    const opened = actions.open(FIRST_LIGHT);
    actions.pickTool('crash');
    await opened;
    expect(store.getState().activeTool?.tool).toBe('crash');
  });

  it('keeps the open session when the next one cannot be opened, and says why', async () => {
    const { store, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT, 5);
    expect(await actions.open({ kind: 'catalogue', id: 'nothing' })).toBe(false);
    expect(store.getState().frame.cursor).toBe(5);
    expect(store.getState().notices.scenario?.text).toContain('"nothing"');
  });

  it('removes the notice about a bad address when another session opens', async () => {
    const { store, actions } = pageOnFake();
    actions.notify('address', { tone: 'problem', text: 'The link is damaged.' });
    await actions.open(FIRST_LIGHT);
    expect(store.getState().notices).toEqual({});
  });

  it('removes the problems of the run before', async () => {
    const { store, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT);
    actions.notify('algorithm', { tone: 'problem', text: 'This option is unknown.' });
    await actions.open(FIRST_LIGHT);
    expect(store.getState().notices).toEqual({});
  });

  it('ignores what was meant for the run that it replaces', async () => {
    const { store, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT);
    const calls = [
      actions.open(FIRST_LIGHT),
      actions.restart(Promise.resolve({ replicas: 7 })),
      actions.intervene({ do: 'crash', replica: 0 }),
    ];
    actions.scrubTo(3);
    expect(await Promise.all(calls)).toEqual([true, false, false]);
    await flushPromises();
    expect(store.getState()).toMatchObject({ frame: { cursor: 0 }, info: { interventions: [] } });
    actions.scrubTo(4);
    await flushPromises();
    expect(store.getState().frame.cursor).toBe(4);
  });

  it('keeps an act if the next run cannot be opened', async () => {
    const { actions } = pageOnFake();
    await actions.open(FIRST_LIGHT);
    void actions.open({ kind: 'catalogue', id: 'nothing' });
    expect(await actions.intervene({ do: 'crash', replica: 0 })).toBe(true);
  });

  it('lets go of whoever the run before had a lie or a mailbox open for', async () => {
    const { store, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT);
    actions.openMailbox(6);
    actions.editLie({ liar: 6 });
    await actions.open(FIRST_LIGHT);
    expect(store.getState()).toMatchObject({ lieTarget: null, mailboxOf: null });
  });

  it('takes the sentence away when the same control succeeds', async () => {
    const { store, actions } = pageOnFake();
    await actions.open({ kind: 'catalogue', id: 'nothing' });
    await actions.open(FIRST_LIGHT);
    expect(store.getState().notices.scenario).toBeUndefined();
  });
});

describe('undo', () => {
  it('of nothing is a hint, and leaves with the next move', async () => {
    const { store, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT, 5);
    await actions.undo();
    expect(store.getState().notices.undo).toEqual({ tone: 'info', text: expect.stringContaining('undo') });
    await actions.move({ kind: 'round' });
    expect(store.getState().notices.undo).toBeUndefined();
  });
});

describe('moving', () => {
  it('goes by rounds and back to the same frame', async () => {
    const { store, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT);
    const start = store.getState().frame;
    for (const cursor of [1, 2, 5, 14, 26, 30]) {
      await actions.move({ kind: 'round' });
      expect(store.getState().frame.cursor).toBe(cursor);
    }
    await actions.move({ kind: 'start' });
    expect(store.getState().frame).toEqual(start);
  });

  it('lets time pass before the frame of the goal, with motion', async () => {
    const { store, clock, actions, pass } = pageOnFake({ reducedMotion: false });
    await actions.open(FIRST_LIGHT, 2);
    const arrived = actions.move({ kind: 'round' });
    await flushPromises();
    await pass(300);
    expect(store.getState().mode).toBe('moving');
    expect(clock.time()).toBeGreaterThan(20_000);
    expect(clock.time()).toBeLessThan(40_000);
    await pass(700);
    expect(await arrived).toBe(true);
    expect(store.getState()).toMatchObject({ mode: 'paused', frame: { cursor: 5 }, displayTime: 40_000 });
  });

  it('counts the wait for the engine as part of a move, but always shows something', () => {
    expect([0, 250, 5000].map((waited) => timeLeft(900, waited))).toEqual([900, 650, 300]);
  });

  it('shows marks half-way and flies nothing where less motion is asked for', async () => {
    const { store, clock, actions, pass } = pageOnFake({ reducedMotion: true, stillsMs: 400 });
    await actions.open(FIRST_LIGHT, 2);
    const shares = () => {
      const { frame } = store.getState();
      const when = { time: clock.time(), stepped: true };
      return [...new Set(frame?.inFlight.map((flight) => flightProgress(flight, when)))];
    };
    const arrived = actions.move({ kind: 'round' });
    await flushPromises();
    const seen: number[] = [];
    for (let ms = 0; ms < 500; ms += 16) {
      await pass(16);
      if (store.getState().frame.cursor === 2 && shares()[0] !== seen.at(-1)) seen.push(...shares());
    }
    expect(seen).toEqual([0, 0.5]);
    expect(await arrived).toBe(true);
    expect(store.getState()).toMatchObject({ mode: 'paused', frame: { cursor: 5 }, displayTime: 40_000 });
  });

  it('has what the diagram needs before the marks fly, and counts no further than the run', async () => {
    const { store, actions, pass } = pageOnFake({ reducedMotion: false });
    await actions.open(FIRST_LIGHT);
    const before = store.getState().info?.length ?? 0;
    const arrived = actions.move({ kind: 'event', target: 26 });
    await flushPromises();
    await pass(300);
    const { mode, reach, info } = store.getState();
    const cursor = store.getState().frame?.cursor ?? 0;
    expect(mode).toBe('moving');
    expect(reach).toBeGreaterThanOrEqual(26);
    expect(info?.length).toBe(before);
    expect(cursor).toBeLessThan(26);
    await pass(3000);
    await arrived;
    expect(store.getState().reach).toBe(store.getState().info?.length);
  });

  it('goes to the start for an event that lies before it', async () => {
    const engine = createFakeEngine();
    const { store, actions } = pageOnFake({ engine });
    await actions.open(FIRST_LIGHT, 14);
    const { info } = store.getState();
    if (info !== null) store.setState({ info: { ...info, start: 5 } });
    await actions.move({ kind: 'event', target: 2 });
    expect(store.getState().frame.cursor).toBe(5);
  });

  it('finishes a move at once when the next one is pressed', async () => {
    const { store, actions, pass } = pageOnFake({ reducedMotion: false });
    await actions.open(FIRST_LIGHT, 2);
    const first = actions.move({ kind: 'round' });
    await flushPromises();
    await pass(100);
    const second = actions.move({ kind: 'round' });
    expect(await first).toBe(true);
    await flushPromises();
    await pass(1100);
    await second;
    expect(store.getState().frame.cursor).toBe(14);
  });

  it('asks the engine only for the last place while the scrubber is dragged', async () => {
    const { store, engine, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT, 30);
    for (const cursor of [20, 10, 7]) actions.scrubTo(cursor);
    await flushPromises();
    expect(store.getState().frame.cursor).toBe(7);
    expect(engine.calls.filter((call) => call.includes('event'))).toHaveLength(1);
  });
});

describe('playing', () => {
  it('goes on by itself until nothing is left to happen', async () => {
    const { store, actions, pass } = pageOnFake();
    await actions.open(FIRST_LIGHT);
    actions.play();
    await flushPromises();
    expect(store.getState().mode === 'playing').toBe(true);
    await pass(10_000);
    expect(store.getState()).toMatchObject({ mode: 'paused', frame: { cursor: 30 } });
  });

  it('stands still where it is paused', async () => {
    const { store, clock, actions, pass } = pageOnFake({ reducedMotion: false });
    await actions.open(FIRST_LIGHT, 2);
    actions.play();
    await flushPromises();
    await pass(400);
    actions.pause();
    const stood = clock.time();
    await pass(2000);
    expect(store.getState().mode).toBe('paused');
    expect(clock.time()).toBe(stood);
    expect(stood).toBeGreaterThan(20_000);
  });

  it('goes on from the time at which it was paused', async () => {
    const { clock, actions, pass } = pageOnFake({ reducedMotion: false });
    await actions.open(FIRST_LIGHT, 2);
    actions.play();
    await pass(600);
    actions.pause();
    await pass(100);
    const times = [clock.time()];
    clock.subscribe(() => times.push(clock.time()));
    actions.play();
    await pass(200);
    expect(times.at(-1)).toBeGreaterThan(times[0]);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  });

  it.each([1 / 4, 1, 2])('shows a network delay in a second, divided by the speed %f', async (speed) => {
    const { clock, actions, pass } = pageOnFake({ reducedMotion: false });
    await actions.open(FIRST_LIGHT, 2);
    actions.setSpeed(speed);
    actions.play();
    await pass(800 / speed / 2);
    const before = clock.time();
    await pass(160);
    expect(clock.time() - before).toBeCloseTo(0.16 * speed * 20_000);
  });

  it('ends at a move, which does not wait for the end of the run', async () => {
    const { store, actions, pass } = pageOnFake({ reducedMotion: false });
    await actions.open(FIRST_LIGHT, 2);
    actions.play();
    await flushPromises();
    await pass(100);
    void actions.move({ kind: 'event', target: 1 });
    await pass(100);
    expect(store.getState()).toMatchObject({ mode: 'paused', frame: { cursor: 1 } });
  });

  it('holds when something is selected', async () => {
    const { store, actions, pass } = pageOnFake();
    await actions.open(FIRST_LIGHT);
    actions.play();
    await flushPromises();
    await pass(100);
    actions.select({ kind: 'replica', replica: 1 });
    expect(store.getState()).toMatchObject({ mode: 'paused', side: null });
  });
});

describe('a violation', () => {
  it('stops there, and opens nothing', async () => {
    const plain = createFakeEngine();
    const broken = {
      property: 'agreement',
      kind: 'always',
      promise: null,
      event: 13,
      replicas: [0, 1],
      because: 'two values',
      slot: 1,
      faulty: { ...faultyWith({ down: [2, 3] }), lied: false },
    } as const;
    const engine = {
      ...plain,
      move: async (cursor: number, move: PlayheadMove) => {
        const moved = await plain.move(cursor, move);
        if ('problem' in moved || moved.frame.cursor !== 14) return moved;
        return {
          ...moved,
          frame: { ...moved.frame, broken },
          stopped: { kind: 'broken', property: 'agreement', because: 'two values' } as const,
          info: { ...moved.info, ended: { kind: 'nothing-left' } as const },
        };
      },
    };
    const { store, actions, pass } = pageOnFake({ engine });
    await actions.open(FIRST_LIGHT, 2);
    actions.play();
    await flushPromises();
    await pass(6000);
    expect(store.getState()).toMatchObject({
      mode: 'stopped',
      frame: { cursor: 14 },
      side: null,
      panels: { timeline: false },
    });
  });
});

describe('acting', () => {
  it('acts at the playhead', async () => {
    const { store, engine, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT, 5);
    expect(await actions.intervene({ do: 'crash', replica: 3 })).toBe(true);
    expect(engine.calls).toContain('intervene 5 {"do":"crash","replica":3}');
    expect(store.getState().frame?.replicas[3]?.status).toBe('crashed');
  });

  it('acts at the frame on the screen during a move, and the move ends there', async () => {
    const { store, engine, actions, pass } = pageOnFake({ reducedMotion: false });
    await actions.open(FIRST_LIGHT, 2);
    const arrived = actions.move({ kind: 'event', target: 26 });
    await pass(1200);
    const { cursor } = store.getState().frame;
    expect(cursor).toBeGreaterThan(2);
    await actions.intervene({ do: 'crash', replica: 3 });
    await pass(2000);
    expect(await arrived).toBe(false);
    expect(engine.calls).toContain(`intervene ${cursor} {"do":"crash","replica":3}`);
    expect(store.getState()).toMatchObject({ mode: 'paused', frame: { cursor } });
  });

  it('does several parts as one act; the first refused one ends it', async () => {
    const { engine, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT, 5);
    const parts = [3, 2].map((replica) => ({ do: 'crash', replica }) as const);
    expect(await actions.interveneAll(parts)).toBe(true);
    const asked = engine.calls.filter((call) => call.startsWith('intervene'));
    expect(asked.map((call) => call.endsWith(' joins'))).toEqual([false, true]);
    expect(await actions.interveneAll([{ do: 'heal' }, { do: 'crash', replica: 1 }])).toBe(false);
    expect(engine.calls.filter((call) => call.startsWith('intervene'))).toHaveLength(3);
  });

  it('acts in the past without a question: the engine keeps the other future', async () => {
    const { store, engine, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT, 14);
    await actions.intervene({ do: 'crash', replica: 3 });
    await actions.move({ kind: 'start' });
    expect(await actions.intervene({ do: 'crash', replica: 2 })).toBe(true);
    expect(engine.calls.filter((call) => call.startsWith('intervene'))).toHaveLength(2);
    expect(store.getState().frame?.replicas.map((replica) => replica.status)).toEqual([
      'up',
      'up',
      'crashed',
      'up',
    ]);
  });

  it('puts a refusal beside the control that asked', async () => {
    const { store, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT);
    expect(await actions.intervene({ do: 'corrupt', replica: 1 }, 'message')).toBe(false);
    expect(store.getState().notices.message).toEqual({
      tone: 'problem',
      text: 'the fake engine does not know this',
    });
  });
});

describe('panels', () => {
  it('stay closed to the end of a run, and at an act', async () => {
    const { store, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT, 26);
    await actions.move({ kind: 'round' });
    await actions.intervene({ do: 'crash', replica: 3 });
    expect(store.getState()).toMatchObject({ side: null, panels: { timeline: false } });
  });

  it('show the message that one selects, and then the replica', () => {
    const { store, actions } = pageOnFake();
    actions.select({ kind: 'message', id: 'r0>1#1' });
    expect(store.getState().side).toBe('evidence');
    actions.select({ kind: 'replica', replica: 0 });
    expect(store.getState().side).toBeNull();
  });

  it('close if they belong to the run before', async () => {
    const { store, actions } = pageOnFake();
    await actions.open(FIRST_LIGHT);
    actions.coverStage('change');
    actions.editLie({ liar: 3 });
    actions.pinSlot(9);
    actions.setGoal({ kind: 'message', type: 'OF-ANOTHER-PROTOCOL' });
    await actions.open(FIRST_LIGHT);
    const { cover, side, lieTarget, pinnedSlot, goal } = store.getState();
    expect([cover, side, lieTarget, pinnedSlot, goal.kind]).toEqual([null, null, null, null, 'commit']);
    actions.showSide('events');
    await actions.open(FIRST_LIGHT);
    expect(store.getState().side).toBe('events');
  });
});
