/** The player shows no more frames than an eye follows, and nothing after it has stopped or ended. */
import { expect, it, vi } from 'vitest';
import { playClip } from '../../../src/app/store/playback/play-clip.ts';
import { createFakeEngine } from '../../support/app/fake-engine.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';

/** Plays twelve frames of one animation frame each. A slow engine waits for a call of `answer`. */
function playFrames({ messages = 0, isSlow = false } = {}) {
  let answer = () => {};
  const answered = new Promise<void>((resolve) => {
    answer = resolve;
  });
  if (!isSlow) answer();
  const inFlight = new Array(messages).fill(scriptedFrame(1).inFlight[0]);
  const frame = (cursor: number) => answered.then(() => ({ ...scriptedFrame(0), cursor, inFlight }));
  const page = pageOnFake({ engine: { ...createFakeEngine(), frame } });
  const keyframes = Array.from({ length: 13 }, (_, cursor) => ({ ms: 16 * cursor, cursor, at: cursor }));
  const shown: number[] = [];
  const onEnd = vi.fn();
  const stop = playClip(
    page,
    { keyframes, stills: [] },
    { onFrame: ({ cursor }) => shown.push(cursor), onEnd },
  );
  return { ...page, shown, onEnd, stop, answer };
}

it('leaves out frames that follow each other too fast', async () => {
  const { shown, onEnd, pass } = playFrames();
  await pass(300);
  expect(shown).toEqual([1, 5, 9]);
  expect(onEnd).toHaveBeenCalledOnce();
});

it('shows fewer frames if they hold many messages', async () => {
  const { shown, pass } = playFrames({ messages: 1000 });
  await pass(300);
  expect(shown).toEqual([1, 11]);
});

it('drops a frame that comes after a stop', async () => {
  const { store, onEnd, pass, stop, answer } = playFrames({ isSlow: true });
  await pass(48);
  stop();
  answer();
  await pass(300);
  expect(store.getState().frame).toBeNull();
  expect(onEnd).not.toHaveBeenCalled();
});

it('ends on time although the engine is slow, and drops the late frame', async () => {
  const { store, onEnd, pass, answer } = playFrames({ isSlow: true });
  await pass(208);
  expect(onEnd).toHaveBeenCalledOnce();
  answer();
  await pass(16);
  expect(store.getState().frame).toBeNull();
});
