/**
 * The pace of a move: how long each event takes on the screen. The lessons' highlights are in
 * src/features/course/test.
 */
import { expect, it } from 'vitest';
import { computePace, type PaceRequest } from '../../../src/session/playback/pace.ts';
import { scriptedPart } from '../../support/app/fake-script.ts';

/** Three messages leave at 20 ms, and all arrive at 40 ms. */
function planDelivery(request: Partial<PaceRequest> = {}, run = scriptedPart(2, 5)) {
  return computePace(run, { from: 2, to: 5, ...request }).keyframes;
}

/** No message travels, and a timer fires at this time. */
function timerAt(at: number) {
  return { ...scriptedPart(2, 5), events: [{ kind: 'replica', index: 2, at, input: { kind: 'timer' } }] };
}

it('shows a delay in a second, and the events of one instant one after the other', () => {
  expect(planDelivery()).toEqual([
    { ms: 0, cursor: 2, at: 20_000 },
    { ms: 1000, cursor: 3, at: 40_000 },
    { ms: 1150, cursor: 4, at: 40_000 },
    { ms: 1300, cursor: 5, at: 40_000 },
  ]);
});

it('keeps within the time that a press may take', () => {
  expect(planDelivery({ maxMs: 900 }).at(-1).ms).toBeCloseTo(900);
});

it('shortens a long wait', () => {
  expect(planDelivery({}, timerAt(420_000)).at(-1).ms).toBe(600);
});

it('begins at the time on the clock, but never before its frame or after its first event', () => {
  expect(planDelivery({ start: 35_000 }).slice(0, 2)).toEqual([
    { ms: 0, cursor: 2, at: 35_000 },
    { ms: 250, cursor: 3, at: 40_000 },
  ]);
  expect([0, 90_000].map((start) => planDelivery({ start })[0].at)).toEqual([20_000, 40_000]);
});

it('gives time to the events of the run beside, while its own frame stays', () => {
  const timesBeside = [20_000, 40_000, 40_000, 60_000, 420_000, 500_000];
  expect(planDelivery({ timesBeside }, timerAt(420_000))).toEqual([
    { ms: 0, cursor: 2, at: 20_000 },
    { ms: 1000, cursor: 2, at: 40_000 },
    { ms: 2000, cursor: 2, at: 60_000 },
    { ms: 2600, cursor: 3, at: 420_000 },
  ]);
});
