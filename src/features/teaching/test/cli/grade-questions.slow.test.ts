/** `grade --gradebook` asks for the column or the points, and writes no file that the site would ignore. */
import { expect, it } from 'vitest';
import { grade, handIn, TITLE } from '../../../../../test/support/grading.ts';
import { gradesIn, parseCsv } from '../../../../../test/support/moodle.ts';

const canvas = (heading: string, cell = '', possible = '10') =>
  `Student,ID,SIS Login ID,Section,${heading}\nPoints Possible,,,,${possible}\nAda,311,ada,A,${cell}`;
const list = (heading: string, cell = '') => `Nombre,ID,${heading}\nAda,7001,${cell}`;

async function run(book: string, ...args: string[]) {
  const { code, err, store } = await grade(
    { a: handIn('Ada'), book },
    'a',
    '--gradebook',
    'book',
    '--out',
    'o',
    ...args,
  );
  return { code, err, saved: store.has('o') ? parseCsv(store.get('o')).at(-1) : undefined };
}

it.each([
  [`Homework 3: ${TITLE} (881)`, canvas],
  ['Quorum left (881)', canvas],
  [`Blatt 3 – ${TITLE.toUpperCase()}`, list],
])('asks whether %s is the column, and takes either answer', async (heading, write) => {
  const book = write(heading);
  const { code, err, saved } = await run(book);
  expect([code, saved]).toEqual([2, undefined]);
  for (const part of [heading, '--column new']) expect(err).toContain(part);
  for (const [answer, filled] of [
    [heading, heading],
    ['new', TITLE],
  ]) {
    const flags = ['--gradebook', 'book', '--out', 'o', '--column', answer, '--points', '7'];
    const { store } = await grade({ a: handIn('Ada'), book }, 'a', ...flags);
    expect(gradesIn(store.get('o'), filled)).toMatch(/7$/);
  }
});

it.each([canvas('Quiz (7)', '8'), list('Notes'), list('Course total (Real)')])(
  'adds a column if no other may be meant',
  async (book) => {
    expect((await run(book)).saved.at(-1)).toBe('1');
  },
);

it('takes one --column for each challenge', async () => {
  const book = list('One,Two', ',');
  const both = ['--challenge', 'stop-progress', '--column', 'Two'];
  expect((await run(book, ...both, '--column', 'One')).saved).toEqual(['Ada', '7001', '', '1']);
  expect((await run(book, ...both)).err).toContain('--column');
  expect((await run(book, ...both, '--column', 'Two')).err).toContain('--column');
});

it.each([
  ' [Puntos totales: 20 Puntuación] |4711',
  ' [总分: 20 分数] |4711',
  ' <Numerisch MaxPunkte:20>',
  ' (20 Punkte)',
  ' /20',
  ' (week 3; 20 marks)',
  ' [النقاط: ٢٠] |4711',
])('asks for the points if the heading ends in %s', async (ending) => {
  const book = list(TITLE + ending);
  expect(await run(book, '--column', '3')).toEqual({
    code: 2,
    err: expect.stringContaining('--points'),
    saved: undefined,
  });
  expect((await run(book, '--column', '3', '--points', '20')).saved.at(-1)).toBe('20');
});

it.each([
  ['posted', canvas(`${TITLE} (881)`, 'N/A')],
  ['Necesita', list(TITLE, 'Necesita calificación')],
  ['Final Score', canvas('Final Score', '', '(read only)'), '--column', 'Final Score', '--points', '5'],
  [TITLE, canvas(`${TITLE} (881)`), '--column', 'new'],
])('saves no file that the site would ignore or misread, and names %s', async (cause, book, ...args) => {
  expect(await run(book, ...args)).toEqual({
    code: 2,
    err: expect.stringContaining(cause),
    saved: undefined,
  });
});
