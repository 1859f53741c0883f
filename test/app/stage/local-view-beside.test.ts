/** What a replica knows beside what is true: an answer that comes late is shown for nobody else. */

import { expect, it, vi } from 'vitest';
import type { WayBeside } from '../../../src/session/frames/way.ts';
import { createFakeEngine } from '../../support/app/fake-engine.ts';
import { flushPromises, pageOnFake } from '../../support/app/page-on-fake.ts';

it('an answer for one seat is not shown for another that was chosen meanwhile', async () => {
  const asked: { readonly viewer: number; readonly answer: (way: WayBeside) => void }[] = [];
  const localFrames = (viewer: number) =>
    new Promise<WayBeside>((answer) => {
      asked.push({ viewer, answer });
    });
  const { store, actions } = pageOnFake({ engine: { ...createFakeEngine(), localFrames } });
  await actions.open({ kind: 'catalogue', id: 'first-light' });
  const { frame } = store.getState();
  if (frame === null) throw new Error('expected an open run');
  void actions.setLocalViewBeside(1);
  await vi.dynamicImportSettled();
  void actions.setLocalViewBeside(2);
  await flushPromises();
  const shown = () => store.getState().beside?.way.map(({ viewer }) => viewer);
  for (const { viewer, answer } of asked) {
    answer({ frames: [{ ...frame, viewer }] });
    await flushPromises();
    expect(shown()).toEqual(viewer === 2 ? [2] : []);
  }
  expect(asked.map(({ viewer }) => viewer)).toEqual([1, 2]);
});
