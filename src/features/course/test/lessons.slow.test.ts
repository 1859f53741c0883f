/** Plays every step of every built-in lesson with every answer, and checks what all lessons promise. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  isOnPicture,
  listGivenBalances,
  listMarkedSlots,
} from '../../../../test/support/app/lesson-pictures.ts';
import { stripShare } from '../../../../test/support/app/point-strip.ts';
import { chosenLessons, lessons, playLessonText } from '../../../../test/support/course.ts';
import { gapsOf, sharesOf, shotsOf } from '../../../../test/support/focus-gaps.ts';
import { formatLengths, pointsAboveChance, shownChoices } from '../../../../test/support/guessing.ts';
import { listBlanks, readBlanks, writeBlanks } from '../../../../test/support/lesson-blanks.ts';
import { lessons as releasedLessons } from '../../../../test/support/released.ts';
import { listMistakesDuring } from '../../../../test/support/runs/own-mistakes.ts';
import { findWrittenLies, gesturesFor } from '../../../../test/support/runs/tool-tasks.ts';
import { readLesson } from '../lessons/model/lesson.ts';
import type { PlayedStep } from '../lessons/model/played.ts';
import { withAttempt } from '../lessons/service/tools/attempt.ts';
import { FIRST_LESSON } from '../path/model/first-lesson.ts';

/** Digits that are part of a name or a formula. All others must come from the run. */
const NAMES =
  /\{[^}]*\}|\b[Rc]\d+\b|\b(account|oracle|layer|phase|slot|world|Figure)s? \d+( and \d+)?|§\S+|\b\d?f( \+ 1)?\b|\b2[q(]/gi;

const shares: number[] = [];
let balancesChecked = 0;
const choices = new Map<string, ReturnType<typeof shownChoices>>();

/** A learner reads 150 words a minute, watches each beat for 3 seconds, and thinks for 15 at a question. */
function estimateMinutes(steps) {
  const shots = steps.flatMap((step) =>
    shotsOf({ ...step, answers: step.answers.filter(({ isRight }) => isRight).slice(0, 1) }),
  );
  const asked = steps.filter(({ question }) => question);
  const texts = [
    ...shots.map(({ caption }) => caption),
    ...asked.flatMap(({ question, answers }) => [question, ...answers].map(({ text }) => text)),
  ];
  return texts.join(' ').split(' ').length / 150 + (3 * shots.length + 15 * asked.length) / 60;
}

afterAll(() => {
  if (shares.length === 0) return;
  const mean = Math.round((100 * shares.reduce((sum, share) => sum + share, 0)) / shares.length);
  const above = shares.filter((share) => share > 1 / 3).length;
  console.log(
    `In focus: ${mean} % of the marks on average, more than a third in ${above} of ${shares.length} pictures`,
  );
});

describe.each(chosenLessons)('$id', ({ id, number, text, minutes, licence, chapter, says }) => {
  const { head, steps } = readLesson(text);
  let all: PlayedStep[];
  let mistakesByRun: unknown[][];
  const tasks = new Map();
  beforeAll(async () => {
    mistakesByRun = await listMistakesDuring(async () => {
      all = await playLessonText(text, {}, tasks);
    });
    choices.set(id, shownChoices(all));
  }, 300_000);

  const released = releasedLessons.findLast((lesson) => lesson.id === id);
  it.runIf(released)('has the right answers that it was released with', () => {
    const right = readLesson(released.text).steps.map((old) => {
      const { answers } = all[steps.findIndex((step) => step.id === old.id)];
      return answers.flatMap(({ isRight }, at) => (isRight ? at + 1 : []));
    });
    expect(right).toEqual(released.right);
  });

  it('shows no violation that would be called a mistake in Quorumscope', () => {
    expect(mistakesByRun).not.toEqual([]);
    expect(mistakesByRun.flat()).toEqual([]);
  });

  it('lists the details of every picture, so that rewording changes none', () => {
    const shots = all.flatMap(({ before, shot, answers, proof, after }) => [
      ...[...before, shot, ...after],
      ...(proof?.lines ?? answers.map((answer) => answer.shot)),
    ]);
    const inferred = shots.filter(({ focus }) => focus?.details?.isInferred);
    expect(inferred.map(({ caption }) => caption)).toEqual([]);
  });

  it('draws what its captions name, and has it in focus', () => {
    shares.push(...sharesOf(all));
    expect(gapsOf(all)).toEqual([]);
  });

  it('draws each account whose balance a caption gives', async () => {
    const missing: string[] = [];
    for (const balance of listGivenBalances(steps, all)) {
      balancesChecked += 1;
      if (!(await isOnPicture(balance))) missing.push(`${balance.owner}: ${balance.shot.caption}`);
    }
    expect(missing).toEqual([]);
  });

  it('names the slot of the mark, if a caption gives the slots of a snapshot or a checkpoint', async () => {
    for (const shot of all.flatMap(shotsOf)) {
      const { caption } = shot;
      if (!/snapshot|checkpoint/.test(caption) || !/slots? \d/.test(caption)) continue;
      for (const slot of await listMarkedSlots(shot)) expect(caption).toContain(`slot ${slot}`);
    }
  });

  it('leaves most of a phone’s picture to the replicas, the log or the chain', () => {
    const crowded = all.flatMap(shotsOf).filter((shot) => stripShare(shot) > 0.36);
    expect(crowded.map((shot) => `${stripShare(shot).toFixed(2)} ${shot.caption}`)).toEqual([]);
  });

  it('plays, and each question has a wrong answer that the run refutes', () => {
    const asked = all.filter(({ question, answers }) => question !== null && answers[0].number === undefined);
    for (const { question, answers } of asked) {
      const right = answers.filter(({ isRight }) => isRight);
      const wrong = answers.filter(({ isRight }) => !isRight);
      // Any attempt completes a task that repeats an old trick against its repair.
      if (!question.text.startsWith('Try your trick again')) expect(wrong, question.text).not.toEqual([]);
      expect(new Set(answers.map((answer) => answer.text)).size, question.text).toBe(answers.length);
      // Two predictions must not both be right, unless they only point at different places.
      if (!question.isTask && right[0].replica === null && !right[0].mark)
        expect(right, question.text).toHaveLength(1);
    }
    expect(asked.filter(({ question }) => question.isTask)).not.toEqual([]);
    expect(asked.every(({ answers }) => answers[0].isRight)).toBe(false);
  });

  it.runIf(/^tools:/m.test(text))('has tasks that gestures with their tools solve', async () => {
    expect(tasks.size).toBe(text.match(/^tools:/gm).length);
    for (const [played, task] of tasks) {
      // steps/deliveries.slow.test.ts tries every order of these.
      if (played.hasDeliveries) continue;
      // steps/race.slow.test.ts tries every moment of these.
      if (played.race) continue;
      // opening.slow.test.ts tries every size of these.
      if (played.hasSizes) continue;
      // moves.slow.test.ts plays the positions of these.
      if (played.slider) continue;
      const did = gesturesFor(task.solution, task);
      const { answers, problem } = await withAttempt(played, task, did);
      expect(problem ?? answers[task.solution.index], did).toMatchObject({
        isRight: true,
        preview: expect.anything(),
      });
    }
  });

  it.runIf(/^tools: lie$/m.test(text))('starts a liar’s options with a selection that fails', async () => {
    for (const [played, task] of tasks) {
      if (played.lie === undefined) continue;
      const { did, choice } = played.lie.preselected;
      expect((await withAttempt(played, task, did)).answers[choice - 1].isRight, did).toBe(false);
    }
  });

  it('lets the learner lie in the picture, and never choose among written lies', () => {
    expect(all.flatMap((played, at) => findWrittenLies(played, steps[at], tasks.get(played)))).toEqual([]);
  });

  it('takes its numbers from the run', () => {
    const said = steps
      .filter(({ section }) => !section.lines.some(({ key }) => key === 'source'))
      .flatMap(({ before, say, answers, proof, after }) => [
        say,
        ...[...before, ...after].map((beat) => beat.say),
        ...(proof?.lines ?? answers).map(({ explain }) => explain),
      ]);
    expect(said.map(({ text }) => text).filter((line) => /\d/.test(line.replace(NAMES, '')))).toEqual([]);
  });

  it('shows the values that the search has recorded for its blanks', () => {
    const rows = steps.flatMap((step, at) => listBlanks(id, step, all[at]));
    if (process.env.GOLDEN === 'rewrite') writeBlanks(id, rows);
    expect(readBlanks(id), `GOLDEN=rewrite LESSONS=${number} npm test -- course/lessons`).toEqual(rows);
  });

  it('states the minutes that its words, beats and questions take', () => {
    const estimate = estimateMinutes(all.filter(({ isOptional }) => !isOptional));
    // The introduction's title promises its minutes, and they leave time for a beginner's wrong tries.
    const excess = id === FIRST_LESSON.id ? estimate - minutes : Math.abs(estimate - minutes);
    expect(excess, `${id} takes ${estimate.toFixed(1)} minutes`).toBeLessThan(1);
  });

  it('shows one view at a time, unless the ring stays for the learner’s action or for a point', () => {
    expect(
      all
        .filter((step) => step.tools === undefined && !shotsOf(step).some(({ point }) => point))
        .flatMap(shotsOf)
        .filter(({ show }) => ['both', 'ring and votes'].includes(show))
        .map(({ caption }) => caption),
    ).toEqual([]);
  });

  it('lets the learner act or answer in the picture', () => {
    expect(all.some(({ tools, answers }) => tools || answers[0]?.mark)).toBe(true);
  });

  it('has its card, its misconception and its licence', () => {
    expect([chapter, says]).not.toContain('');
    expect(licence).toBe('CC BY 4.0');
    expect(head.lines.map(({ key }) => key)).toContain('cures');
  });
});

it('no place and no length of an answer scores more than 5 points above chance', ({ skip }) => {
  const questions = [...choices.values()].flat();
  const points = pointsAboveChance(questions);
  const lengths = [...choices].map(([id, shown]) => `${id}: ${shown.map(formatLengths).join(' | ')}`);
  console.log(`Points above chance in ${questions.length} questions:`, points);
  // A few lessons are too small a sample, so they are only listed.
  if (choices.size < lessons.length) {
    console.log(lengths.join('\n'));
    skip();
  }
  expect(Math.max(...Object.values(points))).toBeLessThanOrEqual(5);
});

it.runIf(chosenLessons.length === lessons.length)('the check of balances finds them in the captions', () => {
  console.log(`Balances in captions: ${balancesChecked}`);
  expect(balancesChecked).toBeGreaterThan(30);
});

it('Home starts the first lesson, and each lesson has a place of its own', () => {
  expect(lessons[0]).toMatchObject(FIRST_LESSON);
  expect(new Set(lessons.map(({ number }) => number)).size).toBe(lessons.length);
});

describe.each([
  ['one-decision', 7],
  ['primary-dies', 6],
  ['wrong-balance', 7],
])('the released addresses of %s', (id, count) => {
  it.each([{ replicas: 7, seed: 3 }, { replicas: 5 }])('open with %o', async (variation) => {
    const steps = await playLessonText(lessons.find((lesson) => lesson.id === id).text, variation);
    expect(steps.length).toBeGreaterThanOrEqual(count);
    expect(steps[0].shot.session).toMatchObject({
      session: { scenario: { protocol: { replicas: variation.replicas } } },
    });
  });
});
