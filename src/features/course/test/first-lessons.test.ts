/** The main path through the course. The slow tests play every lesson and every challenge. */
import { expect, it } from 'vitest';
import { challenges, gradeFile, handInOf } from '../../../../test/support/challenges.ts';
import { lessons, playLessonText } from '../../../../test/support/course.ts';
import { gapsOf } from '../../../../test/support/focus-gaps.ts';
import { beginGame } from '../challenges/service/begin.ts';
import { runRehearsal } from '../challenges/service/play-solution.ts';

it.each(lessons.slice(0, 2))('$id plays to its end, and draws what its captions name', async (lesson) => {
  const steps = await playLessonText(lesson.text);
  expect(steps).toHaveLength(lesson.steps.length);
  expect(gapsOf(steps)).toEqual([]);
});

it('a challenge is solved, handed in and graded', async () => {
  const challenge = challenges.find(({ id }) => id === 'stop-progress');
  const solved = await runRehearsal(await beginGame(challenge), challenge.solution);
  const grade = await gradeFile(handInOf(solved, { name: 'Ada' }));
  expect(grade).toMatchObject({ solved: true, score: challenge.par });
});
