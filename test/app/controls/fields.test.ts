import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { detectFileKind, readUserFile } from '../../../src/app/controls/files/file-kind.ts';
import { type FieldTexts, readFields } from '../../../src/app/controls/settings/fields.ts';
import { readTyped } from '../../../src/app/widgets/fields/typed.ts';

const open: FieldTexts = {
  replicas: '4',
  faults: '',
  seed: '42',
  minDelay: '20',
  maxDelay: '20',
  gst: '',
  delta: '',
  uplink: '',
  padding: '',
  count: '5',
  everyMs: '50',
};

function read(changes: Partial<FieldTexts>) {
  return readFields({ ...open, ...changes }, open, {});
}

describe('the fields of Settings', () => {
  it('send only what differs from the open run', () => {
    expect(read({})).toEqual({ changes: {} });
    expect(read({ replicas: '7', count: ' 12 ' })).toEqual({ changes: { replicas: 7, count: 12 } });
    expect(read({ minDelay: '0,5', count: '1,000' })).toMatchObject({
      changes: { delayMs: { min: 0.5 }, count: 1000 },
    });
    expect(read({ minDelay: '0.5' })).toEqual({ changes: { delayMs: { min: 0.5, max: 20 } } });
  });

  it.each([
    [{ replicas: '' }, 'replicas', 'found nothing'],
    [{ replicas: '4.5' }, 'replicas', 'a whole number from 1 to 128'],
    [{ seed: '-1' }, 'seed', 'found “-1”'],
    [{ seed: '1e9' }, 'seed', 'a whole number'],
    [{ minDelay: '30' }, 'maxDelay', 'at least the shortest delay, 30'],
    [{ maxDelay: '1.500' }, 'maxDelay', '1500 or 1.5'],
    [{ gst: '3000' }, 'delta', 'found nothing'],
    [{ uplink: '0' }, 'uplink', 'from 0.001'],
    [{ padding: 'much' }, 'padding', '“much”'],
    [{ count: '0' }, 'count', 'from 1 to'],
    [{ everyMs: 'often' }, 'everyMs', '“often”'],
  ])('refuse %j beside the field', (changes, field, words) => {
    const result = read(changes);
    expect(result).toHaveProperty(`problems.${field}`, expect.stringContaining(words));
  });

  it('set f for a cluster that is too small, and give it back to the protocol', () => {
    expect(read({ replicas: '3', faults: '1' })).toEqual({ changes: { replicas: 3, faults: 1 } });
    const small = { ...open, replicas: '3', faults: '1' };
    expect(readFields({ ...small, replicas: '4', faults: '' }, small, {})).toEqual({
      changes: { replicas: 4, faults: null },
    });
  });

  it('set a GST, and remove it', () => {
    const stable = { ...open, gst: '3000', delta: '25' };
    expect(read(stable)).toEqual({ changes: { gst: { atMs: 3000, deltaMs: 25 } } });
    expect(readFields(stable, stable, {})).toEqual({ changes: {} });
    expect(readFields({ ...stable, gst: '' }, stable, {})).toEqual({ changes: { gst: null } });
  });

  it('set an uplink and a padding, and remove them', () => {
    const slow = { ...open, uplink: '25', padding: '50.5' };
    expect(read(slow)).toEqual({ changes: { uplinkMbps: 25, requestBytes: 50_500 } });
    expect(readFields(slow, slow, {})).toEqual({ changes: {} });
    expect(readFields(open, slow, {})).toEqual({ changes: { uplinkMbps: null, requestBytes: null } });
  });

  it('allow every size at which the protocol runs', () => {
    expect(read({ replicas: '1' })).toEqual({ changes: { replicas: 1 } });
    expect(readFields({ ...open, replicas: '1' }, open, { smallest: 2 })).toHaveProperty('problems.replicas');
  });

  it('accept a scenario without requests', () => {
    const empty = { ...open, count: '0' };
    expect(readFields(empty, empty, {})).toEqual({ changes: {} });
  });

  it('leave the load alone when it is unknown', () => {
    const unknown = { ...open, count: '', everyMs: '' };
    expect(readFields(unknown, unknown, {})).toEqual({ changes: {} });
  });

  it('read any text without throwing', async () => {
    await fc.assert(
      fc.property(fc.string(), (text) => {
        const value = readTyped(text, { min: 1, max: 100 });
        if (typeof value === 'number') expect(value >= 1 && value <= 100).toBe(true);
      }),
    );
  });
});

describe('a file that somebody brings', () => {
  it.each([
    ['{"version":1,"id":"x"}', 'session'],
    ['[{"kind":"transfer"}]', 'rows'],
    ['kind,account,to\ntransfer,1,2', 'rows'],
    ['\ufeff  {"version": 1, "session": {}}', 'session'],
    ['{"version": 1, "commands": []}', 'session'],
    ['{"commands": []}', 'rows'],
    ['// week 5\n/* [ */ {"version": 1,}', 'session'],
    ['```json\n{"version": 1}\n```', 'session'],
  ])('is told by its content: %s', (text, kind) => {
    expect(detectFileKind('any.txt', text).kind).toBe(kind);
  });

  it('is refused with the place when it is no JSON', () => {
    const result = detectFileKind('bad.json', '{\n  "version": 1,\n  oops\n}');
    expect(result).toEqual({ kind: 'problem', text: expect.stringMatching(/bad\.json: .*line 3/) });
  });

  it('is refused when empty, too large or unreadable', async () => {
    expect(detectFileKind('e.csv', ' \n')).toMatchObject({ kind: 'problem' });
    const large = { name: 'l.csv', size: 9_000_000, arrayBuffer: async () => new ArrayBuffer() };
    expect(await readUserFile(large)).toMatchObject({ text: expect.stringMatching(/l\.csv.*8 MB.*9\.0 MB/) });
    const gone = { name: 'g.csv', size: 1, arrayBuffer: () => Promise.reject(new Error('gone')) };
    expect(await readUserFile(gone)).toMatchObject({ kind: 'problem' });
  });
});
