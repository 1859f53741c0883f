/** A frame says what is broken: from the very event on, and not to somebody who sits at one replica. */
import { beforeAll, describe, expect, it } from 'vitest';
import { findContradiction } from '../../../src/app/inspector/certificates/contradiction.tsx';
import { signersOf, votedValue } from '../../../src/app/inspector/certificates/quorums.ts';
import { createEngine, type EngineApi } from '../../../src/engine/engine.ts';
import { focusSlot } from '../../../src/session/frames/focus.ts';
import type { Moved } from '../../../src/session/open/call.ts';
import { good } from '../../support/pages.ts';
import { twoLiars } from '../../support/runs/two-liars.ts';

let engine: EngineApi;
let end: Moved;

beforeAll(async () => {
  engine = createEngine();
  good(await engine.open({ kind: 'json', value: twoLiars }, 'inline'));
  end = good(await engine.move(0, { kind: 'time', target: 1_000_000 }));
});

describe('where two honest replicas contradict each other', () => {
  it('the frame names them, their slot, the promise and the event', () => {
    const { broken, cursor } = end.frame;
    expect(broken).toMatchObject({
      property: 'agreement',
      headline: expect.stringContaining('slot 2'),
      kind: 'always',
      slot: 2,
      event: cursor - 1,
    });
    expect([...(broken?.replicas ?? [])].sort()).toEqual([1, 2]);
    expect(end.stopped).toEqual({ kind: 'broken', property: 'agreement', because: broken?.because });
  });

  it('the frame says whether rules were removed, so that nobody blames the protocol', async () => {
    const other = createEngine();
    good(await other.open({ kind: 'catalogue', id: 'bug-short-commit-quorum' }, 'inline'));
    const { frame } = good(await other.move(0, { kind: 'time', target: 1_000_000 }));
    expect(frame.broken?.faulty).toMatchObject({ missing: [expect.stringMatching(/^PB\d/)] });
    expect(end.frame.broken?.faulty).not.toHaveProperty('missing');
  });

  it('the evidence is the two certificates that contradict, whoever is named first', async () => {
    const { broken } = end.frame;
    if (broken === undefined) throw new Error('expected something broken');
    const pair = await findContradiction(engine, broken);
    expect(pair?.map(({ holder }) => holder)).toEqual(broken.replicas.map((id) => `held by R${id}`));
    expect(pair?.map(({ certificate }) => signersOf(certificate).length)).toEqual([3, 3]);
    const values = pair?.map(({ certificate }) => votedValue(certificate)) ?? [];
    expect(values[0]).not.toBe(values[1]);
    const letters = end.frame.contested.filter(({ digest }) => values.includes(digest));
    expect(letters.map(({ letter }) => letter).sort()).toEqual(['A', 'B']);
    expect(await findContradiction(engine, { ...broken, slot: 1 })).toBeNull();
    expect(await findContradiction(engine, { ...broken, replicas: [1] })).toBeNull();
  });

  it('nothing is broken one event before, nor from one seat', async () => {
    const before = good(await engine.frame(end.frame.cursor - 1));
    expect('broken' in before).toBe(false);
    const seat = good(await engine.setLocalView(1, end.frame.cursor));
    await engine.setLocalView(null, 0);
    expect('broken' in seat).toBe(false);
  });

  it('the stage goes to that slot', () => {
    expect(focusSlot(end.frame, null)).toBe(2);
    expect(focusSlot(end.frame, 1)).toBe(1);
  });
});
