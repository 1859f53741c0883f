/** A time is read whole or reported, and a submission is late only if its times prove that. */
import { expect, it } from 'vitest';
import { zipOf } from '../../../../../test/support/files.ts';
import { grade, handIn, linkOf } from '../../../../../test/support/grading.ts';
import { moodleFile } from '../../../../../test/support/moodle.ts';
import { isAfter, readTime } from '../../grading/model/sources/time.ts';

/** It replaces the usual challenge, because Moodle's files were made for this one. */
const MOODLE_CHALLENGE = { 'quiet.txt': moodleFile('depose.challenge.txt') };

it.each([
  ...['PM', 'p.m.', 'p. m.', 'P.M', 'nachm.', 'μ.μ.', 'م'].map((half) => `2026/10/01 9:30:00\u202f${half}`),
  '2026-10-01T21:30:59.123',
  '2026-10-01-21-30-00',
  '2026/10/01 下午9:30:00',
  '2026. 10. 1. 오후 9:30',
  '1.10.2026 21:30',
  '1.10.2026 klo 21.30',
  'Oct 1, 2026 930 PM',
  '9:30pm, October 1st, 2026',
  'Thursday, 1 October 2026, 9:30 PM',
  'Donnerstag, 1. Oktober 2026, 21:30 Uhr',
  'jeudi 1er octobre 2026, 21 h 30',
  'quinta-feira, 1 out. 2026, 21:30',
  '2026年 10月 1日(木曜日) 21:30',
])('reads %s', (text) => expect(readTime(text)).toBe('2026-10-01 21:30'));

it.each([
  ['2026-10-01', '2026-10-01 23:59'],
  ['Oct 1, 2026 1205 AM', '2026-10-01 00:05'],
  ['Oct 1, 2026 105 PM', '2026-10-01 13:05'],
  ['2026-10-01 12 p.m.', '2026-10-01 12:00'],
  ['2026/10/01 12:30:00 a.m. EST', '2026-10-01 00:30 EST'],
  ['2026/10/01 1:00:00 PM GMT+1', '2026-10-01 13:00 UTC+01:00'],
  ['2026-10-01T13:00-05:00', '2026-10-01 13:00 UTC-05:00'],
  ['2026-10-01T13:00:00Z', '2026-10-01 13:00 UTC'],
  ['10/13/2026 13:00', '2026-10-13 13:00'],
  ['13/10/2026 13:00', '2026-10-13 13:00'],
  ['29 Feb 2028 AoE', '2028-02-29 23:59 AOE'],
])('reads %s as %s, and reads that again', (text, time) => {
  expect([readTime(text), readTime(time)]).toEqual([time, time]);
});

it.each([
  '10/1/2026 13:00',
  '2026-13-01 10:00',
  '2026-02-29 10:00',
  '1 Octopus 2026 10:00',
  '1 listopada 2026 10:00',
  'before 2026-10-01',
  ...[
    '9',
    'pm',
    '13:00 am',
    '9:30 am pm',
    '9:30 p',
    '9:60',
    '25:00',
    '9:30 abends',
    '9:30 XYZ',
    '9:30 EST PST',
    '9:30 10:30',
    'du. 9:30',
  ].map((rest) => `2026-10-01 ${rest}`),
])('does not guess at %s', (text) => expect(readTime(text)).toBeUndefined());

it.each('bg ca cs da de el en en-GB es fi fr hr hu id it ja ko nb nl pl pt ro ru sk sv tr uk zh'.split(' '))(
  'reads a date of every month in the language %s',
  (locale) => {
    const format = new Intl.DateTimeFormat(locale, {
      dateStyle: 'full',
      timeStyle: 'short',
      timeZone: 'UTC',
    });
    for (let month = 0; month < 12; month++) {
      const date = new Date(Date.UTC(2026, month, 5, 2 * month, 7));
      const text = format.format(date);
      expect(readTime(text), text).toBe(date.toISOString().slice(0, 16).replace('T', ' '));
    }
  },
);

it.each([
  ['2026-12-31 19:01 EST', '2027-01-01 00:00 UTC', true],
  ['2026-12-31 19:00 EST', '2027-01-01 00:00 UTC', false],
  ['2026-10-01 17:30 +0530', '2026-10-01 12:00 UTC', false],
  ['2026-10-01 12:01 CST', '2026-10-01 12:00 CST', true],
  ['2026-10-01 12:01 CST', '2026-10-01 12:00 UTC', undefined],
  ['2026-10-01 12:01', '2026-10-01 12:00 UTC', undefined],
  ['2026-10-03 12:01', '2026-10-01 12:00 UTC', true],
])('%s is after %s: %s', (time, due, expected) => {
  expect(isAfter(readTime(time), readTime(due))).toBe(expected);
});

async function lateness(files, ...args: string[]) {
  const { out, err } = await grade(files, 'in', '--json', ...args);
  const rows = JSON.parse(out).filter(({ file }) => file !== '');
  return { err, rows, marks: rows.map(({ late, lateUnknown }) => (lateUnknown === null ? late : 'unknown')) };
}

it('reports a form’s time that it cannot read, and keeps the points', async () => {
  const times = [
    '2026/10/01 9:30:00 p.m. EST',
    '2026/10/01 12:30:00 a.m. EST',
    'yesterday',
    '2026-10-01',
    '',
  ];
  const lines = times.map((time, at) => `${time},s${at}@x.org,${linkOf(handIn(`s${at}`))}`);
  const files = { in: ['Timestamp,Email,Link', ...lines].join('\n') };
  const { marks, rows, err } = await lateness(files, '--due', '2026-10-01 12:00');
  expect(marks).toEqual([true, false, 'unknown', 'unknown', 'unknown']);
  expect(rows.map(({ points }) => points)).toEqual([1, 1, 1, 1, 1]);
  expect(err).toMatch(/EST.*yesterday/s);
  expect((await lateness(files, '--due', '2026-10-01 11:59 p.m.')).marks).not.toContain(true);
});

it('does not take the last visit to a package for the time of its submission', async () => {
  const { marks } = await lateness(
    { ...MOODLE_CHALLENGE, in: moodleFile('scorm-report.txt') },
    '--due',
    '2026-12-29 22:25',
  );
  expect(marks).toEqual([true, false, 'unknown', true, false]);
});

it('keeps Canvas’s late mark under anonymous grading', async () => {
  const zip = zipOf({
    'anon_aB3xQ_9001_a.json': handIn('Ann'),
    'LATE_anon_Zk7Tp_9002_a.json': handIn('Lars'),
    'LATE_anon_12345_text.html': linkOf(handIn('Noor')),
  });
  expect((await lateness({ in: zip })).marks).toEqual([false, true, true]);
});

it('needs a deadline for a worksheet whose statuses are in another language', async () => {
  const list = String(moodleFile('plain-sheet.csv'))
    .replace(/Submitted for[^"]*/g, 'Zur Bewertung abgegeben')
    .replaceAll('Tuesday, 29 December', 'Dienstag, 29. Dezember');
  const files = { ...MOODLE_CHALLENGE, in: moodleFile('plain.zip'), list };
  expect(new Set((await lateness(files, '--class', 'list')).marks)).toEqual(new Set(['unknown']));
  const { rows } = await lateness(files, '--class', 'list', '--due', '2026-12-28');
  expect(rows.filter(({ late, lateUnknown }) => late || lateUnknown)).toMatchObject([
    { sender: 'Lars Berg', late: true },
  ]);
});
