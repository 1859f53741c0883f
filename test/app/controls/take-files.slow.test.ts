/** A scenario whose rows are in a file of their own opens, in whatever order the two come. */

import { describe, expect, it, vi } from 'vitest';
import type { ColumnQuestion } from '../../../src/app/controls/files/custom-columns.ts';
import { takeFiles } from '../../../src/app/controls/files/take-files.ts';
import { abouts } from '../../../src/app/routes/protocols.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { openSituationFile } from '../../../src/features/situations/ui/files.ts';
import { situationProtocols } from '../../../src/features/situations/ui/protocols.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';

const file = (name: string, text: string) => new File([text], name);
const scenario = {
  version: 1,
  id: 'a-day',
  protocol: { id: 'pbft', replicas: 4 },
  workload: { source: 'file:days/day.csv' },
};
const asked = file('a-day.json', JSON.stringify(scenario));
const inSession = file('s.json', JSON.stringify({ version: 1, session: { scenario } }));
const rows = file(
  'day.csv',
  'kind,account,to,asset,amount,nonce,id\ndeposit,1,,USD,100,,\ntransfer,1,2,USD,25,,\n',
);
const other = file('other.csv', 'kind,account,to,asset,amount,nonce,id\ndeposit,7,,USD,1,,\n');

async function page() {
  const engine = createEngine();
  const { store, actions } = pageOnFake({ engine });
  await actions.open({ kind: 'catalogue', id: 'first-light' });
  const now = () => {
    const { info, notices } = store.getState();
    return { title: info?.scenario.id, requests: info?.load?.count, said: notices.files };
  };
  const target = { store, engine, tell: (notice) => actions.notify('files', notice), showSandbox: vi.fn() };
  return { engine, store, target, now };
}

describe('a scenario with a command file', () => {
  it.each([
    ['scenario first', [[asked], [rows]]],
    ['rows first', [[rows], [asked]]],
    ['both together', [[rows, asked]]],
    ['within a session', [[inSession, rows]]],
    ['with another file between', [[asked], [other], [rows]]],
  ])('opens: %s', async (_order, drops) => {
    const { engine, store, target, now } = await page();
    for (const files of drops) await takeFiles(target, files);
    expect(now()).toEqual({ title: 'a-day', requests: 2, said: undefined });
    // What is saved of it has the rows.
    const value = store.getState().info?.session;
    expect(await engine.open({ kind: 'json', value }, 'inline')).not.toHaveProperty('problem');
  });

  it('asks for the file by name, and the open session stays', async () => {
    const { target, now } = await page();
    await takeFiles(target, [asked]);
    expect(now()).toMatchObject({ title: 'first-light', said: { tone: 'info' } });
    expect(now().said?.text).toContain('open day.csv too');
  });

  it('asks for the file again when another scenario names one like it', async () => {
    const { target, now } = await page();
    await takeFiles(target, [asked, rows]);
    await takeFiles(target, [file('next-day.json', JSON.stringify({ ...scenario, id: 'next-day' }))]);
    expect(now()).toMatchObject({ title: 'a-day', said: { tone: 'info' } });
  });

  it('opens with rows that have columns of their own', async () => {
    const { target, now } = await page();
    const own = file('day.csv', 'Who,Sum\n1,5.00\n2,6.00\n');
    const fields = { account: 'Who', asset: 'USD', amount: 'Sum' };
    await takeFiles(target, [asked, own], async () => ({ shape: 'deposits', fields }));
    expect(now()).toEqual({ title: 'a-day', requests: 2, said: undefined });
  });

  it('says what is wrong with its rows', async () => {
    const { target, now } = await page();
    await takeFiles(target, [asked, file('day.csv', 'kind,amount\n')]);
    expect(now()).toMatchObject({ title: 'first-light', said: { tone: 'problem' } });
    expect(now().said?.text).toMatch(/^a-day.*day\.csv.*line 1/);
  });
});

it.each([
  'Date,Instrument,Side,Amount\n2026-03-02,BTC-PERPETUAL,sell,5.0',
  'kind,account,to,series,quantity,premium\ntrade,1001,1004,C70,2.5,1380',
  '{"version":1,"session":{"scenario":"gone","commands":[]}}',
  '{"version":1,"session":{"scenario":"first-light","commands":[],"branches":[{"id":1},{"id":2}]}}',
])('a refused file asks nothing, and leaves the screen and the run: %j', async (text) => {
  const { store, target, now } = await page();
  const { info } = store.getState();
  const ask = vi.fn();
  await takeFiles(target, [file('mine.txt', text)], ask);
  expect(now().said?.tone).toBe('problem');
  expect([ask.mock.calls, target.showSandbox.mock.calls]).toEqual([[], []]);
  expect(store.getState().info).toBe(info);
});

it('rows that the open scenario cannot run are refused before the sandbox is shown', async () => {
  const { store, engine, target, now } = await page();
  const [classic] = [...abouts].find(([, about]) => about.classic);
  const [withoutLedger] = await engine.catalogue(classic);
  await store.getState().actions.open({ kind: 'catalogue', id: withoutLedger.id });
  await takeFiles(target, [rows]);
  expect(now()).toMatchObject({ title: withoutLedger.id, said: { tone: 'problem' } });
  expect(target.showSandbox).not.toHaveBeenCalled();
});

it('a situation with a mistake is refused on the open screen', async () => {
  const assign = vi.fn();
  const tell = vi.fn();
  vi.stubGlobal('location', { hash: '#/labs', assign });
  const faulty = file('exam.txt', `protocol: ${situationProtocols[0].id}\n`);
  expect(await openSituationFile(createEngine(), faulty, tell)).toBe(true);
  vi.unstubAllGlobals();
  expect(tell).toHaveBeenCalledWith({ tone: 'problem', text: expect.stringContaining('exam.txt') });
  expect(assign).not.toHaveBeenCalled();
});

it('more than one scenario at a time is refused', async () => {
  const { target, now } = await page();
  await takeFiles(target, [asked, inSession]);
  expect(now().said?.text).toContain('found 2 files');
});

describe('rows with columns of their own', () => {
  const statement = 'Date,Text,Credit,Debit\n1.3.,Salary,"1,200.00",\n2.3.,Rent,,700.00\n';

  it('are taken as a person says, whose answer is offered for the next such file', async () => {
    const stored = new Map<string, string>();
    vi.stubGlobal('localStorage', {
      getItem: (key: string) => stored.get(key) ?? null,
      setItem: (key: string, value: string) => stored.set(key, value),
    });
    const { target, now } = await page();
    const questions: ColumnQuestion[] = [];
    const ask = async (question: ColumnQuestion) => {
      questions.push(question);
      return { ...question.first, fields: { ...question.first.fields, asset: 'USD' } };
    };
    await takeFiles(target, [file('march.csv', statement)], ask);
    expect(now()).toMatchObject({ requests: 2, said: { tone: 'info' } });
    expect(now().said?.text).toContain('“Date”, “Text”');
    await takeFiles(target, [file('april.csv', `${statement}3.3.,Gift,5.00,\n`)], ask);
    expect(now().requests).toBe(3);
    expect(questions.map(({ first }) => first.fields)).toEqual([
      { in: 'Credit', out: 'Debit' },
      { in: 'Credit', out: 'Debit', asset: 'USD' },
    ]);
    vi.unstubAllGlobals();
  });

  it('say when their encoding was guessed', async () => {
    const { target, now } = await page();
    const text = 'kind,account,asset,amount,id\ndeposit,1,USD,5,März\n';
    await takeFiles(target, [new File([Buffer.from(text, 'latin1')], 'march.csv')]);
    expect(now().said?.text).toContain('Windows-1252');
    await takeFiles(target, [file('march.csv', text)]);
    expect(now().said?.text).not.toContain('Windows-1252');
  });

  it('change nothing when the person gives up', async () => {
    const { target, now } = await page();
    await takeFiles(target, [file('march.csv', statement)], async () => null);
    expect(now()).toMatchObject({ title: 'first-light', said: undefined });
  });
});

describe.each(['kind,account,to,asset,amount\n', 'kind;account;to;asset;amount\r\n;;;;\r\n', '[ ]'])(
  'a file of %j',
  (text) => {
    const empty = file('day.csv', text);

    it('leaves the run as it is, with a notice', async () => {
      const { target, now } = await page();
      const before = now();
      await takeFiles(target, [empty]);
      expect(now()).toEqual({
        ...before,
        said: { tone: 'problem', text: expect.stringContaining('day.csv') },
      });
    });

    it('opens with its scenario, with a notice', async () => {
      const { target, now } = await page();
      await takeFiles(target, [asked, empty]);
      expect(now()).toMatchObject({ title: 'a-day', said: { text: expect.stringContaining('day.csv') } });
    });
  },
);

it('a scenario with an empty list of rows opens with a notice', async () => {
  const { target, now } = await page();
  await takeFiles(target, [file('a.json', JSON.stringify({ ...scenario, workload: { commands: [] } }))]);
  expect(now().said?.text).toContain('/workload/commands');
});
