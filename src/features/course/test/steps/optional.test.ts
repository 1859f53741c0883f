/**
 * A step with `optional: yes` or `replaced: yes` has left the path of its lesson, but its link still opens
 * it.
 */
import { expect, it } from 'vitest';
import { newStorage } from '../../../../../test/support/app/storage.ts';
import { playLessonText } from '../../../../../test/support/course.ts';
import { encodeLink } from '../../../../core/scenario/links/encoding.ts';
import { parseLessonPlace, progressShares } from '../../frame/ui/lesson-place.ts';
import { cueBefore, cueOnPathAfter } from '../../lessons/model/cues.ts';
import { parseOutline } from '../../path/model/path.ts';
import { listedPositions } from '../../path/model/step-path.ts';
import { noteOutcome, openStep } from '../../path/ui/lesson-progress.ts';
import { loadLinkReader } from '../../path/ui/texts.ts';

const text = `# Shortened
## Old start
optional: yes
scenario: first-light
say: R0 leads.
## Start
scenario: first-light
say: R0 leads.
## Aside
optional: yes
do: crash R3
say: R3 is down.
## End
check: R3 is up
say: R3 is up.
## Old end
replaced: yes
say: R0 leads.
`;
const outline = parseOutline({ id: 'shortened', text });

it('skips optional steps and their runs in both directions', async () => {
  const steps = await playLessonText(text);
  const after = steps.map((step, at) => cueOnPathAfter(step, { step: at + 1 }, outline)?.step);
  const before = steps.map((_, at) => cueBefore(steps, { step: at + 1 })?.step);
  expect(after).toEqual([2, 4, 4, undefined, undefined]);
  expect(before).toEqual([undefined, undefined, 2, 2, 4]);
});

it('starts on the path, unless the link names a step', async () => {
  await loadLinkReader();
  const open = (step: string) => parseLessonPlace(`#/lesson/own${step}?file=${encodeLink(text)}`).step;
  expect(['', '/1', '/3'].map(open)).toEqual([2, 1, 3]);
});

it('lists a replaced step only while it is open', () => {
  expect(listedPositions(outline.steps, 2)).toEqual([2, 4, 1, 3]);
  expect(listedPositions(outline.steps, 5)).toEqual([2, 4, 1, 3, 5]);
});

it('fills the progress bar beside the path only with the steps that are done', () => {
  newStorage();
  const place = { outline, ref: { lesson: outline.id }, step: 5 };
  expect(progressShares(place, 1)).toEqual([0, 0]);
  noteOutcome(place.ref, 2, null);
  expect(progressShares(place, 1)).toEqual([1, 0]);
  expect(progressShares({ ...place, step: 4 }, 0.5)).toEqual([1, 0.5]);
});

it('is finished without the optional steps', () => {
  expect(openStep({ 2: 'seen' }, outline.steps)).toBe(4);
  expect(openStep({ 2: 'seen', 4: 'seen' }, outline.steps)).toBeNull();
});

it.each([
  ['maybe', '"yes" or "no"'],
  ['yes', 'a step that is not optional'],
])('refuses "optional: %s" in the only step', (word, expected) => {
  expect(() => parseOutline({ id: '', text: `# T\n## S\noptional: ${word}\nsay: Hello.` })).toThrow(expected);
});
