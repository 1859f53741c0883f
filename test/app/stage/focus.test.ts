/**
 * Which slot the stage speaks about when replicas are not all at the same place, and how votes are counted.
 */
import { describe, expect, it } from 'vitest';
import { rootMarks } from '../../../src/app/stage/glyphs/root-mark.ts';
import type { ReplicaGlyph, Ring } from '../../../src/core/kernel/present.ts';
import { focusSlot } from '../../../src/session/frames/focus.ts';
import type { Frame, ReplicaFrame } from '../../../src/session/frames/frame.ts';
import { countText, countWords, shortCount } from '../../../src/session/frames/text/glyphs.ts';
import { phasesSentence } from '../../../src/session/frames/text/state.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';

/** A replica that has executed up to a slot and works on others. */
function seat(id: number, executed: number, open: readonly number[], more: Partial<ReplicaFrame> = {}) {
  const [replica] = scriptedFrame(1).replicas;
  if (replica?.glyph == null) throw new Error('expected a live replica, found none');
  const slots = open.map((slot) => ({ slot, phase: 'prepared', level: 2, digest: 'aa', rings: [] }) as const);
  const glyph: ReplicaGlyph = { ...replica.glyph, executedSlot: executed, slots };
  return { ...replica, id, glyph, root: `root at ${executed}`, ...more };
}

function world(...replicas: readonly ReplicaFrame[]): Frame {
  return { ...scriptedFrame(1), replicas };
}

describe('the focus slot', () => {
  const lagging = world(seat(0, 0, [1, 2, 5]), seat(1, 4, [5, 6]), seat(2, 4, [5]), seat(3, 4, [5]));

  it('is the one that most correct replicas work on, not the one where a recovered replica is stuck', () => {
    expect(focusSlot(lagging, null)).toBe(5);
    expect(phasesSentence(lagging)).toMatch(/slot 5.*R3.*prepared/);
    expect(rootMarks(lagging)[0]).toEqual({ kind: 'behind', slots: 4 });
  });

  it('stays at a slot until more than half have executed it', () => {
    expect(focusSlot(world(seat(0, 1, [2]), seat(1, 1, [2]), seat(2, 0, [1]), seat(3, 0, [1])), null)).toBe(
      1,
    );
    expect(focusSlot(world(seat(0, 1, [2]), seat(1, 1, [2]), seat(2, 1, [2]), seat(3, 0, [1])), null)).toBe(
      2,
    );
  });

  it('does not follow a liar, nor a replica that is down', () => {
    const liar = { behaviour: 'equivocate' };
    const down = { status: 'crashed', glyph: null, root: null } as const;
    const frame = world(seat(0, 4, [5]), seat(1, 0, [90], liar), seat(2, 4, [5]), {
      ...seat(3, 0, []),
      ...down,
    });
    expect(focusSlot(frame, null)).toBe(5);
  });

  it('goes to the slot of a lie: where most honest ones are, or will be once they hear the liar', () => {
    const liar = seat(0, 0, [1], { behaviour: 'equivocate' });
    const split = world(liar, seat(1, 0, [1]), seat(2, 0, [2]), seat(3, 0, [2]));
    expect(focusSlot(split, null)).toBe(2);
    const [first] = scriptedFrame(5).inFlight;
    if (first === undefined) throw new Error('expected something in flight, found nothing');
    const toSlot = (to: number, slot: number) => {
      return { ...first, from: 0, to, summary: { ...first.summary, slot, view: 0 } };
    };
    const done = [1, 2, 3].map((id) => seat(id, 1, []));
    const told = { ...world({ ...liar, ...seat(0, 1, [2]), behaviour: 'equivocate' }, ...done) };
    expect(focusSlot(told, null)).toBe(1);
    expect(focusSlot({ ...told, inFlight: [toSlot(1, 2), toSlot(2, 3), toSlot(3, 3)] }, null)).toBe(3);
    const honest = {
      ...told,
      replicas: told.replicas.map((replica) => ({ ...replica, behaviour: 'honest' })),
    };
    expect(focusSlot({ ...honest, inFlight: [toSlot(1, 3)] }, null)).toBe(2);
  });

  it('is the last executed one when nothing is open, and what the user pinned', () => {
    expect(focusSlot(world(seat(0, 2, [3]), seat(1, 4, []), seat(2, 4, []), seat(3, 4, [])), null)).toBe(4);
    expect(focusSlot(lagging, 2)).toBe(2);
  });
});

describe('counts beside a ring', () => {
  const ring: Ring = {
    label: 'PREPARE',
    hue: 'vote1',
    segments: ['heard', 'own', 'none', 'none'],
    proposer: 0,
    count: 2,
    threshold: 3,
  };

  it('say that the proposal counts as its sender’s vote', () => {
    expect(countText(ring)).toBe('2/3 with\u00a0R0');
    expect(countWords(ring)).toMatch(/^2 of 3/);
    expect(countText({ ...ring, segments: ['none', 'own', 'none', 'none'], count: 1 })).toBe('1/3');
    expect(countText({ ...ring, hue: 'change' })).toBe('2/3');
    expect(shortCount(ring)).toBe('2/3');
  });

  it('never show more than is needed without a word for it', () => {
    const all = { ...ring, segments: ['heard', 'own', 'heard', 'heard'], count: 4 } as const;
    expect(shortCount(all)).toBe('3/3');
    expect(countText(all)).toBe('3/3 with\u00a0R0');
    expect(countWords(all)).toMatch(/^3.*1 more/);
  });
});
