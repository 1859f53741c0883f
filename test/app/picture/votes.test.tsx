/** The table of votes for two rival values, on the real engine. */
import { expect, it } from 'vitest';
import { createEngine } from '../../../src/engine/engine.ts';
import { findVoteSplit, Votes } from '../../../src/features/course/picture/ui/votes.tsx';
import type { Frame } from '../../../src/session/frames/frame.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { markup, textOf } from '../../support/app/render.ts';

async function frameAt(id: string, ms: number, viewer: number | null = null): Promise<Frame> {
  const { store, actions } = pageOnFake({ engine: createEngine() });
  await actions.open({ kind: 'catalogue', id });
  await actions.move({ kind: 'time', target: ms * 1000 });
  await actions.setLocalView(viewer);
  const { frame } = store.getState();
  if (frame === null) throw new Error(`${id} did not open`);
  return frame;
}

const votersByCamp = (frame: Frame) => findVoteSplit(frame)?.camps.map(({ voters }) => voters.join(''));

it('finds only liars in both quorums of a fork, and names them only if it is told to', async () => {
  const frame = await frameAt('fork-two-colluders', 80);
  expect(findVoteSplit(frame)).toMatchObject({ slot: 1, needed: 3 });
  expect(votersByCamp(frame)).toEqual(['012', '013']);
  const named = await markup(<Votes namesLiars />, { frame });
  expect(named.match(/is-in-both|is-quorum/g)).toHaveLength(4);
  expect(textOf(named)).toContain('R1 liar A B R2 honest A R3 honest B');
  expect(await markup(<Votes />, { frame })).not.toMatch(/liar|honest|is-in-both/);
});

it('shows one replica only the votes that it holds, and not what the rival value pays', async () => {
  const frame = await frameAt('fork-two-colluders', 80, 2);
  expect(votersByCamp(frame)).toEqual(['012', '3']);
  expect(findVoteSplit(frame)?.camps.map(({ name }) => name.includes('USD'))).toEqual([true, false]);
});

it('counts one quorum after one lie, and nothing before a slot has two values', async () => {
  expect(votersByCamp(await frameAt('lie-equivocate-1-2', 60))?.sort()).toEqual(['012', '03']);
  expect(votersByCamp(await frameAt('first-light', 60))).toBeUndefined();
});
