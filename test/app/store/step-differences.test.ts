/** Walking differences and found events, and what differs at one moment: small functions of the tools. */

import { describe, expect, it } from 'vitest';
import { filterParts } from '../../../src/app/parts/filter-words.ts';
import { foundAt, foundFrom } from '../../../src/app/store/actions/found.ts';
import { comparedWords, forkWords, walkedWords } from '../../../src/app/store/playback/branch-names.ts';
import {
  differenceAt,
  differenceFrom,
  moveToDifference,
  reachedDifferences,
} from '../../../src/app/store/playback/step-differences.ts';
import { NO_FILTER, toQuery } from '../../../src/app/store/state/filter.ts';
import { differingSeats } from '../../../src/app/tools/branches/differing.ts';
import type { BranchDifference } from '../../../src/session/branches/compare.ts';
import { divergenceWords, WITH_AND_WITHOUT } from '../../../src/session/branches/text/differences.ts';
import type { WhatDiffers } from '../../../src/session/frames/difference.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

const parting: BranchDifference = {
  at: 100_000,
  side: 'both',
  here: 51,
  there: 51,
  where: 3,
  what: { events: { here: 'R1 crashes.', there: 'R2 crashes.' } },
};
const later: BranchDifference = { ...parting, at: 120_000, side: 'there', here: 90, there: 60, where: 1 };
const last: BranchDifference = { ...parting, at: 140_000, side: 'here', here: 70, there: null, where: 2 };
const differences = [parting, later, last];

describe('differences of two branches', () => {
  it('are walked forwards in time, to where they begin on either side', () => {
    const before = { cursor: 40, at: 90_000 };
    expect(differenceFrom(differences, before, false)).toBe(parting);
    expect(moveToDifference(parting)).toEqual({ kind: 'event', target: 51 });
    const parted = { cursor: 51, at: 100_000 };
    expect(differenceAt(differences, parted)).toBe(parting);
    expect(differenceFrom(differences, parted, false)).toBe(later);
    // It happens there first: the open branch has no event then, so the clock is taken to that time.
    expect(moveToDifference(later)).toEqual({ kind: 'time', target: 120_000 });
    const between = { cursor: 58, at: 120_000 };
    expect(differenceAt(differences, between)).toBe(later);
    expect(differenceFrom(differences, between, false)).toBe(last);
    expect(differenceFrom(differences, { cursor: 70, at: 140_000 }, false)).toBeNull();
  });

  it('are walked back the same way', () => {
    expect(differenceFrom(differences, { cursor: 99, at: 200_000 }, true)).toBe(last);
    expect(differenceFrom(differences, { cursor: 70, at: 140_000 }, true)).toBe(later);
    expect(differenceFrom(differences, { cursor: 58, at: 120_000 }, true)).toBe(parting);
    expect(differenceFrom(differences, { cursor: 51, at: 100_000 }, true)).toBeNull();
  });

  it('of one instant are reached event by event', () => {
    expect(reachedDifferences(differences, { cursor: 50, at: 100_000 })).toBe(0);
    expect(reachedDifferences(differences, { cursor: 51, at: 100_000 })).toBe(1);
    expect(reachedDifferences(differences, { cursor: 69, at: 140_000 })).toBe(2);
  });

  it('are counted in words that say how far both are known', () => {
    const beside = { branch: 1, way: [], comparison: { shared: 50, until: 199_999, differences } };
    says(comparedWords(beside));
    expect(comparedWords({ ...beside, comparison: null })).toBe('Comparing …');
    says(walkedWords(differences, later, 0));
    says(walkedWords(differences, null, 300_000));
  });

  it.each<WhatDiffers>([
    { milestone: { does: 'accepts', client: 'c0', request: 4 }, here: 280_000, there: 720_000 },
    { milestone: { does: 'enters', replica: 1, view: 2, viewWord: 'epoch' }, here: null, there: 720_000 },
    {
      milestone: { does: 'executes', replica: 2, slot: 3 },
      here: 80_000,
      there: 80_000,
      outcomes: { here: 'no request', there: 'B' },
    },
  ])('say what happens when: $milestone.does', (what) => says(divergenceWords(what)));

  it('say what a replica does with and without a fault', () => {
    const forA = { type: 'PREPARE', value: 'A', to: [0, 3] };
    const viewChange = { type: 'VIEW-CHANGE', value: null, to: [0, 1, 3, 4] };
    const step = { replica: 2, at: 40_000 };
    for (const here of [null, forA, { ...forA, value: 'B' }, viewChange])
      says(divergenceWords({ ...step, sends: { here, there: forA } }, WITH_AND_WITHOUT));
    says(divergenceWords({ ...step, roots: { here: '1', there: '2' } }, WITH_AND_WITHOUT));
  });
});

describe('one moment of two branches', () => {
  it('names who differs, and in the weightiest thing', () => {
    const here = scriptedFrame(16, [3]);
    const found = differingSeats(here, scriptedFrame(16));
    expect(found.map(({ seat }) => seat)).toEqual([3]);
    says(found[0]?.words);
    expect(differingSeats(here, here)).toEqual([]);
  });

  it('tells a client that is answered from one that waits', () => {
    const found = differingSeats(scriptedFrame(30), scriptedFrame(16));
    expect(found.some(({ seat, words }) => seat === 'c0' && words.startsWith('c0: accepted 1 here, 0'))).toBe(
      true,
    );
  });
});

it('a branch says where it left another one', () => {
  const branch = {
    id: 2,
    current: true,
    from: 1,
    forkedAt: 120_000,
    forkedCursor: 50,
    length: 90,
    differs: '',
    acts: [],
  };
  says(forkWords(branch));
  expect(forkWords({ ...branch, from: null })).toBe('from the start');
});

describe('a search', () => {
  it('asks for what is filled in, and for nothing when nothing is', () => {
    expect(toQuery(NO_FILTER)).toBeNull();
    expect(toQuery({ ...NO_FILTER, words: '  ', slot: 'three' })).toBeNull();
    expect(toQuery({ ...NO_FILTER, type: 'routine' })).toBeNull();
    const filter = { ...NO_FILTER, type: 'PREPARE', sender: '2', receiver: 'c0', slot: '3', code: '*' };
    const query = { type: 'PREPARE', sender: 2, receiver: 'c0', slot: 3, code: '*' };
    expect(toQuery(filter)).toEqual(query);
    says(
      filterParts({ ...filter, end: '1', words: 'stale' })
        .map(({ text }) => text)
        .join(', '),
    );
  });

  it('is walked from the playhead, both ways', () => {
    const found = [4, 9, 20];
    expect([foundFrom(found, 9, false), foundFrom(found, 9, true)]).toEqual([20, 4]);
    expect([foundFrom(found, 20, false), foundFrom(found, 4, true)]).toEqual([null, null]);
    expect([foundAt(found, 9), foundAt(found, 10)]).toEqual([2, 0]);
  });
});
