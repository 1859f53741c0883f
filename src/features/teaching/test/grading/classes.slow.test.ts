/**
 * Draws classes with equal names, other scripts, late and repeated hand-ins, copies and broken files. Each is
 * written as the four sites and a form would, graded, and read back from the gradebook by the site's key.
 */
import * as fc from 'fast-check';
import papa from 'papaparse/papaparse.min.js';
import { expect, it } from 'vitest';
import { DUE, type Person, SITES, type Submission } from '../../../../../test/support/course-sites.ts';
import { QUIET } from '../../../../../test/support/custom-challenge.ts';
import { handIn, TITLE } from '../../../../../test/support/grading.ts';
import { isSoak } from '../../../../../test/support/suite.ts';
import { accept } from '../../../../core/scenario/problem.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import { judge } from '../../../course/challenges/service/judge.ts';
import { readClassList } from '../../grading/model/class/class-list.ts';
import { NEW_COLUMN } from '../../grading/model/gradebook/column.ts';
import { buildGradebook } from '../../grading/model/gradebook/gradebook.ts';
import { buildRows } from '../../grading/model/rows.ts';
import { parseItems } from '../../grading/model/sources/files.ts';
import { formatInputCounts } from '../../grading/model/summary.ts';
import { collectHandIns } from '../../grading/service/collect.ts';

const RUNS = Number(process.env.RUNS ?? (isSoak ? 30 : 10));

const NAMES = [
  ['Wei', 'Wang'],
  ['Yang', 'Li'],
  ['Li', 'Yang'],
  ['Văn Hùng', 'Nguyễn'],
  ['Văn Hưng', 'Nguyễn'],
  ['María José', 'García López'],
  ['María', 'García'],
  ['Jörg', 'Müller'],
  ['Łukasz', 'Nowak'],
  ['Seán', "O'Neil-Roy"],
  ['Иван', 'Орлов'],
  ['伟', '张'],
  ['ليلى', 'حداد'],
  ['प्रिया', 'शर्मा'],
  ['=1+1', '<b>'],
];

/** What students type. */
const SPELLINGS: readonly ((person: Person) => string)[] = [
  ({ first, last }) => `${first} ${last}`,
  ({ first, last }) => `${last}, ${first}`.toUpperCase(),
  ({ first, last }) => `${first} ${last}`.normalize('NFD').replace(/[\u0300-\u036f]/g, ''),
  ({ first }) => first,
  ({ number }) => number,
  ({ login }) => login,
  ({ siteId }) => `Nickname${siteId}`,
];

const sent = fc.record({
  kind: fc.constantFrom('solved', 'solved', 'solved', 'failed', 'broken', 'comment', 'copy'),
  spelling: fc.nat(SPELLINGS.length - 1),
  isLate: fc.boolean(),
});
const classes = fc.array(fc.tuple(fc.constantFrom(...NAMES), fc.array(sent, { maxLength: 3 })), {
  minLength: 2,
  maxLength: 16,
  size: 'max',
});

const challenge = readChallenge({ id: 'quiet', text: QUIET });
const assignment = { challenges: [challenge], isSet: true };
const choices = { columns: new Map([['quiet', NEW_COLUMN]]), missing: 'zero', points: 1 };
const replays = new Map();

async function replay(found) {
  const { file } = found;
  const key = JSON.stringify(file);
  if (file.ok && !replays.has(key)) replays.set(key, await judge(file.value, challenge));
  return { ...found, challenge: file.ok ? challenge : undefined, grade: file.ok ? replays.get(key) : file };
}

function classOf(drawn): { people: Person[]; submissions: (Submission & { kind: string })[] } {
  const people = drawn.map(([[first, last]], at) => ({
    first,
    last,
    number: `${20260 + at}`,
    login: `u_${at}x`,
    siteId: 310 + at,
  }));
  const submissions = drawn.flatMap(([, all], at) =>
    all.map(({ kind, spelling, isLate }) => {
      const [person, friend] = [people[at], people[(at + 1) % people.length]];
      const file =
        kind === 'copy' ? handIn(friend.number) : handIn(SPELLINGS[spelling](person), kind !== 'failed');
      return { person, kind, isLate, file: kind === 'comment' ? null : file, isCutOff: kind === 'broken' };
    }),
  );
  return { people, submissions };
}

it.each(Object.entries(SITES))(
  '%s: every student has the right points, or is listed for a look',
  async (name, site) => {
    const seen = { students: 0, solvers: 0, openSolvers: 0, late: 0 };
    const check = async (drawn) => {
      const { people, submissions } = classOf(drawn);
      fc.pre(submissions.some(({ file }) => file !== null));
      const { bytes, count } = site.download(submissions);
      const found = await collectHandIns(parseItems('download.zip', accept(bytes)));
      const all = [];
      for (const item of found.value) all.push(await replay(item));
      const list = readClassList(site.exported(people)).value;
      const rows = buildRows(all, { assignment, list, due: DUE });

      const [total, ...parts] = formatInputCounts(rows).match(/\d+/g).map(Number);
      expect([total, parts.reduce((sum, part) => sum + part)]).toEqual([count, count]);

      const book = new TextDecoder(list.encoding).decode(
        buildGradebook(rows, list, assignment, choices).value.files[0].bytes,
      );
      const table = papa.parse(book.trim(), { header: true }).data.filter((row) => row[site.key]);
      const byKey = new Map(table.map((row) => [row[site.key], row]));
      expect([...byKey.keys()]).toEqual(people.map(site.keyOf).filter((key) => byKey.has(key)));

      const open = rows.filter(({ outcome }) => outcome === 'needs a look');
      for (const [at, person] of people.entries()) {
        const [points = '', late = ''] = Object.entries(byKey.get(site.keyOf(person)) ?? {}).flatMap(
          ([heading, cell]) => (heading.startsWith(TITLE) ? cell : []),
        );
        const solutions = submissions.filter(
          (submission) => submission.person === person && submission.kind === 'solved',
        );
        const isListed = open.some(({ student, candidates }) =>
          [student, ...candidates].includes(list.students[at]),
        );
        const isAlone = !people.some(
          (other) => other !== person && other.first === person.first && other.last === person.last,
        );
        // Where a site names a sender by name alone, a namesake's copy cannot be told from one's own hand-in.
        const isAmbiguous = !site.hasIds && !isAlone;
        if (solutions.length > 0)
          expect(points === '1' || (points === '' && isListed), `${at} is a solver`).toBe(true);
        else if (!isAmbiguous)
          expect(points === '0' || (points === '' && open.length > 0), `${at} is none`).toBe(true);
        // Canvas keeps its own marks, so the file for it has none.
        const isLate =
          name === 'Canvas'
            ? rows.some((row) => row.student === list.students[at] && row.points === 1 && row.late)
            : late === 'late';
        if (points === '1' && !isListed && !isAmbiguous && site.hasTimes)
          expect(isLate).toBe(solutions.every(({ isLate }) => isLate));
        seen.students += 1;
        seen.solvers += Number(solutions.length > 0);
        seen.openSolvers += Number(solutions.length > 0 && points === '' && !isAmbiguous);
        seen.late += Number(isLate);
      }
    };
    await fc.assert(fc.property(classes, check), { seed: 43, numRuns: RUNS });
    if (process.env.RUNS) console.log(name, seen);
    // Listing everybody for a look would be no grading. Only namesakes may all need one.
    expect(seen.openSolvers / seen.solvers).toBeLessThan(0.05);
    expect(seen.late > 0).toBe(site.hasTimes);
  },
);
