/** What one replica knows: crashed, cut off and slow look the same, and a liar is marked by evidence only. */

import { describe, expect, it } from 'vitest';
import { createEngine, type EngineApi } from '../../../src/engine/engine.ts';
import type { Moved, Problem } from '../../../src/session/open/call.ts';
import { examplesOf } from '../../support/fixtures.ts';

describe('from the seat of R2', () => {
  it('a crashed, a paused and a cut off replica look alike', async () => {
    const looks = [];
    for (const act of [
      { do: 'crash', replica: 3 },
      { do: 'pause', replica: 3 },
      { do: 'partition', groups: [[0, 1, 2], [3]] },
    ]) {
      const { engine, cursor } = await openScenario('fault-free', 200_000);
      const acted = expectMoved(await engine.intervene(cursor, act));
      const later = expectMoved(await engine.move(acted.frame.cursor, { kind: 'time', target: 800_000 }));
      const frame = await engine.setLocalView(2, later.frame.cursor);
      if ('problem' in frame) throw new Error(frame.problem);
      looks.push({ ...frame.replicas[3], cuts: frame.cuts, groups: frame.groups, links: frame.links });
    }
    expect(looks[0]?.heard?.at).toBeLessThan(300_000);
    expect(looks[1]).toEqual(looks[0]);
    expect(looks[2]).toEqual(looks[0]);
  });

  it('nothing of others is in flight, and its own messages have no fate', async () => {
    const { engine, cursor } = await openScenario('lossy-network', 0);
    const lost: unknown[] = [];
    for (let at = 1; at < 400; at++) {
      const { frame } = expectMoved(await engine.move(cursor, { kind: 'event', target: at }));
      lost.push(...frame.fates.filter(({ to, fate }) => to === 2 && fate === 'dropped'));
      const seen = await engine.setLocalView(2, frame.cursor);
      await engine.setLocalView(null, 0);
      if ('problem' in seen) throw new Error(seen.problem);
      expect(seen.inFlight.every(({ from }) => from === 2)).toBe(true);
      expect(seen.fates.every(({ to, fate }) => to === 2 && /^(taken|refused)$/.test(fate))).toBe(true);
      expect(seen.replicas.filter(({ id, glyph }) => id !== 2 && glyph !== null)).toEqual([]);
    }
    // Some never came, and nobody there was told.
    expect(lost.length).toBeGreaterThan(0);
  });

  it('a message of its own that is dropped, cut off or delivered looks the same, for as long', async () => {
    const looks = [];
    for (const act of [null, 'drop', 'cut', 'deliver'] as const) {
      const { engine } = await openScenario('proving-ground', 0);
      // R2 has broadcast its PREPARE; nobody has taken it in.
      let { frame } = expectMoved(await engine.move(0, { kind: 'event', target: 8 }));
      const flight = frame.inFlight.find(({ from, to }) => from === 2 && to === 3);
      if (act === 'cut') ({ frame } = expectMoved(await engine.intervene(8, { do: 'cut', from: 2, to: 3 })));
      else if (act !== null)
        ({ frame } = expectMoved(await engine.intervene(8, { do: act, message: flight?.id })));
      const seen = [];
      for (const target of [frame.at, frame.at + 10_000, frame.at + 19_999, frame.at + 20_000]) {
        const at = expectMoved(await engine.move(frame.cursor, { kind: 'time', target })).frame.cursor;
        const viewer = await engine.setLocalView(2, at);
        if ('problem' in viewer) throw new Error(viewer.problem);
        const own = viewer.inFlight.filter(({ summary }) => summary.type === 'PREPARE');
        seen.push(own.map(({ id, dueAt, unsure }) => [id, dueAt, unsure]));
        await engine.setLocalView(null, 0);
      }
      looks.push(seen);
    }
    expect(looks[0]?.map((own) => own.length)).toEqual([3, 3, 3, 0]);
    for (const look of looks) expect(look).toEqual(looks[0]);
  });

  it('a fate is known only once an answer has shown it', async () => {
    const { engine } = await openScenario('proving-ground', 0);
    const end = expectMoved(await engine.move(0, { kind: 'time', target: 90_000 })).frame.cursor;
    await engine.setLocalView(0, 8);
    const fate = async (cursor: number, id: string) => {
      const found = await engine.message(cursor, id);
      return 'problem' in found ? found.problem : found.fate;
    };
    expect(await fate(8, 'r0>1#1')).toEqual({ kind: 'sent', from: 0, to: 1, isAnswered: false });
    expect(await fate(end, 'r0>1#1')).toMatchObject({ kind: 'sent', isAnswered: true });
  });

  it('an equivocating primary is marked where both its statements are held, and nowhere else', async () => {
    const { engine } = await openScenario('equivocating-primary', 0);
    const early = expectMoved(await engine.move(0, { kind: 'time', target: 30_000 }));
    expect(early.frame.replicas[0]?.behaviour).toBe('equivocate');
    const seen = await engine.setLocalView(2, early.frame.cursor);
    expect('replicas' in seen && seen.replicas[0]?.behaviour).toBe('honest');
    const late = expectMoved(await engine.move(early.frame.cursor, { kind: 'time', target: 5_000_000 }));
    expect(late.frame.viewer).toBe(2);
    expect(late.frame.replicas.map(({ behaviour }) => behaviour)).toEqual(Array(4).fill('honest'));
    const atR1 = await engine.setLocalView(1, late.frame.cursor);
    expect('replicas' in atR1 && atR1.replicas.map(({ behaviour }) => behaviour)).toEqual([
      'convicted',
      'honest',
      'honest',
      'honest',
    ]);
  });

  it('why a run stops or ends is not told where a broken promise is why', async () => {
    for (const [id, at] of [
      ['fork-two-colluders', 0],
      ...examplesOf('fork').map((id) => [id, 200_000]),
    ] as const) {
      const { engine, cursor } = await openScenario(id, at);
      const truth = expectMoved(await engine.move(cursor, { kind: 'quiet' }));
      expect(truth.stopped).toMatchObject({ kind: 'broken', property: 'agreement' });
      await engine.setLocalView(2, cursor);
      const seen = expectMoved(await engine.move(cursor, { kind: 'quiet' }));
      expect(seen.frame.cursor).toBe(truth.frame.cursor);
      expect(seen.stopped).toEqual({ kind: 'unknown' });
      expect(JSON.stringify(seen)).not.toMatch(/is violated/);
    }
  });

  it('a letter stands only where the seat itself knows of two values', async () => {
    const { engine, cursor } = await openScenario('equivocating-primary', 100_000);
    for (const viewer of [1, 2, 3]) {
      const frames = [];
      for (let at = 1; at <= cursor; at++) {
        const frame = await engine.setLocalView(viewer, at);
        if ('problem' in frame) throw new Error(frame.problem);
        frames.push(frame);
      }
      // The PRE-PREPARE has come, and no vote yet: nobody here knows that R0 told others another value.
      const first = frames.find((frame) => frame.replicas[viewer]?.glyph?.slots.some(({ digest }) => digest));
      expect(first?.contested).toEqual([]);
      expect(frames.some(({ contested }) => contested.length > 0)).toBe(true);
    }
  });

  it('what is true comes back, and another session begins with it', async () => {
    const { engine, cursor } = await openScenario('fault-free', 100_000);
    const truth = await engine.frame(cursor);
    await engine.setLocalView(1, cursor);
    expect(await engine.setLocalView(null, cursor)).toEqual(truth);
    await engine.setLocalView(1, cursor);
    const again = expectMoved(await engine.open({ kind: 'catalogue', id: 'fault-free' }, 'inline'));
    expect(again.frame.viewer).toBeUndefined();
    expect(await engine.setLocalView(9, 0)).toEqual({ problem: expect.stringMatching(/0 to 3.*9/) });
  });
});

async function openScenario(id: string, until: number): Promise<{ engine: EngineApi; cursor: number }> {
  const engine = createEngine();
  const first = expectMoved(await engine.open({ kind: 'catalogue', id }, 'inline'));
  const { frame } = expectMoved(await engine.move(first.frame.cursor, { kind: 'time', target: until }));
  return { engine, cursor: frame.cursor };
}

function expectMoved(answer: Moved | Problem): Moved {
  if ('problem' in answer) throw new Error(answer.problem);
  return answer;
}

describe('questions from a seat', () => {
  it('a whole way is shown as one replica knows it, beside what is true', async () => {
    const { engine, cursor } = await openScenario('equivocating-primary', 60_000);
    const way = await engine.localFrames(2, cursor - 10, cursor, 5);
    if ('problem' in way) throw new Error(way.problem);
    expect(way.frames.map((frame) => frame.cursor).at(-1)).toBe(cursor);
    expect(way.frames.length).toBeLessThanOrEqual(5);
    for (const frame of way.frames) expect([frame.viewer, frame.faulty.now]).toEqual([2, []]);
    expect((await engine.frame(cursor)).viewer).toBeUndefined();
    expect(await engine.localFrames(7, 0, 5, 5)).toHaveProperty('problem');
  });

  it('are answered with what the replica can know', async () => {
    const { engine, cursor } = await openScenario('equivocating-primary', 2_000_000);
    const feed = await engine.feed(0, 50);
    const sent = feed.find(({ where }) => where === 3)?.event ?? 0;
    const acted = expectMoved(await engine.intervene(cursor, { do: 'crash', replica: 3 }));
    await engine.setLocalView(2, acted.frame.cursor);
    const seen = expectMoved(await engine.move(acted.frame.cursor, { kind: 'step' }));
    expect([seen.info.viewer, seen.info.marks, seen.info.undoes]).toEqual([2, [], 'the last action']);
    expect(seen.info.interventions.map(({ text }) => text)).toEqual([
      expect.stringMatching(/^[0-9a-f]{64}$/),
    ]);
    expect(await engine.verdicts(cursor)).toEqual([]);
    expect(await engine.replica(cursor, 0)).toEqual({ problem: expect.stringContaining('R0') });
    expect(await engine.replica(cursor, 2)).toMatchObject({ replica: 2 });
    expect(await engine.compareLedgers(cursor, 2, 1)).toHaveProperty('problem');
    expect(await engine.certificate(cursor, 1, 1, 1)).toHaveProperty('problem');
    expect(await engine.event(sent)).toEqual({ problem: expect.stringContaining('R2 knows') });
    const known = (await engine.feed(0, 400)).filter(({ where }) => where !== 'session');
    expect(known.length).toBeGreaterThan(10);
    expect(known.every(({ where }) => where === 2)).toBe(true);
    expect(await engine.accusations(cursor)).toEqual([]);
    await engine.setLocalView(1, cursor);
    expect((await engine.accusations(cursor)).map(({ replica }) => replica)).toContain(0);
    const found = await engine.search({ type: 'PREPARE' } as never);
    for (const at of found) expect(await engine.event(at - 1)).not.toHaveProperty('problem');
  });
});

describe('the list of what is allowed from a seat', () => {
  it('keeps lies and ways of other replicas back', async () => {
    const { engine, cursor } = await openScenario('proving-ground', 50_000);
    const sheetOf = (liar: number) => engine.lieSheet(cursor, { liar, message: `r${liar}>1#1` });
    expect(await sheetOf(3)).toHaveProperty('fields');
    await engine.setLocalView(2, cursor);
    const refused = { problem: "From R2's seat nobody can look into R3" };
    expect(await sheetOf(3)).toEqual(refused);
    expect(await engine.localFrames(3, 0, cursor, 3)).toEqual(refused);
    expect(await sheetOf(2)).toHaveProperty('fields');
  });

  it('gives the diagram what the seat took in or sent, however it is asked for', async () => {
    const { engine, cursor } = await openScenario('lossy-network', 300_000);
    const all = await engine.arrows(0);
    const cut = { fate: all.fate.filter((_, row) => all.sender[row] === 2), ends: all.endAt };
    expect(cut.fate).toContain(2);
    await engine.setLocalView(2, cursor);
    const rows = await engine.arrows(0);
    expect(rows.count).toBeLessThan(all.count);
    const own = [];
    for (let row = 0; row < rows.count; row++) {
      const [sender, receiver, fate] = [rows.sender[row], rows.receiver[row], rows.fate[row]];
      expect([sender, receiver]).toContain(2);
      if (sender === 2) own.push(fate);
      // What was lost on its way never came.
      else expect([0, 1]).toContain(fate);
      for (const column of [rows.endAt, rows.cursor])
        expect(column[row]).toBeGreaterThanOrEqual(column[row - 1] ?? 0);
      expect(rows.endAt[row]).toBeGreaterThanOrEqual(rows.sentAt[row] ?? 0);
    }
    expect(new Set(own)).toEqual(new Set([0]));
    const [first, rest] = [await engine.arrows(0, 7), await engine.arrows(7)];
    expect([...first.number, ...rest.number]).toEqual([...rows.number]);
    const marks = await engine.laneMarks(0);
    expect(new Set(marks.map(({ lane }) => lane))).toEqual(new Set([2]));
    const grown = expectMoved(await engine.move(cursor, { kind: 'time', target: 600_000 }));
    expect((await engine.arrows(rows.count)).count).toBeGreaterThan(0);
    await engine.setLocalView(null, grown.frame.cursor);
    expect((await engine.arrows(0)).count).toBeGreaterThan(all.count);
  });
});
