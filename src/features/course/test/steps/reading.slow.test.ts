/** The way through beats: their addresses, Back, the progress, and the words that stand out. */
import { beforeEach, expect, it } from 'vitest';
import { coursePage, placeOf } from '../../../../../test/support/app/course.ts';
import { newStorage } from '../../../../../test/support/app/storage.ts';
import { BEATS } from '../../../../../test/support/beats.ts';
import { playLessonText } from '../../../../../test/support/course.ts';
import { cueAfter, cueBefore, shotAt } from '../../lessons/model/cues.ts';
import { backCue, rememberAnswer, toldShots } from '../../lessons/ui/given-answers.ts';
import { openStep } from '../../lessons/ui/lesson-actions.ts';
import { parseOutline } from '../../path/model/path.ts';
import { progressOf } from '../../path/ui/lesson-progress.ts';
import { findLetters, findTerm } from '../../script/model/caption.ts';

beforeEach(() => void newStorage());

const steps = await playLessonText(BEATS);
const at = (id: string, cue) => ({ ...placeOf(parseOutline({ id, text: BEATS }), cue.step), cue });

it('goes by one beat in both directions, and passes the explanation', () => {
  const cues = [
    { step: 1 },
    { step: 1, beat: 2 },
    { step: 1, ran: true },
    { step: 1, beat: 3 },
    { step: 2 },
    { step: 2, beat: 2 },
  ];
  expect(cues.map((cue) => cueAfter(steps[cue.step - 1], cue, 2))).toEqual([...cues.slice(1), null]);
  expect(cues.map((cue) => cueBefore(steps, cue))).toEqual([null, ...cues.slice(0, -1)]);
});

it('finds the question for an address without a beat, and the last beat for too high a number', () => {
  const [{ shot, answers, after }] = steps;
  const shown = [{ choice: 2 }, { choice: 2, ran: true }, { beat: 99 }].map((cue) =>
    shotAt(steps[0], { step: 1, ...cue }),
  );
  expect(shown).toEqual([shot, answers[1].shot, after[0]]);
});

it('goes back to the answer that was given, and reveals none that was not', async () => {
  const back = () => backCue(at('back', { step: 1, beat: 3 }), steps);
  expect(back()).toEqual({ step: 1, beat: 2 });
  await openStep(coursePage(), at('back', { step: 1, choice: 2, ran: true }));
  expect(back()).toEqual({ step: 1, choice: 2, ran: true });
});

it('tells nothing that follows a skipped question, and no solution for an unexpected action', async () => {
  const [later, [{ before, shot, answers, after }]] = [at('skip', { step: 2 }), steps];
  expect(toldShots(later, steps[0], 1)).toEqual([...before, shot]);
  expect(backCue(later, steps)).toEqual({ step: 1, beat: 2 });
  await openStep(coursePage(), at('skip', { step: 1, choice: 2, ran: true }));
  expect(toldShots(later, steps[0], 1)).toEqual([...before, shot, answers[1].shot, ...after]);
  expect(backCue(later, steps)).toEqual({ step: 1, beat: 3 });
  rememberAnswer(at('skip', { step: 1, choice: 4, did: 'crash:1', ran: true }));
  expect(toldShots(later, steps[0], 1)).toEqual([...before, shot, ...after]);
});

it('counts a step at its answer, or else at its last beat', async () => {
  const page = coursePage();
  for (const cue of [{ step: 1 }, { step: 1, choice: 1 }, { step: 1, beat: 3 }, { step: 2 }])
    await openStep(page, at('count', cue));
  expect(progressOf({ lesson: 'count' })).toEqual({});
  for (const cue of [
    { step: 1, choice: 1, ran: true },
    { step: 2, beat: 2 },
  ])
    await openStep(page, at('count', cue));
  expect(progressOf({ lesson: 'count' })).toEqual({ 1: 'right', 2: 'seen' });
});

it.each([
  ['A quorum backs B, not A.', 'BA'],
  ['A has won. A replica knows. A needs C’s block.', 'AAC'],
  ['A DAG has an ACK, z. B. by E-Mail.', ''],
  ['领导者提议A。', 'A'],
])('finds the letters in "%s"', (text, letters) => {
  expect(findLetters(text).map(({ word }) => word)).toEqual([...letters]);
});

it('finds a term with its ending, but not inside another word', () => {
  expect(findTerm('A block is Locked.', ['lock'])).toEqual({ word: 'Locked', at: 11 });
  expect(findTerm('pre-prepared', ['prepared'])).toBeNull();
  expect(findTerm('So f + 1 agree.', ['f + 1', '('])).toEqual({ word: 'f + 1', at: 3 });
});
