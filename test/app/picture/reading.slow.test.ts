/** Play holds each new caption until it can have been read, and plays routine without one. */
import { expect, it } from 'vitest';
import { createReader, followCaptions } from '../../../src/app/picture/caption/reading.ts';
import { captionText } from '../../../src/app/picture/caption/words.ts';
import { readingTime } from '../../../src/app/store/playback/caption-pause.ts';
import { sandboxPage } from '../../support/app/deck.ts';
import { DELIVER } from '../../support/app/narrated.ts';
import { sandbox } from '../../support/app/sandbox.ts';

it('each caption of the default run is held for 200 words a minute, and half as long at double speed', async () => {
  const { store, actions, pass } = sandboxPage();
  await actions.open({ kind: 'catalogue', id: 'first-light' });
  followCaptions(store);
  actions.setSpeed(2);
  const paces = new Map<number, number>();
  store.subscribe((state) => {
    const ms = readingTime(state);
    const words = captionText(state).split(' ').length;
    if (ms > 0) paces.set(state.frame.cursor, Math.round((words * 60_000) / ms));
  });
  actions.play();
  await pass(100);
  for (let seconds = 0; seconds < 60 && store.getState().mode === 'playing'; seconds++) await pass(1000);
  expect([...paces.values()]).toEqual(Array(6).fill(400));
});

it.each(['first-light', 'raft-first'])(
  'steady payments in %s become routine, until the leader crashes',
  async (id) => {
    const page = await sandbox(id);
    const read = createReader();
    const play = async (deliveries: number) => {
      const readings = [];
      while (readings.length < deliveries) {
        const { cursor } = await page.engine.streamPayment(page.now().frame.cursor);
        await page.press(page.engine.move(cursor, DELIVER));
        readings.push(read(page.now()));
      }
      return readings;
    };
    const steady = await play(24);
    expect(steady[0].ms).toBeGreaterThan(0);
    expect(steady.slice(12).filter(({ isRoutine, ms }) => isRoutine && ms === 0).length).toBeGreaterThan(9);
    await page.use('crash', page.now().frame.replicas[0].glyph.leaders[0]);
    expect((await play(12)).filter(({ ms }) => ms > 0).length).toBeGreaterThan(1);
  },
);
