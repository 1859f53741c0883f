/**
 * Every step of every lesson on the real engine: what is right is found on the run, so another run has other
 * answers.
 */
import { describe, expect, it } from 'vitest';
import { placeIn } from '../../src/course/frame/ui/lesson-place.ts';
import { lessons } from '../../src/course/lessons/model/lessons.ts';
import { openStep, runStep } from '../../src/course/lessons/ui/lesson-actions.ts';
import { type LessonRef, path } from '../../src/course/path/model/path.ts';
import { progressOf } from '../../src/course/path/ui/lesson-progress.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { coursePage, expectShort, good } from '../support/app/course.ts';
import { goldenWords } from '../support/golden-words.ts';

const says = goldenWords();
const engine = createEngine();

const step = async (ref: LessonRef, number: number) => good(await engine.lessonStep(ref, number));
const grade = async (ref: LessonRef, number: number, answer: number | null = null) =>
  good(await engine.gradeLesson(ref, number, answer));

const places = lessons.flatMap(({ id, steps }) => steps.map((_, at) => ({ id, number: at + 1 })));

describe.each([{}, { replicas: 7 }, { seed: 7 }])('with %o', (variant) => {
  it.each(places)('$id/$number offers right and wrong answers in short words', async ({ id, number }) => {
    const ref = { lesson: id, ...variant };
    const { text, question } = await step(ref, number);
    const { right, explanation } = await grade(ref, number);
    const offered = question.answers.map(({ value }) => value);
    expect(offered).toEqual(expect.arrayContaining([...right]));
    expect(question.ask === 'replica' ? Math.min(1, right.length) : right.length).toBe(1);
    expect(right.length).toBeLessThan(offered.length);
    for (const value of offered)
      expect((await grade(ref, number, value)).correct).toBe(right.includes(value));
    for (const words of [text, explanation, [question.text], question.answers.map((one) => one.text)])
      expectShort(words);
  });
});

describe('nothing is written down: another run has other answers', () => {
  it.each(places)('$id/$number', async ({ id, number }) => {
    const { text, question } = await step({ lesson: id }, number);
    const { right, explanation } = await grade({ lesson: id }, number);
    const answers = question.answers.map((one) => (right.includes(one.value) ? `[${one.text}]` : one.text));
    says([text.join(' '), answers.join(' / '), explanation.join(' ')].join(' | '));
  });

  it('with seven replicas every count is another one', async () => {
    const right = async (lesson: string, number: number) =>
      (await grade({ lesson, replicas: 7 }, number)).right;
    const counts = await Promise.all([2, 3, 4, 5, 6, 7].map((number) => right('one-decision', number)));
    expect(counts).toEqual([[36], [3], [3, 4, 5, 6], [5], [3], [84]]);
    expect(await right('primary-dies', 4)).toEqual([5]);
  });

  it('with another seed other replicas answer first', async () => {
    expect((await grade({ lesson: 'wrong-balance' }, 3)).explanation[0]).toContain('R0 and R2');
    expect((await grade({ lesson: 'wrong-balance', seed: 7 }, 3)).explanation[0]).toContain('R2 and R3');
  });
});

it('the path lists every lesson with its number of steps', () => {
  const listed = path.filter(({ guided }) => !guided).map(({ id, steps }) => [id, steps]);
  expect(listed).toEqual(lessons.map(({ id, steps }) => [id, steps.length]));
});

describe('on the page', () => {
  const ref = { lesson: 'primary-dies' };

  it('a step opens at its start, shows no later event, and runs to its breakpoint', async () => {
    const page = coursePage();
    await page.actions.open({ kind: 'catalogue', id: 'first-light' });
    const open = good(await openStep(page, ref, 4));
    expect(page.store.getState()).toMatchObject({
      cursor: open.view.start,
      info: { session: open.view.session },
    });
    expect(page.store.getState().info?.length).toBeLessThan(open.view.end);
    const ran = good(await runStep(page, { ...open, answer: 2 }));
    expect(page.store.getState().cursor).toBe(open.view.end);
    expect(ran.grade).toMatchObject({ correct: false, right: [3] });
    expect(progressOf(ref)).toEqual({ 4: 'wrong' });
    expect(good(await openStep(page, ref, 5, ran)).view.start).toBe(open.view.end);
  });

  it('a released address names its step, size and seed', () => {
    expect(placeIn('#/lesson/primary-dies/4?n=7&seed=3')).toMatchObject({
      ref: { ...ref, replicas: 7, seed: 3 },
      step: 4,
      presenting: false,
    });
    for (const rest of ['nothing', 'primary-dies/7', 'primary-dies/0', 'primary-dies?x=1'])
      expect(placeIn(`#/lesson/${rest}`)).toHaveProperty('problem');
  });
});

it('bad input is refused in a sentence', async () => {
  expect(await engine.lessonStep({ lesson: 'nothing' }, 1)).toEqual({
    problem: expect.stringContaining('"nothing"'),
  });
  for (const number of [0, 8, 1.5, Number.NaN])
    expect(await engine.gradeLesson({ lesson: 'one-decision' }, number, 1)).toHaveProperty('problem');
  for (const replicas of [3, 999])
    expect(await engine.lessonStep({ lesson: 'one-decision', replicas }, 1)).toHaveProperty('problem');
  expect(await grade({ lesson: 'one-decision' }, 2, Number.NaN)).toMatchObject({ correct: false });
  expect(await grade({ lesson: 'one-decision' }, 1, null)).toMatchObject({ correct: null });
});
