/**
 * Rewrites Moodle's own files in other letter cases, languages, formats and file names, and gives them to the
 * page's readers. The grades must stay the same or the cause must be named, and no other cell may change.
 */
import * as fc from 'fast-check';
import papa from 'papaparse/papaparse.min.js';
import { expect, it } from 'vitest';
import { MOODLE_CASES, moodleFile, parseCsv } from '../../../../../test/support/moodle.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import { judge } from '../../../course/challenges/service/judge.ts';
import { readClassList } from '../../grading/model/class/class-list.ts';
import { buildGradebook } from '../../grading/model/gradebook/gradebook.ts';
import { buildRows } from '../../grading/model/rows.ts';
import { withFiles } from '../../grading/ui/add-files.ts';
import { NO_INPUTS } from '../../grading/ui/inputs.ts';

const RUNS = Number(process.env.RUNS ?? 25);

const ENGLISH = 'Identifier|Full name|First name|Last name|Email address|Participant |Assignment:|(Real)|Yes';
/** These are our own translations. The other words are scrambled, so that none can be recognised. */
const LANGUAGES = [
  ENGLISH,
  'ID|Vollständiger Name|Vorname|Nachname|E-Mail-Adresse|Teilnehmer/in|Aufgabe:|(Punkte)|Ja',
  'Identifiant|Nom complet|Prénom|Nom de famille|Adresse de courriel|Participant|Devoir :|(Brut)|Oui',
  'Tunniste|Koko nimi|Etunimi|Sukunimi|Sähköpostiosoite|Osallistuja|Tehtävä:|(Pisteet)|Kyllä',
  '識別碼|全名|名字|姓氏|電子郵件|參與者|作業：|（實得分數）|是',
];
const OTHER_WORDS = /Status|Group|grad\w+|Scale|Last \w+|Submi\w+|Institution|Department|ID number/gi;

const fileName = fc.constantFrom(
  'Grades-CS 1-7',
  'week_3_2026_grades',
  'a_1_assignsubmission_file',
  'hw_a_attempt_2026-10-01-13-05-00',
  '成績 (2)',
);
const variations = fc.record({
  language: fc.constantFrom(...LANGUAGES),
  letterCase: fc.constantFrom('toString', 'toUpperCase', 'toLowerCase'),
  decimals: fc.constantFrom('.00', ',00', '', '.0', ',00000'),
  time: fc.constantFrom(
    '28.12.2026, 20:10',
    '12/28/26 8:10 p.m.',
    '2026年 12月 28日 20:10',
    '28 déc. 2026 20h10',
  ),
  oldGrade: fc.constantFrom('', '', 'A-', '85%', '=1+1', '1.2.3'),
  comment: fc.constantFrom('', 'Good; -2 for this', '=SUM(A1)', ' a, "b"\r\nc\nd ', '- check'),
  csv: fc.record({
    delimiter: fc.constantFrom(',', ';', '\t', ':'),
    newline: fc.constantFrom('\n', '\r\n'),
    quotes: fc.boolean(),
  }),
  names: fc.tuple(fileName, fileName, fc.constantFrom('.csv', '.CSV', '.txt', '')),
});

function translate(cell, language) {
  if (language === ENGLISH || cell.includes('hand-in=') || cell === 'Default group') return cell;
  return ENGLISH.split('|')
    .reduce((text, word, at) => text.replace(word, language.split('|')[at]), cell)
    .replace(OTHER_WORDS, (word) => [...word].reverse().join(''));
}

function vary([header, ...rows], { language, letterCase, decimals, time, comment }) {
  const varyCell = (cell, at) =>
    header[at] === 'Feedback comments'
      ? comment
      : translate(cell, language)
          .replace(/\.00$/, decimals)
          .replace(/^\w+day, .*M$/, time);
  return [
    header.map((cell) => translate(cell, language)[letterCase]()),
    ...rows.map((row) => row.map(varyCell)),
  ];
}

const challenge = readChallenge({ id: 'depose', text: moodleFile('depose.challenge.txt').toString() });
const assignment = { challenges: [challenge], isSet: true };
const replays = new Map();

async function gradeOnPage(files, choices) {
  const dropped = files.map(([path, content]) => ({ path, file: new Blob([content]) }));
  const inputs = await withFiles(NO_INPUTS, dropped, null);
  const all = [];
  for (const found of inputs.found) {
    const key = JSON.stringify(found.file);
    if (found.file.ok && !replays.has(key)) replays.set(key, await judge(found.file.value, challenge));
    all.push({ ...found, challenge, grade: replays.get(key) ?? found.file });
  }
  const list = readClassList(inputs.list.file).value;
  return buildGradebook(buildRows(all, { assignment, list }), list, assignment, choices);
}

it.each(MOODLE_CASES.filter(({ book, round }) => !round && /(sheet|export)\.csv/.test(book)))(
  '$download with any form of $book',
  async ({ download, book, heading, points, isChosen, grades }) => {
    const original = parseCsv(moodleFile(book));
    const at = original[0].indexOf(heading);
    const check = async ({ names: [first, second, ending], csv, oldGrade, ...forms }) => {
      const table = vary(original, forms);
      table[2][at] = oldGrade;
      const files = [
        [first + download.slice(-4), moodleFile(download)],
        [second + ending, papa.unparse(table, csv)],
      ];
      const result = await gradeOnPage(files, {
        points: points && +points,
        missing: 'zero',
        columns: isChosen && new Map([['depose', at]]),
      });
      expect(result.problem).toBeUndefined();

      const expected = [table[0][at], ...grades.split(' ').map((grade) => grade.replace('_', ''))];
      // A translated status is not understood, and a comment may grant an extension.
      if (book.includes('sheet') && (forms.language !== ENGLISH || forms.comment !== ''))
        for (const [row, cells] of original.entries())
          if (cells.some((cell) => cell.startsWith('No submission'))) expected[row] = '';
      if (oldGrade !== '') {
        expected[2] = oldGrade;
        expect(result.value.warnings.join()).toContain(oldGrade);
      }
      const saved = papa
        .parse(Buffer.from(result.value.files[0].bytes).toString(), csv)
        .data.filter((cells) => cells.length > 1);
      const filled = table.map((cells, row) => cells.with(at, expected[row]));
      if (book.includes('sheet')) {
        expect(saved.map((cells) => cells.slice(0, table[0].length))).toEqual(filled);
        return;
      }
      // An export comes back with its changed rows, and with the email address, the grade and the time.
      const columns = saved[0].map((cell) => table[0].indexOf(cell));
      const changed = filled.filter((cells, row) => row === 0 || cells[at] !== table[row][at]);
      expect(columns.slice(-3)).toEqual([5, at, table[0].length - 1]);
      expect(saved).toEqual(changed.map((cells) => columns.map((column) => cells[column])));
    };
    await fc.assert(fc.property(variations, check), { seed: 7, numRuns: RUNS });
  },
);
