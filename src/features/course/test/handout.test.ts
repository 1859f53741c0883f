/** Which beats of a step share a picture on paper, and which are printed only with the answers. */
import { expect, it } from 'vitest';
import { playLessonText } from '../../../../test/support/course.ts';
import { rowsOf } from '../handout/model/rows.ts';

it('prints a picture where it changes, and keeps the beats after a question for the answers', async () => {
  const [step] = await playLessonText(`# Paper
## Step
scenario: first-light
say: One.
say: Two.
until: c0 is answered
say: Three.
ask: How many are there?
answer: n
explain: So.
say: Four.`);
  const { opening, afterProof, afterAnswer } = rowsOf(step);
  const texts = (rows) => rows.map(({ shots }) => shots.map(({ caption }) => caption));
  expect([opening, afterProof, afterAnswer].map(texts)).toEqual([
    [['One.', 'Two.'], ['Three.']],
    [],
    [['Four.']],
  ]);
});
