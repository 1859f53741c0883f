/** The example lecture on the page's store, with a presenter's two keys. */

import { readFileSync } from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import { coursePage, good } from '../../../../test/support/app/course.ts';
import { newStorage } from '../../../../test/support/app/storage.ts';
import { playLessonText } from '../../../../test/support/course.ts';
import type { LessonPlace } from '../frame/ui/lesson-place.ts';
import { cueAfter, cueBefore, mainBeat, shotAt as shotOfStep, startOfBeat } from '../lessons/model/cues.ts';
import { type OpenStep, openStep } from '../lessons/ui/lesson-actions.ts';
import { type Cue, orderLessons, parseOutline } from '../path/model/path.ts';
import { getClipPlayer } from '../picture/ui/clip-player.ts';

beforeEach(() => void newStorage());

const id = 'crash-lie-fork';
const text = readFileSync(`src/features/course/files/lectures/${id}.lesson.txt`, 'utf8');
const steps = await playLessonText(text);
const after = (cue: Cue) => cueAfter(steps[cue.step - 1], cue, steps.length);
const before = (cue: Cue) => cueBefore(steps, cue);
const shotAt = (cue: Cue) => shotOfStep(steps[cue.step - 1], cue);

function walkCues(first: Cue, key: (cue: Cue) => Cue | null): Cue[] {
  const cues = [];
  for (let cue: Cue | null = first; cue !== null && cues.length < 100; cue = key(cue)) cues.push(cue);
  return cues;
}

const forwards = walkCues({ step: 1 }, after);

it('one key shows every beat and every right answer, and the other the same backwards', () => {
  const all = steps.flatMap(({ before, shot, answers, after }) => [
    ...before,
    shot,
    answers.find(({ isRight }) => isRight)?.shot ?? [],
    ...after,
  ]);
  expect(forwards.map(shotAt)).toEqual(all.flat());
  expect(walkCues(forwards.at(-1), before).map(shotAt)).toEqual(all.flat().reverse());
});

it.each([false, true])(
  'a wrong answer of the class runs; only a task then shows the right one: %s',
  (isTask) => {
    const step = steps.findIndex(({ question }) => question?.isTask === isTask) + 1;
    const { answers } = steps[step - 1];
    const choice = answers.findIndex(({ isRight }) => !isRight) + 1;
    const [, wrong, next] = walkCues({ step, choice }, after);
    expect(shotAt(wrong)).toBe(answers[choice - 1].shot);
    const following = steps[step - 1].after[0] ?? shotAt({ step: step + 1 });
    expect(shotAt(next)).toBe(isTask ? answers.find(({ isRight }) => isRight).shot : following);
    expect(before(wrong)).toEqual(startOfBeat(step, mainBeat(steps[step - 1])));
  },
);

it('the page shows the moment of each cue, through four scenarios and back', async () => {
  const page = coursePage();
  const outline = parseOutline({ id, text });
  const scenarios = new Set<string>();
  let open: OpenStep | null = null;
  for (const cue of [...forwards, ...forwards.toReversed()]) {
    const place = { outline, ref: { lesson: id }, step: cue.step, presenting: true, cue } as LessonPlace;
    open = good(await openStep(page, place, open));
    await getClipPlayer(page).finish();
    const { info } = page.store.getState();
    const cursor = page.store.getState().frame?.cursor ?? 0;
    expect([info.session, cursor]).toEqual([shotAt(cue).session, shotAt(cue).to]);
    scenarios.add(info.scenario.id);
  }
  expect(scenarios.size).toBe(4);
});

it('notes are paragraphs with blanks, and a lecture has no place in the course', async () => {
  const [{ notes }] = await playLessonText(
    '# T\n## S\nscenario: first-light\nnotes: {n}\nsay: A.\nnotes: <b>{quorum}',
  );
  expect(notes).toEqual(['4', '<b>3']);
  expect(orderLessons([{ id, text }])).toEqual([]);
});
