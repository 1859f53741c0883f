/**
 * Every beat of a lesson plays, with every answer. It watches the page's store and clock, with motion on.
 */

import { beforeEach, expect, it } from 'vitest';
import { good, movingPage, placeOf, runAnswer, type Shown } from '../../../../test/support/app/course.ts';
import { newStorage } from '../../../../test/support/app/storage.ts';
import { sampleLessons } from '../../../../test/support/course.ts';
import { everyNth } from '../../../../test/support/suite.ts';
import { beatsOf, mainBeat } from '../lessons/model/cues.ts';
import type { Shot } from '../lessons/model/played.ts';
import { lessonCalls } from '../lessons/ui/calls.ts';
import { type OpenStep, openStep } from '../lessons/ui/lesson-actions.ts';

beforeEach(() => void newStorage());

const TICK_MS = 400;
/** No step takes longer than this. */
const MAX_MS = 24_000;

it.each(process.env.LESSONS ? sampleLessons : everyNth(sampleLessons, 2))('$id', async (lesson) => {
  const page = movingPage(TICK_MS);
  let moved = 0;
  async function expectPlayed(act: Promise<OpenStep | { problem: string }>, expected: Shot) {
    const shown = await page.watch(act);
    const open = good(await act);
    const { from, to, viewer, caption, startsRun, card } = expected;
    const where = `step ${open.place.step}: ${caption}`;
    const { landed } = page.store.getState();
    const cursor = page.store.getState().frame?.cursor ?? 0;
    expect([cursor, landed.cursor], where).toEqual([to, to]);
    const hasArrivals = (await page.engine.feed(from, to - from)).some(({ message }) => message !== null);
    if (!hasArrivals || (startsRun && card !== null && open.ran === null)) return open;
    const start = await page.engine.frame(from);
    const isBetween = (shot: Shown) => shot.cursor < to && (shot.cursor > from || shot.at > start.at);
    expect(shown.filter(isBetween), where).not.toEqual([]);
    expect(shown.length * TICK_MS, where).toBeLessThan(MAX_MS);
    const cursors = shown.map((shot) => shot.cursor);
    expect(cursors, where).toEqual([from, ...cursors.slice(1)].toSorted((a, b) => a - b));
    expect(new Set(shown.map((shot) => shot.viewer ?? null)), where).toEqual(new Set([viewer]));
    moved += 1;
    return open;
  }
  let open: OpenStep | null = null;
  for (let step = 1; step <= lesson.steps.length; step++) {
    const place = placeOf(lesson, step);
    const played = good(await lessonCalls(page.engine).lessonStep(lesson.text, {}, step));
    const show = async (cue: object, shot: Shot) => {
      open = await expectPlayed(openStep(page, { ...place, cue: { step, ...cue } }, open), shot);
    };
    for (const [index, beat] of beatsOf(played).entries()) {
      await show({ beat: index + 1 }, beat);
      if (index + 1 !== mainBeat(played)) continue;
      const asked = open;
      for (const [at, shot] of (played.proof?.lines ?? []).entries()) await show({ line: at + 1 }, shot);
      for (const chosen of asked.step.answers.toSorted((a, b) => Number(a.isRight) - Number(b.isRight)))
        open = await expectPlayed(runAnswer(page, asked, chosen), chosen.shot);
    }
  }
  expect(moved).toBeGreaterThan(0);
});
