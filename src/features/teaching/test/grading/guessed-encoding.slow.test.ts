/** A wrong guess of a class list's encoding changes no grade, and no cell that the grader does not fill. */
import { createMultibyteEncoder } from '@exodus/bytes/multi-byte.js';
import { createSinglebyteEncoder } from '@exodus/bytes/single-byte.js';
import { expect, it } from 'vitest';
import { QUIET } from '../../../../../test/support/custom-challenge.ts';
import { type Files, zipOf } from '../../../../../test/support/files.ts';
import { grade, handIn, TITLE } from '../../../../../test/support/grading.ts';
import { withFiles } from '../../grading/ui/add-files.ts';
import { NO_INPUTS } from '../../grading/ui/inputs.ts';

const western = createSinglebyteEncoder('windows-1252');
const central = createSinglebyteEncoder('windows-1250');

/** A section with such a name leads the detector to this encoding, whatever the students' names are in. */
const SECTIONS = {
  'windows-1252': western('Introducción a la computación para niños y señores del año próximo '.repeat(4)),
  'windows-1250': central('Wstęp do systemów rozproszonych dla początkujących słuchaczy '.repeat(4)),
  shift_jis: createMultibyteEncoder('shift_jis')('はじめての分散システムについて学びます'.repeat(4)),
};

function rowOf(guess: string, name: Uint8Array, at: number, points = ''): Buffer {
  return Buffer.concat([name, western(`,${301 + at},s${at},`), SECTIONS[guess], western(`,${points}\r\n`)]);
}

const HEADER = western(`Student,ID,SIS Login ID,Section,${TITLE}\r\n`);

function bookOf(guess: string, names: readonly Uint8Array[]): Buffer {
  return Buffer.concat([HEADER, ...names.map((name, at) => rowOf(guess, name, at))]);
}

/** Canvas gets only the rows with new points, in UTF-8. */
function filledOf(guess: string, names: readonly Uint8Array[], ...points: string[]): Buffer {
  const rows = names.flatMap((name, at) => (points[at] ? rowOf(guess, name, at, points[at]) : []));
  return toUtf8(Buffer.concat([HEADER, ...rows]), guess);
}

const toUtf8 = (bytes: Uint8Array, encoding: string) => Buffer.from(new TextDecoder(encoding).decode(bytes));

async function fill(book: Buffer, encoding: string, files: Files, ...args: string[]) {
  const all = { book, z: zipOf(files) };
  const { store, out, err } = await grade(
    all,
    'z',
    '--gradebook',
    'book',
    '--out',
    'new',
    '--missing',
    'zero',
    ...args,
  );
  expect(out + err).toContain(`read as ${encoding}`);
  return { written: Buffer.from(store.get('new') ?? HEADER), said: out + err };
}

it.each([
  ['windows-1252', central('Jan Dvořák')],
  ['windows-1250', western('Søren Peña')],
  // Shift JIS has two codes for the first letter, and an encoder would write the other.
  ['shift_jis', Uint8Array.of(0xee, 0xe0, 0x8b, 0xb4)],
])('a class list that is taken for %s keeps its bytes', async (guess, name) => {
  const names = [name, western('Ben Ito')];
  const listOf = (...points: string[]) =>
    Buffer.concat([
      western(`Name,ID,Login,Course,${TITLE}\r\n`),
      ...names.map((each, at) => rowOf(guess, each, at, points[at])),
    ]);
  const { written } = await fill(listOf(), guess, { 'a.json': handIn('s0') });
  expect(written).toEqual(listOf('1', '0'));
});

it('a new heading is written in the encoding of the gradebook', async () => {
  const files = { 'quiet.txt': QUIET.replace(TITLE, 'Übung'), a: handIn('7001', true, { title: 'Übung' }) };
  const book = western('Name,ID\nJörg Müller,7001\n');
  const { store } = await grade({ ...files, book }, 'a', '--class', 'book', '--out', 'new');
  expect(Buffer.from(store.get('new')).toString('latin1')).toMatch(/^Name,ID,Übung\nJörg Müller,7001,\d\n$/);
});

it.each([
  ['Ana Péña', 'windows-1250', ['Ana Peña', 'Ana Pena'].map(western)],
  ['Ana Koler', 'windows-1252', ['Ana Koléř', 'Ana Kolér'].map(central)],
])('%s counts for no other student in a list that is taken for %s', async (typed, guess, names) => {
  const book = bookOf(guess, names);
  expect((await fill(book, guess, { 'a.json': handIn(typed) })).written).toEqual(filledOf(guess, names));
});

it('a misread name still counts for its sender, but its copy and a misread partner wait', async () => {
  const names = ['Jan Dvořák', 'Ben Ito', 'Eva Kučera', 'Cy Roy', 'Jiří Černý'].map(central);
  const { written } = await fill(bookOf('windows-1252', names), 'windows-1252', {
    'dvorakjan_301_1_a.json': handIn('Jan Dvorak'),
    'itoben_302_2_a.json': handIn('Eva Kucera'),
    'roycy_304_3_Cy Roy Jiří Černý.json': handIn('Cy Roy'),
  });
  expect(written).toEqual(filledOf('windows-1252', names, '1', '', '', '1', ''));
});

it('a name that matches nobody leads to the choice of another encoding', async () => {
  const names = [central('Jan Dvořák')];
  const book = bookOf('windows-1252', names);
  const files = { 'a.json': handIn('Jan Dvorak') };
  const guessed = await fill(book, 'windows-1252', files);
  expect(guessed.written).toEqual(filledOf('windows-1252', names));
  expect(guessed.said).toMatch(/Jan Dvorak.*windows-1252.*--encoding/);
  const chosen = await fill(book, 'windows-1250', files, '--encoding', 'windows-1250');
  expect(chosen.written).toEqual(
    toUtf8(Buffer.concat([HEADER, rowOf('windows-1252', names[0], 0, '1')]), 'windows-1250'),
  );
  expect(chosen.said).not.toContain('--encoding');
});

it('a typed name corrects the guess, and counts for its own student', async () => {
  const names = ['Ana Peña', 'Ana Pena'].map(western);
  const { written } = await fill(bookOf('windows-1250', names), 'windows-1252', { a: handIn('Ana Peña') });
  const rows = ['1', '0'].map((points, at) => rowOf('windows-1250', names[at], at, points));
  expect(written).toEqual(toUtf8(Buffer.concat([HEADER, ...rows]), 'windows-1252'));
});

const WESTERN = ['Jörg Müller', 'José García', 'Ben Ito', 'Søren Holm'];
const CHINESE = ['张伟', '李娜', '王芳', '刘洋', '陈静'];
const chinese = createMultibyteEncoder('gb18030');

function shortList(names: readonly string[]): string {
  return `Name,ID,Email\n${names.map((name, at) => `${name},${7001 + at},s${at}@uni.edu\n`).join('')}`;
}

const CANVAS = `Student,ID,SIS Login ID,Section,${TITLE}
Jörg Müller,301,s0,Übung A,
José García,302,s1,Übung A,
Ben Ito,303,s2,Übung B,
`;
const REMARKS = shortList(CHINESE).replace('Email', 'Email,Remarks').replaceAll('edu', 'edu,checked');

// By its bytes alone, each of these is taken for another encoding.
it.each([
  ['old Mac line ends', 'windows-1252', WESTERN, western(shortList(WESTERN).replaceAll('\n', '\r'))],
  ['spaces after commas', 'windows-1252', WESTERN, western(shortList(WESTERN).replaceAll(',', ', '))],
  ['a code fence', 'windows-1252', WESTERN, western(`\`\`\`csv\n${shortList(WESTERN)}\`\`\`\n`)],
  ['a column of remarks', 'gb18030', CHINESE, chinese(REMARKS)],
  ['the columns of Canvas', 'windows-1252', WESTERN.slice(0, 3), western(CANVAS.replaceAll('\n', '\r'))],
])('a short list with %s gives each student the right points', async (kind, encoding, names, book) => {
  const files = Object.fromEntries(names.map((name, at) => [`${at}.json`, handIn(name, at % 2 === 0)]));
  const { written } = await fill(Buffer.from(book), encoding, files);
  const lines = new TextDecoder(kind.includes('Canvas') ? 'utf-8' : encoding).decode(written).split(/[\r\n]/);
  const points = names.map((name) => lines.find((line) => line.startsWith(name))?.at(-1));
  expect(points).toEqual(names.map((_name, at) => (at % 2 === 0 ? '1' : '0')));
});

it.each([[[[0, 1]]], [[[0], [1]]], [[[1], [0]]]])(
  'the page reads a list by the typed names, with the files dropped as %j',
  async (drops) => {
    const files = [
      { path: 'list.csv', file: new File([chinese(REMARKS)], 'list.csv') },
      { path: 'a.json', file: new File([JSON.stringify(handIn(CHINESE[0]))], 'a.json') },
    ];
    let inputs = NO_INPUTS;
    for (const drop of drops) {
      const dropped = drop.map((at) => files[at]);
      inputs = await withFiles(inputs, dropped, null);
    }
    expect(inputs.list.content.value.students.map(({ name }) => name)).toEqual(CHINESE);
  },
);

it('a list of bare names is no less a class list for a wrong guess', async () => {
  const files = { list: western(`${WESTERN.join('\r')}\r`), a: handIn('Ben Ito') };
  const { rows } = await grade(files, 'a', '--class', 'list', '--encoding', 'macintosh', '--csv');
  expect(rows).toHaveLength(WESTERN.length);
});
