/** The bytes that editors and spreadsheets write for one text. */
import { expect, it } from 'vitest';
import { decodeText } from '../../../../src/core/scenario/formats/text-of.ts';

const text = 'id,amount\nHörsaal,€ 5\n';
const utf16 = Buffer.from(text, 'utf16le');
const swapped = Buffer.from(utf16).swap16();

it.each([
  ['UTF-8', Buffer.from(text), text],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${text}`), text],
  ['UTF-16', utf16, text],
  ['UTF-16 with a mark', Buffer.concat([Buffer.from([0xff, 0xfe]), utf16]), text],
  ['UTF-16, large end first', swapped, text],
  ['UTF-16, large end first, with a mark', Buffer.from(`\ufeff${text}`, 'utf16le').swap16(), text],
  ['half a character too many', Buffer.concat([utf16, Buffer.from([0x41])]), `${text}\ufffd`],
  ['Windows-1252', Buffer.from(text.replace('€', '\x80'), 'latin1'), text],
  ['nothing', Buffer.alloc(0), ''],
])('is read from %s', (_name, bytes, expected) => {
  expect(decodeText(bytes)).toEqual({ ok: true, value: expected });
});

it.each([
  ['a zero byte', ',Zürich,Tokyo\nZürich\0,0,112\nTokyo,112,0\n'],
  [
    'a zero byte in a longer file',
    'kind,account,asset,amount,id\ndeposit,1,USD,1250.00,März\0\ndeposit,2,USD,7.50,café\n',
  ],
  ['colour codes', 'Name,Stake\n\x1b[32mZürich\x1b[0m,1250\nSão Paulo,900\n'],
  ['its only accent in the last byte', 'id\ncafé'],
  ['the first letters of a picture file', 'GIF89a,Zürich\n'],
])('keeps its letters with %s', (_name, value) => {
  expect(decodeText(Buffer.from(value))).toEqual({ ok: true, value });
  expect(decodeText(Buffer.from(value, 'latin1'))).toEqual({ ok: true, value });
});

it('is refused at the first byte of JSON that is not UTF-8, even after a mark', () => {
  const bytes = Buffer.concat([Buffer.from('\ufeff["Zoë",\n'), Buffer.from('"Jörg"]', 'latin1')]);
  expect(decodeText(bytes)).toEqual({ ok: false, problem: expect.stringContaining('line 2, column 3') });
});

it('is not guessed in JSON, whose names would be misread', () => {
  const json = '{\n  "title": "Übung"\n}';
  expect(decodeText(Buffer.from(json))).toEqual({ ok: true, value: json });
  const problem = 'expected JSON saved as UTF-8, found another encoding, at line 2, column 13';
  expect(decodeText(Buffer.from(json, 'latin1'))).toEqual({ ok: false, problem });
});
