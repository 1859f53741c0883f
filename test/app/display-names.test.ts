/** Display names go in once, change no hash, and are kept by a session. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { FieldEditor } from '../../src/app/controls/lies/field-editor.tsx';
import { lineBreakOptions } from '../../src/app/stage/glyphs/lines.ts';
import { VoteSeat } from '../../src/app/stage/glyphs/seats.tsx';
import { NamesProvider } from '../../src/app/widgets/names.ts';
import { numberField } from '../../src/core/replica/lie-kit.ts';
import {
  applyNames,
  readShownNumber,
  renumberAfter,
  renumberingOf,
  splitWords,
} from '../../src/core/text/display-names.ts';
import { replicaInitial } from '../../src/core/text/initials.ts';
import { nameRun } from '../../src/features/situations/service/run-names.ts';
import { nameClient } from '../../src/session/frames/text/clients.ts';
import { sandbox } from '../support/app/sandbox.ts';

const names = { accounts: { 1: '<b>$&' }, replicas: { 0: 'R1', 1: 'Paris' } };

it('puts each name in once, as text', () => {
  expect(applyNames('R0 Account 1 R1 R10 account 12', names)).toBe('R1 <b>$& Paris R10 account 12');
  expect([0, 1, 2].map((id) => replicaInitial(id, names))).toEqual(['1', 'P', '2']);
  expect(splitWords('pay 5 to account 1')).toEqual(['pay', '5', 'to', 'account 1']);
});

it.each([
  ['Slot 3, 2 votes in view 0', 'Slot 22, 2 votes in view 17'],
  ['slots 1–2, 5, 3 columns', 'slots 20–21, 24, 3 columns'],
  ['entries 1, 2 and 3 of terms 1 to 2', 'entries 20, 21 and 22 of terms 18 to 19'],
  ['valid round -1, preview 2', 'valid round -1, preview 2'],
])('renumbers %j', (text, shown) => {
  expect(applyNames(text, { slotOffset: 19, viewOffset: 17 })).toBe(shown);
});

it('keeps a number with its noun', () => {
  const numbering = { ...names, viewOffset: -1, viewDecimals: 1 };
  expect(renumberAfter('Its ballot', ' 32 of R0', numbering)).toBe(' 3.1 of R0');
  expect(renumberAfter('Round of its polka', 1, { viewOffset: 17 })).toBe('18');
  expect(renumberAfter('votes', 32, numbering)).toBe('32');
  expect(lineBreakOptions('in view 1 already')[1]).toContain('view 1');
});

it.each([
  ['view', 0, '500'],
  ['lastTerm', 2, '502'],
  ['validRound', 1, '501'],
  ['validRound', -1, '-1'],
  ['stableSlot', 1, '20'],
  ['commit', 1, '20'],
  ['timestamp', 1, '1'],
])('the editor of lies shows %s %i as %s', (name, value, shown) => {
  const fields = [numberField(name, value, [Math.min(0, value), 1000], (draft) => draft)];
  const editor = createElement(FieldEditor, { fields, edits: {}, onEdit: () => {} });
  const numbering = { slotOffset: 19, viewOffset: 500 };
  const markup = renderToStaticMarkup(createElement(NamesProvider, { value: numbering }, editor));
  expect(/ value="(.*?)"/.exec(markup)?.[1]).toBe(shown);
});

it.each([
  ['slot', { slotOffset: 19 }],
  ['term', { viewOffset: 17 }],
  ['ballot', { viewOffset: -1, viewDecimals: 2 }],
])('every %s that is shown reads back as itself', (noun, numbering) => {
  const numbers = Array.from({ length: 300 }, (_, index) => index + 1);
  const shown = numbers.map((number) => Number(renumberAfter(noun, number, numbering)));
  expect(shown.map((one) => readShownNumber(one, renumberingOf(noun, numbering)))).toEqual(numbers);
});

const labelFour = (list) => [0, 1, 2, 3].map((id) => replicaInitial(id, { replicas: { ...list } }));

it.each([
  ['Alice Anna Bob', 'Al An B 3'],
  ['us-east-1 eu-west-1 ap-south-1 sa-east-1', 'u1 e1 a1 s1'],
  ['us-east-1 us-east-2 us-west-1 us-west-2', 'e1 e2 w1 w2'],
  ['Anna Anna S3', 'A0 A1 3 R3'],
])('labels the seats of %s as %s', (given, labels) => {
  expect(labelFour(given.split(' '))).toEqual(labels.split(' '));
});

it('never gives two seats the same label', () => {
  const pool = ['Ann', 'Anna', 'A0', 'A1', 'R3', 'S3', '3', '#1', '🙂', '東京'];
  const lists = pool.flatMap((a) => pool.flatMap((b) => pool.map((c) => [a, b, c])));
  expect(lists.filter((list) => new Set(labelFour(list)).size < 4)).toEqual([]);
});

it('narrows only a label that is wider than its seat', () => {
  const value = { replicas: { 0: 'node 101', 1: 'Paris' } };
  const [long, short] = [0, 1].map((voter) => {
    const seat = createElement(VoteSeat, { voter, state: 'none', x: 0, pitch: 21 });
    return renderToStaticMarkup(createElement(NamesProvider, { value }, seat));
  });
  const [, radius, width] = / r="([\d.]+)".*textLength="([\d.]+)"/.exec(long).map(Number);
  expect(width).toBeLessThan(2 * radius);
  expect(short).not.toContain('textLength');
});

it('renames a run where it stands, and keeps the names in its file', async () => {
  const page = await sandbox('first-light');
  await page.use('crash', 3);
  await page.play(2);
  const { cursor } = page.now().frame;
  const reopen = () => page.engine.open({ kind: 'json', value: page.now().info.session }, 'inline', cursor);
  const before = await reopen();
  await page.press(page.engine.restart({ names }, cursor));
  expect(page.now().frame).toMatchObject({ cursor, names });
  const after = await reopen();
  expect(after.info.traceHash).toBe(before.info.traceHash);
  expect(after.frame.names).toMatchObject(names);
  expect((await page.engine.setLocalView(1, cursor)).names).toMatchObject(names);
});

it('keeps all branches, with their undo and redo, and renames them too', async () => {
  const page = await sandbox('first-light');
  await page.play(2);
  await page.press(page.engine.intervene(page.now().frame.cursor - 1, { do: 'crash', replica: 3 }));
  const { info, frame } = page.now();
  expect(info.branches).toHaveLength(2);
  await page.press(page.engine.restart({ names }, frame.cursor));
  expect(page.now().info.branches).toEqual(info.branches);
  for (const [index, call] of ['undo', 'redo'].entries()) {
    await page.press(page.engine[call]());
    expect(page.now().info.branches[index].current).toBe(true);
    expect(page.now().frame.names).toMatchObject(names);
  }
});

it('does not take a client for the replica whose number is its name', () => {
  const value = { accounts: { 1: 'R2' }, replicas: { 2: 'Paris' } };
  const client = { id: 'c0', request: { account: 1 } };
  expect(applyNames(nameClient(client, { clients: [client], names: value }), value)).toBe('R2');
});

it.each(['', '{who}', 'a\nb', 'x'.repeat(26), '\u200c', 'a\u202eb', `a${'\u0301'.repeat(100)}`])(
  'refuses the name %j',
  async (name) => {
    const { engine } = await sandbox('first-light');
    expect((await engine.restart({ names: { replicas: { 0: name } } })).problem).toContain(
      '/names/replicas/0',
    );
  },
);

it.each(['علی\u200cرضا', 'ශ්\u200dරියානි', 'लक्ष्मीनारायण', 'דוד\u200f', '𠮷田', 'O’Brien'])(
  'accepts the name %s',
  async (name) => {
    const { engine } = await sandbox('first-light');
    const given = { accounts: { 1: name } };
    expect((await engine.restart({ names: given })).frame.names).toMatchObject(given);
    expect(nameRun({ names: [name] }).names.replicas).toEqual({ 0: name });
  },
);
