/** The thresholds that a lesson asks for are not told beforehand, neither on the ring nor in words. */
import { expect, it } from 'vitest';
import { hidesSomething, veiled } from '../../src/app/store/hooks/veil.ts';
import { type OpenStep, openStep, runStep, stillAsked } from '../../src/course/lessons/ui/lesson-actions.ts';
import { ringsOf } from '../../src/session/frames/focus.ts';
import { countWords } from '../../src/session/frames/text/glyphs.ts';
import { coursePage, good } from '../support/app/course.ts';

it('a threshold reads "?" from the first step on, until its question is answered', async () => {
  const page = coursePage();
  const ref = { lesson: 'one-decision' };
  const shown = async (open: OpenStep) =>
    veiled(good(await page.engine.frame(page.store.getState().cursor)), stillAsked(open).join(' '));
  const commitsAt = async (open: OpenStep, id: number) =>
    ringsOf((await shown(open)).replicas[id]?.glyph ?? null, 1).map(countWords)[1];
  const first = good(await openStep(page, ref, 1));
  expect((await shown(first)).clients[0]?.request?.asked).toBe(true);
  const asking = good(await openStep(page, ref, 5));
  expect(await commitsAt(asking, 0)).toMatch(/^1 of \?/);
  expect(hidesSomething(await shown(asking))).toBe(true);
  expect((await shown(asking)).replicas[2]?.waiting).toMatchObject({ needs: null, type: 'COMMIT' });
  const answered = good(await runStep(page, asking));
  expect(await commitsAt(answered, 2)).toMatch(/^3 of 3/);
  expect(stillAsked(answered)).toEqual(['REPLY']);
});
