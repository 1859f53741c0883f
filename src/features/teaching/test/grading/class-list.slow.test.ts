/** Class lists in many languages, encodings and layouts, and files that are none. */
import { describe, expect, it } from 'vitest';
import { QUIET } from '../../../../../test/support/custom-challenge.ts';
import { bytesOf, workbookOf, zipOf } from '../../../../../test/support/files.ts';
import { handIn } from '../../../../../test/support/grading.ts';
import { readClassList } from '../../grading/model/class/class-list.ts';
import { getFinder } from '../../grading/model/class/finder.ts';
import { readWorkbook } from '../../grading/service/workbook.ts';

const read = (file: string | Uint8Array | object, ...more) => readClassList(bytesOf(file), ...more);
const entries = (list) => list.value.students.map(({ name, id }) => `${name}|${id}`);

it.each([
  ...['OrgDefinedId', 'NetID', 'UID', 'EMPLID', 'Numéro d’identification', 'Kennziffer'].map((heading) => [
    `Name,${heading}\nAda Okafor,7001\nBen Ito,7002`,
    'Ada Okafor',
  ]),
  [
    'OrgDefinedId,Last Name,First Name,End-of-Line Indicator\n#7001,Okafor,Ada,#\n#7002,Ito,Ben,#',
    'Ada Okafor',
  ],
  ['Nr.;Matrikelnummer;Nachname;Vorname\n1;7001;Okafor;Ada\n2;7002;Ito;Ben', 'Ada Okafor'],
  ['Nr.,Name,Number\n3,Ada Okafor,7001\n1,Ben Ito,7002\nPrinted on 1 October,,', 'Ada Okafor'],
  [`${'Term: autumn,\n'.repeat(15)}First name,Last name,ID\nSum,Chan,7001\nBen,Ito,7002`, 'Sum Chan'],
  ['Name;Vorname;Matr.-Nr.\nOkafor;Ada;7001\nIto;Ben;7002', 'Ada Okafor'],
  ['Email,Name,Student number\na@x.org,Ada Okafor,7001\nb@x.org,Ben Ito,7002', 'Ada Okafor'],
  ['Name,ID\nAda Okafor,"=""7001"""\nBen Ito,"=""7002"""\n\nPrinted on 1 October 2026', 'Ada Okafor'],
  ['1,7001,Ada Okafor\n2,7002,Ben Ito', 'Ada Okafor'],
  ['序号,学号,姓名,班级\n1,7001,张伟,计算机一班\n2,7002,李娜,计算机一班', '张伟'],
  [
    '学籍番号,氏名,フリガナ,クラス\n7001,山田 太郎,ヤマダ タロウ,A\n7002,佐藤 花子,サトウ ハナコ,A',
    '山田太郎',
  ],
  ['번호,학번,이름\n1,7001,김민준\n2,7002,이서연', '김민준'],
  [
    '№;Фамилия;Имя;Отчество;Группа;Номер\n1;Иванов;Иван;Ильич;А;7001\n2;Орлова;Анна;Юрьевна;А;7002',
    'Иванов Иван Ильич',
  ],
  ['Matricola,Cognome,Nome\n7001,Rossi,Marco\n7002,Conti,Sara', 'Marco Rossi'],
  ['Matrícula;Nome;Turma\n7001;João Silva;A\n7002;Ana Lima;A', 'João Silva'],
  ['Αριθμός,Επώνυμο,Όνομα\n7001,Παππάς,Νίκος\n7002,Ράπτη,Ελένη', 'Νίκος Παππάς'],
  ['Student ID,First Name,Preferred Name,Last Name\n7001,Robert,Bob,Stone\n7002,Ben,,Ito', 'Bob Stone'],
  ['ID,First Name,Middle Name,Last Name,Class Name\n7001,Ada,Ngozi,Okafor,A\n7002,Ben,,Ito,A', 'Ada Okafor'],
  ['Name,ID,Name the liar\nAda Okafor,7001,1\nBen Ito,7002,0\nAda Okafor,7001,1', 'Ada Okafor'],
])('%j has two students with their numbers', (text, typed) => {
  const { students } = read(text).value;
  expect(students.map(({ id }) => id)).toEqual(['7001', '7002']);
  const { find } = getFinder(students);
  expect([find(typed), find('7001')]).toEqual([[students[0]], [students[0]]]);
});

it('has one kind of id, which nobody lacks', () => {
  const list = read('First name,Last name,ID number,Email address\nAda,O,7001,a@x.org\nCy,R,,c@x.org');
  expect(entries(list)).toEqual(['Ada O|a@x.org', 'Cy R|c@x.org']);
});

it('finds an id that a spreadsheet has written in groups', () => {
  expect(getFinder(read('Name;ID\nAda;7 001\nBen;71').value.students).find('7001')).toMatchObject([
    { name: 'Ada' },
  ]);
});

it('finds a name with fewer accents, and only suggests one with other accents', () => {
  const { students } = read('Name,ID\nNguyễn Văn Hưng,7001\nJose Garcia,7002').value;
  const { find, similar } = getFinder(students);
  const typed = ['Nguyên Van Hung', 'José García', 'Nguyễn Văn Hùng'];
  expect(typed.map((name) => find(name))).toEqual([[students[0]], [students[1]], []]);
  expect(similar('Nguyễn Văn Hùng')).toEqual([students[0]]);
});

it('takes the columns that the teacher chooses', () => {
  const text = 'Name,Handle,ID\nAda Okafor,ada,7001\nBen Ito,ben,7002';
  expect(entries(read(text, { names: [1], ids: [0] }))).toEqual(['ada|Ada Okafor', 'ben|Ben Ito']);
});

describe('an encoding', () => {
  /** The inverse of the decoder, for letters of one or two bytes. */
  function encode(text: string, encoding: string): Uint8Array {
    const decoder = new TextDecoder(encoding);
    const bytes = new Map<string, number[]>();
    const isWide = ['gbk', 'big5', 'shift_jis', 'euc-kr'].includes(encoding);
    for (let code = isWide ? 0xfefe : 0xff; code >= (isWide ? 0x8140 : 0x80); code--) {
      const letter = isWide ? [code >> 8, code & 255] : [code];
      bytes.set(decoder.decode(Uint8Array.from(letter)), letter);
    }
    return Uint8Array.from(
      [...text].flatMap((letter) => (letter < '\x80' ? letter.charCodeAt(0) : bytes.get(letter))),
    );
  }

  it.each([
    ['gbk', '姓名,学号', '张伟', '李娜'],
    ['big5', '姓名,學號', '陳怡君', '林志豪'],
    ['shift_jis', 'Name,ID', '山田 太郎', 'さとう はなこ'],
    ['euc-kr', 'Name,ID', '김민준', '이서연'],
    ['windows-1251', 'Name,ID', 'Иван Иванов', 'Анна Орлова'],
    ['koi8-r', 'Name,ID', 'Иван Иванов', 'Анна Орлова'],
    ['windows-1250', 'Name,ID', 'Łukasz Wałęsa', 'Małgorzata Żak'],
    ['windows-1252', 'Name,ID', 'Jörg Müller', 'Émilie d’Aubigné'.replace('’', "'")],
    ['macintosh', 'Name,ID', 'Jörg Müller', 'Renée Côté'],
  ])('%s is found below %s', (encoding, header, first, second) => {
    const list = read(encode(`${header}\n${first},7001\n${second},7002`, encoding));
    expect(entries(list)).toEqual([`${first}|7001`, `${second}|7002`]);
  });

  it('that looks like another is told by the typed names', () => {
    const bytes = encode('Name,ID\nJan Dvořák,7001', 'windows-1250');
    expect(entries(read(bytes, {}, new Set(['dvořák'])))).toEqual(['Jan Dvořák|7001']);
  });

  it('can be chosen', () => {
    const bytes = encode('Name,ID\n张伟,7001\n赵敏,7002', 'gbk');
    expect(entries(read(bytes, { encoding: 'gb18030' }))).toEqual(['张伟|7001', '赵敏|7002']);
  });
});

describe('a workbook', () => {
  it('gives its sheet with students', async () => {
    const sheets = await readWorkbook(
      workbookOf(
        [['Autumn term']],
        [
          ['Name', 'ID'],
          ['Okafor, "Ada"', 7001],
          ['Ben Ito', '007'],
        ],
      ),
    );
    expect(entries(readClassList(sheets.value))).toEqual(['Okafor, "Ada"|7001', 'Ben Ito|007']);
  });

  it('numbers students without an id by their row', () => {
    const { students } = readClassList(['Name\tID\tNote\nAda\t7001\t"two\nlines"\nAda\t\t']).value;
    expect(students.map(({ lines }) => lines)).toEqual([[2], [3]]);
  });

  it('passes over a sheet of notes that looks like a list', () => {
    const sheets = ['Exported from Namovo\nExported on 2015-10-20', 'Name\tID\nAda\t7001'];
    expect(entries(readClassList(sheets))).toEqual(['Ada|7001']);
  });

  it.each([
    ['a far cell', workbookOf('<row r="900000"><c r="XFD900000"><v>1</v></c></row>'), /cells/],
    ['a far row', workbookOf('<row r="9000000000"/>'), /cells/],
    ['no sheet', zipOf({ 'xl/workbook.xml': '<' }), /damaged/],
  ])('with %s is refused', async (_what, bytes, cause) => {
    expect(await readWorkbook(bytes)).toEqual({ ok: false, problem: expect.stringMatching(cause) });
  });
});

it.each([
  [zipOf({ a: 'Name\nAda' }), /zip/],
  ['%PDF-1.7\nName\nAda', /PDF/],
  [Uint8Array.from([0xd0, 0xcf, 0x11, 0xe0, 65, 10, 66]), /old Excel/],
  [Uint8Array.from([0x89, 80, 78, 71, 13, 10, 26, 10, 0, 0, 0, 13, 73]), /no text/],
  ['<!doctype html>\n<p>Sign in</p>', /page/],
  [QUIET, /challenge/],
  [handIn('Ada'), /JSON/],
  ['Dear all,\nplease send me your solutions until the end of the week.\nThank you!', /line 2/],
  ['from,to,amount\n1,2,5\n2,1,5', /line/],
  [`Name\n${Array.from({ length: 20_001 }, (_, at) => `A ${at}`).join('\n')}`, /20,000 students/],
])('file %# is no class list', (file, cause) => {
  expect(read(file)).toEqual({ ok: false, problem: expect.stringMatching(cause) });
});
