/**
 * The lesson and challenge files of the releases still play, as a teacher's copies of them must. Their
 * right answers stay right, their menus keep their labels, and their hand-ins stay solved.
 */
import { afterAll, describe, expect, it } from 'vitest';
import { ROOT } from '../../scripts/run.mjs';
import { readChallenge } from '../../src/features/course/challenges/model/challenge.ts';
import { handInsInLinks } from '../../src/features/course/challenges/model/hand-in-link.ts';
import { beginGame } from '../../src/features/course/challenges/service/begin.ts';
import { judge } from '../../src/features/course/challenges/service/judge.ts';
import { listOffers } from '../../src/features/course/challenges/service/offers.ts';
import { readEarlierTexts } from '../../src/features/course/cli/course-text.ts';
import { replaySubmission } from '../../src/features/teaching/grading/service/replay.ts';
import { parseStage } from '../../src/features/workshop/model/parse-stage.ts';
import { challenges as builtIn } from '../support/challenges.ts';
import { unload } from '../support/cli/custom-protocols.ts';
import { lessons as builtInLessons, playLessonText } from '../support/course.ts';
import { challenges, lessons, readFrozen } from '../support/released.ts';
import { everyNth, oneOfEach } from '../support/suite.ts';
import { judge as judgeCode, readStage } from '../support/workshop.ts';

const stages = readFrozen('stages');
/**
 * src/features/course/test/lessons.slow.test.ts plays the texts that are still built in, and compares their
 * right answers.
 */
const earlier = lessons.filter(({ text }) => !builtInLessons.some((lesson) => lesson.text === text));
/** The oldest text of a lesson differs most from today's, so CI plays a sixth of those. */
const oldest = oneOfEach(earlier, ({ id }) => id);
const played = everyNth(oldest, 6);

afterAll(unload);

it.each(played)('$id of edition $edition plays, with the same right answers', async ({ text, right }) => {
  const steps = await playLessonText(text);
  expect(steps.map(({ answers }) => answers.flatMap(({ isRight }, at) => (isRight ? at + 1 : [])))).toEqual(
    right,
  );
});

describe.each(oneOfEach(challenges, ({ id }) => id))(
  '$id of edition $edition',
  ({ id, text, title, offers, handIn, handInLink, score }) => {
    const released = readChallenge({ id, text });
    const current = builtIn.find((challenge) => challenge.id === id);

    it('keeps its title and the labels of its menus', async () => {
      expect(released.title).toBe(title);
      const game = await beginGame(released, released.seed === 'fixed' ? undefined : handIn.handIn.seed);
      expect((await listOffers(game)).map(({ turn }) => turn)).toEqual(expect.arrayContaining(offers));
    });

    it.skipIf(id === 'example-of-the-manual')('is still built in, so grading needs no file', () => {
      expect(builtIn.map((challenge) => challenge.id)).toContain(id);
    });

    it('is solved by its hand-in, as a file and as a link', async () => {
      expect(handInsInLinks(handInLink)).toMatchObject([{ ok: true, value: handIn }]);
      const grade = { ok: true, value: { solved: true, score } };
      expect(await judge(handIn, released)).toMatchObject(grade);
      if (current === undefined || current.text === text) return;
      const loadEarlierTexts = () => readEarlierTexts(ROOT, id).map(readChallenge);
      const replayed = await replaySubmission(handIn, current, { judge, loadEarlierTexts });
      expect(replayed).toMatchObject({ grade, challenge: { title } });
    });
  },
);

it.each(
  everyNth(
    oneOfEach(stages, ({ id }) => id),
    3,
  ),
)('stage $id of edition $edition: its solution still passes', async ({ id, text }) => {
  for (const version of new Set([text, readStage(id).text]))
    expect((await judgeCode(version, parseStage(text).value.solution)).status).toBe('passed');
});
