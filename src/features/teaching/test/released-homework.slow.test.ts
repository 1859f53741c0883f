/** The personal homework and the recorded challenges that teachers assigned with a release still count. */
import { afterEach, describe, expect, it } from 'vitest';
import { coursePage } from '../../../../test/support/app/course.ts';
import { restoreProgress } from '../../../../test/support/app/kept-progress.ts';
import { gradeFiles } from '../../../../test/support/grading.ts';
import { readFrozen } from '../../../../test/support/released.ts';
import { everyNth } from '../../../../test/support/suite.ts';
import { known } from '../../../assembly/known.ts';
import { handInsInLinks } from '../../course/challenges/model/hand-in-link.ts';
import { rulesId } from '../../course/challenges/model/versions.ts';
import { openGame } from '../../course/challenges/ui/game.ts';
import { player } from '../../course/challenges/ui/student.ts';
import { customId, forStudents } from '../../course/path/model/custom-file.ts';
import { textInLink } from '../../course/path/model/file-link.ts';
import { openBank } from '../banks/model/bank-challenge.ts';
import { readHomework } from '../banks/model/homework.ts';
import { homeworkRoute } from '../banks/ui/route.ts';
import { computeResult, parseWork } from '../sites/model/work.ts';

const recorded = readFrozen('recorded-challenges').filter(({ protocol }) => protocol in known.protocols);

afterEach(() => {
  player.name = '';
});

/** @param assignment the link or the name of the file with `text` */
async function expectGrade({ handIn, handInLink, grade }, text: string, assignment: string) {
  expect(handInsInLinks(handInLink)).toMatchObject([{ ok: true, value: handIn }]);
  const files = { handIn, 'assignment.txt': text };
  const { out } = await gradeFiles(files, 'handIn', '--challenge', assignment, '--json');
  expect(JSON.parse(out)).toMatchObject([grade]);
}

describe.each(readFrozen('homework'))('the homework $title of edition $edition', (frozen) => {
  const { id, title, text, link, students, browser, site } = frozen;
  const homework = readHomework(text);

  it('opens from its link, with its id', () => {
    expect(textInLink(homeworkRoute.read(link).value.file).value).toBe(text);
    expect(homework).toMatchObject({ id, title });
  });

  it('gives each student the same bank, with the same rules', () => {
    const today = students.map(({ name }) => {
      const challenge = openBank(homework, name);
      const { seed, rule, replicas, leader } = challenge.bank;
      return { name, seed, rule: rule.id, replicas, leader, rulesId: rulesId(challenge) };
    });
    expect(today).toEqual(students);
  });

  it.each(everyNth(frozen.submissions, 2))('keeps the grade of $handIn.handIn.name', (submission) =>
    expectGrade(submission, text, `https://example.org/${link}`),
  );

  it('is still solved in the student’s browser', async () => {
    restoreProgress(browser.localStorage);
    player.name = browser.student;
    const challenge = openBank(homework, browser.student);
    const game = await openGame(coursePage(), challenge, challenge.bank.seed);
    expect(game.standing.outcome).toBe('solved');
  });

  it('keeps its score and its submission on a course site', () => {
    const parts = [{ id, asks: null }];
    const work = parseWork(site.suspendData, parts, site.student);
    const { seed } = students.find(({ name }) => name === site.student);
    expect(computeResult(parts, work)).toEqual(site.result);
    expect(work.handIns).toMatchObject([{ handIn: { challenge: id, seed } }]);
  });
});

describe.each(recorded)('the challenge with $name, recorded in edition $edition', (frozen) => {
  const { id, text, link, submission } = frozen;

  it('opens from the students’ link, with its id', () => {
    const opened = textInLink(link).value;
    expect([opened, customId(opened)]).toEqual([forStudents(text), id]);
  });

  it('keeps the grade of its submission', () => expectGrade(submission, text, 'assignment.txt'));
});
