/** Command lines of `grade` that a release answered rightly. Add rows, but never change their grades. */
import { expect, it } from 'vitest';
import { QUIET } from '../support/custom-challenge.ts';
import { grade, handIn, TITLE } from '../support/grading.ts';
import { parseCsv } from '../support/moodle.ts';

const list = (heading: string, cell = '') =>
  [`Name,ID,${heading}`, `Ada,7001,${cell}`, `Ben,7002,${cell}`, `Cy,7003,${cell}`].join('\n');
const canvas = (heading: string, cell = '') =>
  [
    `Student,ID,SIS Login ID,Section,${heading}`,
    'Points Possible,,,,10',
    ...['Ada,311,ada', 'Ben,312,ben', 'Cy,313,cy'].map((student) => `${student},A,${cell}`),
  ].join('\n');
const OTHER = 'Stop progress without breaking safety';

// Ada has solved the challenge, Ben has not, and Cy has sent nothing.
// A row has the release, a text in a warning, the gradebook, further flags, the filled column and its grades.
it.each([
  ['0.4.0', 'Cy', canvas(`${TITLE} (881)`), '', 5, '10,0,0'],
  ['0.4.0', 'Final exam', canvas('Final exam (881)'), '', 6, '1,0,0'],
  ['0.4.0', 'Final exam', canvas('Final exam (881)', '0'), '--points 5', 6, '5,0,0'],
  ['0.4.0', 'Essay', list('Essay [Total Pts: 10 Score] |4'), '', 4, '1,0,0'],
  ['0.4.0', 'Essay', list('Essay Points Grade <Numeric MaxPoints:10>'), '', 4, '1,0,0'],
  ['0.4.0', 'Essay', list('Assignment: Essay (Real)', '-'), '', 4, '1,0,0'],
  ['0.4.0', 'Attendance', list('Attendance (Real)', '-'), '', 4, '1,0,0'],
  ['0.4.0', '1 point', list('Lab (week 3)'), '--column 3', 3, '1,0,0'],
  ['0.4.0', '1 point', list('Lab [2026-10-01]'), '--column 3', 3, '1,0,0'],
  ['0.4.0', '1 point', list('Lab (due Oct 9)'), '--column 3', 3, '1,0,0'],
  ['0.4.0', '1 point', list('Lab (Autumn 2026)'), '--column 3', 3, '1,0,0'],
  ['0.4.0', '1 Punkt', list('Lab (1 Punkt)'), '--column 3', 3, '1,0,0'],
  ['0.4.0', 'Puntos', list(`${TITLE} [Puntos totales: 1 Puntuación] |4711`), '', 3, '1,0,0'],
  ['0.4.0', 'A-', list(`Assignment: ${OTHER} (Real)`, 'A-'), '--challenge stop-progress', 4, '1,0,0'],
  ['0.5.0', '1 point', canvas('Final exam (881)'), '--column new --missing keep', 6, '1,0,'],
  ['0.5.0', 'Cy', canvas('Homework 3 (881)'), '--column 5', 5, '10,0,0'],
])('keeps the grades of %s, and warns about %s (%#)', async (_, warning, book, flags, column, grades) => {
  const files = { a: handIn('Ada'), b: handIn('Ben', false), book };
  const { code, out, store } = await grade(
    files,
    ...`a b --gradebook book --out o ${flags}`.trim().split(' '),
  );
  expect(code).toBe(1);
  const students = parseCsv(store.get('o')).slice(-3);
  expect(students.map((cells) => cells[column - 1]).join()).toBe(grades);
  expect(out).toMatch(new RegExp(`^Warning: .*${warning}`, 'm'));
});

it('adds a column beside last week’s grades under a similar title, as 0.4.0 did', async () => {
  const files = {
    'quiet.txt': QUIET.replace(TITLE, `${TITLE}, part 2`),
    a: handIn('Ada'),
    book: canvas(`"${TITLE}, part 1 (881)"`, '7'),
  };
  const { out, store } = await grade(files, 'a', '--gradebook', 'book', '--out', 'o');
  expect(parseCsv(store.get('o'))[2].slice(4)).toEqual(['7', '1']);
  expect(out).toMatch(/^Warning: .*part 1/m);
});
