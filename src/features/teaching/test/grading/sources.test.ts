/** Links after their way through mail programs and forms, the senders in a download, and the limits. */
import { describe, expect, it } from 'vitest';
import { bytesOf, workbookOf, zipOf } from '../../../../../test/support/files.ts';
import { handIn, linkOf } from '../../../../../test/support/grading.ts';
import { accept } from '../../../../core/scenario/problem.ts';
import { splitIntoPieces } from '../../../course/challenges/model/hand-in-link.ts';
import { parseItems } from '../../grading/model/sources/files.ts';
import { senderOfPath } from '../../grading/model/sources/sender.ts';
import { collectHandIns } from '../../grading/service/collect.ts';
import { withFiles } from '../../grading/ui/add-files.ts';
import { NO_INPUTS } from '../../grading/ui/inputs.ts';

const found = (name: string, content: string | Uint8Array) =>
  collectHandIns(parseItems(name, accept(bytesOf(content))));
const names = async (name: string, content: string | Uint8Array) =>
  (await found(name, content)).value.map(({ file, ignored }) =>
    ignored ? 'ignored' : file.ok ? file.value.handIn.name : 'unreadable',
  );

const link = linkOf(handIn('Ada'));
const wrapText = (text: string, width: number, gap: string) =>
  text.match(new RegExp(`.{1,${width}}`, 'g')).join(gap);
const QUOTED_PRINTABLE = 'From: a@x.org\nContent-Transfer-Encoding: quoted-printable\n\n';

describe('a link', () => {
  it.each(Array.from({ length: 60 }, (_, at) => at + 20))(
    'wrapped at %i, in a letter and in a reply',
    async (width) => {
      expect(
        await names('a.txt', `Hello,\n\nhere, at last:\n${wrapText(link, width, '\r\n')}\nThanks,\nAda`),
      ).toEqual(['Ada']);
      expect(await names('a.txt', `She wrote:\n> ${wrapText(link, width, '\n> ')}\n> Bye`)).toEqual(['Ada']);
    },
  );

  it.each([
    ['quoted-printable', `${QUOTED_PRINTABLE}${wrapText(link.replace('=', '=3D'), 75, '=\r\n')}\r\n`],
    ['base64', `Content-Transfer-Encoding: base64\n\n${wrapText(btoa(`Hi\n${link}\n`), 76, '\r\n')}\r\n`],
    ['two parts', `${QUOTED_PRINTABLE}${link}\n\n--part\n<a href=3D"${link}">${link}</a>`],
    ['Proofpoint 3', `https://urldefense.com/v3/__${link.replace('#', '*')}__;Iw!!abc$`],
    [
      'Proofpoint 2',
      `https://x.org/v2/url?u=${link.replaceAll('-', '-2D').replaceAll('_', '-5F').replace('=', '-3D')}&d=1`,
    ],
    ['two wrappers', `https://x.org/?url=${encodeURIComponent(encodeURIComponent(link))}&data=1`],
    ['HTML', `<p>${link.replace('=', '&#61;').replace(/(.{30})$/, '<wbr>$1')}</p>`],
    ['a tracker and a full stop', `(${link}&utm_source=x).`],
  ])('survives %s', async (_what, mail) => {
    expect(await names('a.eml', mail)).toEqual(['Ada']);
  });

  it('is not repaired into a wrong one', async () => {
    const lines = wrapText(link, 40, '\n').split('\n');
    expect(await names('a.txt', lines.toSpliced(2, 1).join('\n'))).toEqual(['unreadable']);
  });

  it('is found in a document of Word', async () => {
    const runs = `<w:p><w:t>${link.slice(0, 90)}</w:t><w:t>${link.slice(90)}</w:t></w:p><w:p>Bye</w:p>`;
    expect(await names('a.docx', zipOf({ '[Content_Types].xml': '', 'word/document.xml': runs }))).toEqual([
      'Ada',
    ]);
  });
});

describe('a form of 130 rows', () => {
  const rows = Array.from({ length: 130 }, (_, at) => [`${at + 1}`, `s${at}@x.org`, linkOf(handIn(`${at}`))]);
  const table = [['ID', 'Email', 'Link'], ...rows];
  const csv = table.map((cells) => cells.join()).join('\n');
  const cell = (text: string) =>
    `<td class="c">${text.includes('#') ? `<a href="${text}">open</a>` : text}</td>`;
  it.each([
    ['f.csv', csv],
    ['answers_2026_10_01.csv', csv],
    ['f.csv.zip', zipOf({ 'f.csv': csv })],
    ['f.html', `<table>${table.map((cells) => `<tr>${cells.map(cell).join('')}</tr>`).join('')}</table>`],
    ['f.xlsx', workbookOf(table)],
    ['f.zip', zipOf({ 'f.xlsx': workbookOf(table) })],
  ])('as %s has each with its sender', async (name, content) => {
    const read = (await found(name, content)).value.map(({ file, sender }) => [
      file.value.handIn.name,
      sender.texts,
    ]);
    expect(read).toEqual(rows.map(([, mail], at) => [`${at}`, [mail]]));
  });
});

describe('a report of Moodle', () => {
  it('on one student has one hand-in', async () => {
    const details = `Element,Value\ncmi.core.exit,suspend\ncmi.suspend_data,"x:solved ${link}"\ncmi.core.score.raw,100`;
    expect(await names('details.csv', details)).toEqual(['ignored', 'Ada', 'ignored']);
  });

  it('on the class has the links in pieces, perhaps before those of an earlier visit', async () => {
    const links = (...typed: string[]) =>
      typed.map((name) => linkOf(handIn(name)).replace(/.*\?/, '')).join(' ');
    const [now, earlier] = [splitIntoPieces(links('a', 'b', 'c')), splitIntoPieces(links(...'uvwxyz'))];
    const answers = [...now, ...earlier.slice(now.length)].flatMap((piece, at) => [`moves-${at}`, piece]);
    const header = ['Name', 'Email address', ...answers.map((_, at) => `Response ${at}`)];
    const rows = [header, ['Ada O', 'a@x.org', ...answers], ['Ben I', 'b@x.org', ...answers.map(() => '-')]];
    expect(now.every(({ length }) => length <= 255)).toBe(true);
    expect(await names('r.txt', rows.map((cells) => cells.join('\t')).join('\n'))).toEqual([
      'a',
      'b',
      'c',
      'ignored',
    ]);
  });
});

it.each([
  ['in.zip/stonerobert_LATE_314_9004_hand-in.json', { site: 'Canvas', siteId: '314', isLate: true }],
  ['in.zip/stonerobert_314_9004_my.zip/x_1_2_a.json', { site: 'Canvas', siteId: '314', isLate: false }],
  ['cs_101_2026_fall.zip/stonerobert_314_9004_a.json', { siteId: '314' }],
  ['in.zip/stonerobert_314_text.html', { site: 'Canvas', siteId: '314' }],
  [
    'in.zip/Red-Ada Okafor_501_assignsubmission_file/x_1_2_a.json',
    { site: 'Moodle', texts: ['Red-Ada Okafor', 'Ada Okafor'] },
  ],
  ['in.zip/Ada Okafor_501_assignsubmission_file_x_1_2_a.json', { site: 'Moodle', siteId: '501' }],
  [
    'HW_1_a_o_attempt_2026-10-01-13-05-00_a.json',
    { site: 'Blackboard', texts: ['1_a_o', 'a_o', 'o'], times: ['2026-10-01-13-05-00'] },
  ],
  [
    '1201-88 - Ada Okafor - Oct 1, 2026 105 PM - a.json',
    { site: 'Brightspace', texts: ['Ada Okafor'], times: ['Oct 1, 2026 105 PM'] },
  ],
  [
    '1201-88 - Ada Okafor - Oct 1, 2026 1205 AM/a.json',
    { site: 'Brightspace', times: ['Oct 1, 2026 1205 AM'] },
  ],
])('the path %s names its sender', (path, sender) => {
  expect(senderOfPath(path)).toMatchObject(sender);
});

describe('a limit of the whole call', () => {
  const many = (count: number, file: object) =>
    Array(count).fill({ source: 's', sender: { texts: [] }, file });
  const long = accept(handIn('Ada', false, { turns: Array(1_000).fill('Wait') }));

  it('refuses all, and is named', async () => {
    expect((await collectHandIns(many(20_000, { ok: false }))).value).toHaveLength(20_000);
    expect((await collectHandIns(many(20_001, { ok: false }))).problem).toContain('20,000');
    expect((await collectHandIns(many(1_001, long))).problem).toContain('1,000,000 turns');
  });

  it('is not used up by one student', async () => {
    const own = zipOf({ 'form.csv': `${link}\n`.repeat(101) });
    expect(await names('in.zip', zipOf({ 'own.zip': own }))).toEqual(['unreadable']);
    expect(
      await names('in.zip', zipOf({ 'a_1_2_a.txt': `${link} `.repeat(101), 'b_2_3_b.txt': link })),
    ).toEqual(['unreadable', 'Ada']);
  });
});

it('on the page, a stop takes none of the files, and a file that is given again counts once', async () => {
  const files = [
    { path: 'in.zip', file: new Blob([zipOf({ a: handIn('A'), b: handIn('B'), c: handIn('C') })]) },
  ];
  expect(await withFiles(NO_INPUTS, files, null, (count) => count < 2)).toMatchObject({
    found: [],
    problems: [expect.any(String)],
  });
  expect((await withFiles(await withFiles(NO_INPUTS, files, null), files, null)).found).toHaveLength(3);
});

it('a short form in a workbook keeps its senders below two titles', async () => {
  const rows = [['Autumn term'], ['Homework'], ['Email', 'Link'], ['ada@x.org', link]];
  expect((await found('a.xlsx', workbookOf(rows))).value).toMatchObject([{ sender: { label: 'ada@x.org' } }]);
});
