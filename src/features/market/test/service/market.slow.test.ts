/** The market in the state of one replica, as the page asks for it. */
import { expect, it, vi } from 'vitest';
import { pageSession, runTo } from '../../../../../test/support/pages.ts';
import { catalogueSessions } from '../../../../../test/support/runs/sessions.ts';
import type { Snapshot } from '../../../../core/kernel/application.ts';
import { createEngine } from '../../../../engine/engine.ts';
import type { Moved } from '../../../../session/open/call.ts';
import { marketDifferences } from '../../model/difference.ts';
import { createPricer } from '../../model/margin/pricer.ts';
import type { MarketPicture } from '../../model/picture.ts';
import { readMarket } from '../../service/read-market.ts';
import { marketState } from '../../service/state.ts';
import { wholeMarket } from '../../service/whole-market.ts';
import { marketCalls } from '../../ui/calls.ts';
import { clearingOf, floorOf, trade } from '../support/clearing.ts';

function read(state: Snapshot, account: number | null = null) {
  return readMarket(marketState(state, 5, createPricer()), account);
}

/** Account 1004 sells ten calls, as in src/features/market/test/vectors/margin.json. */
function afterOneTrade() {
  const market = floorOf({ 1001: '500000', 1004: '96194.587678' });
  expect(market.send(trade(1001, 1004, 10))).toBe('OK');
  return read(market.state);
}

it('reads accounts with what they have, promised and need', () => {
  const { accounts, quote } = afterOneTrade();
  expect(quote).toEqual({ spot: 60_000_000_000n, volatility: 60, rate: 5n * 10n ** 16n, time: 0 });
  expect(accounts.map(({ account }) => account)).toEqual([0, 1001, 1004]);
  expect(accounts[2]).toMatchObject({
    cash: 116_533_326_938n,
    positions: [{ option: { code: 'C66', kind: 'call', strike: 66_000_000_000n }, quantity: -10n }],
    status: 'normal',
    equity: 96_194_587_678n,
    maintenance: 64_955_670_142n,
    initial: 81_194_587_678n,
  });
});

it('reads the prices of all series, by expiry and strike', () => {
  const { series } = afterOneTrade();
  expect(series.map(({ code, price, open }) => [code, price, open])).toEqual([
    ['P54', 1_549_578_350n, 0n],
    ['C66', 2_033_873_926n, 10n],
    ['C72', 875_204_916n, 0n],
  ]);
});

it('reads a ledger without a price', () => {
  const { quote, accounts } = read(clearingOf({ 1001: '5' }).state);
  expect([quote, accounts]).toMatchObject([null, [{ account: 1001, cash: 5_000_000n, equity: null }]]);
});

it('answers for one replica at one moment of a run', async () => {
  const engine = createEngine();
  const opened = await engine.open({ kind: 'catalogue', id: 'trading-day' }, 'inline');
  expect(opened).toMatchObject({ info: { ledgerModules: ['market'] } });
  const { frame } = await engine.move(0, { kind: 'event', target: 500 });
  const market = (await marketCalls(engine).market(frame.cursor, 3, null)) as MarketPicture;
  expect(market.slot).toBe(frame.replicas[3]?.glyph?.executedSlot);
  expect(market.accounts.length).toBeGreaterThan(5);
  expect(await marketCalls(engine).market(0, 0, null)).toMatchObject({ slot: 0, accounts: [] });
  await engine.setLocalView(0, frame.cursor);
  expect(await marketCalls(engine).market(frame.cursor, 1, null)).toMatchObject({
    problem: expect.stringContaining('R1'),
  });
});

it('has no market for a ledger with payments only', async () => {
  const engine = createEngine();
  const opened = await engine.open({ kind: 'catalogue', id: 'first-light' }, 'inline');
  expect(opened).toHaveProperty('info.ledgerModules', []);
  expect(await marketCalls(engine).market(0, 0, null)).toHaveProperty('problem');
});

it('computes what the next day may bring to the account nearest to a call, and who would pay', () => {
  const { risk } = afterOneTrade();
  expect([risk?.account, risk?.worst, risk?.outcomes.length]).toEqual([1004, 14, 16]);
  const rise = risk?.outcomes[14];
  expect(rise).toMatchObject({ price: 45, volatility: 0, divisor: 3, loss: 194_867_010_426n });
  expect(rise?.bill.missing).toBe(98_672_422_748n);
  expect(rise?.bill.payers.map(({ who, pays }) => [who, pays])).toEqual([
    ['trader', 0n],
    ['house', 0n],
    ['members', 0n],
    ['again', 0n],
    ['nobody', 98_672_422_748n],
  ]);
});

it('tells who paid for a default, and what each account gets at the expiry', async () => {
  const engine = createEngine();
  await engine.open({ kind: 'catalogue', id: 'trading-day' }, 'inline');
  const { frame } = await engine.move(0, { kind: 'quiet' });
  const { defaults, settlements, last } = (await marketCalls(engine).market(
    frame.cursor,
    0,
    1001,
  )) as MarketPicture;
  expect(defaults).toMatchObject([
    { account: 1004, buyer: 1002, cash: 101_533_326_938n, demand: 162_063_465_980n, returned: 0n },
  ]);
  expect(defaults[0]?.bill.payers.map(({ has, pays }) => [has, pays])).toEqual([
    [15_000_000_000n, 15_000_000_000n],
    [10_000_000_000n, 10_000_000_000n],
    [100_000_000_000n, 35_530_139_042n],
    [100_000_000_000n, 0n],
    [0n, 0n],
  ]);
  const [, expired] = settlements;
  expect(expired).toMatchObject({ price: 77_600_000_000n, pot: 0n });
  expect(expired?.parts.every(({ state }) => state === 'done')).toBe(true);
  expect(expired?.parts.reduce((sum, { result }) => sum + result, 0n)).toBe(0n);
  expect(last).toMatchObject({ refused: null });
});

it('reads the end of an auction once, because its state may have to be simulated again', async () => {
  const session = catalogueSessions.find(({ scenario }) => scenario.id === 'trading-day');
  if (session === undefined) throw new Error('expected the trading day in the catalogue');
  const run = await runTo(pageSession(session), 5_000);
  const market = wholeMarket(run, run.length, 0, null);
  expect(market?.defaults).toHaveLength(1);
  const states = vi.spyOn(run.recording, 'stateAt');
  expect(wholeMarket(run, run.length, 0, null)).toEqual(market);
  expect(states).toHaveBeenCalledTimes(1);
});

it('finds the first difference between two replicas in dollars', async () => {
  const engine = createEngine();
  await engine.open({ kind: 'catalogue', id: 'trading-day' }, 'inline');
  const { frame } = await engine.move(0, { kind: 'event', target: 500 });
  const damage = { do: 'corrupt', replica: 2, account: 1004, delta: 312_500_000 };
  const moved = (await engine.intervene(frame.cursor, damage)) as Moved;
  const at = async (replica: number) =>
    (await marketCalls(engine).market(moved.frame.cursor, replica, null)) as MarketPicture;
  const [mine, same, other] = [await at(0), await at(1), await at(2)];
  expect(marketDifferences(mine, same)).toEqual([]);
  const cash = mine.accounts.find(({ account }) => account === 1004)?.cash ?? 0n;
  expect(marketDifferences(mine, other)[0]).toEqual({
    kind: 'cash',
    about: '1004',
    mine: cash,
    theirs: cash + 312_500_000n,
  });
});

it('moves to the turning points of the market, forwards and back', async () => {
  const engine = createEngine();
  await engine.open({ kind: 'catalogue', id: 'trading-day' }, 'inline');
  const cursors = [0];
  const slots: number[] = [];
  for (let turn = 0; turn < 4; turn++) {
    const { frame } = await engine.move(cursors.at(-1) ?? 0, { kind: 'turn', target: 0 });
    cursors.push(frame.cursor);
    slots.push(frame.replicas[0]?.glyph?.executedSlot ?? 0);
  }
  // The first price, a refused withdrawal, the jump of the price, and the end of account 1004.
  expect(slots).toEqual([19, 80, 126, 127]);
  expect(await marketCalls(engine).market(cursors[3] ?? 0, 0, null)).toMatchObject({
    quote: { spot: 78_000_000_000n },
    priceBefore: 60_150_000_000n,
  });
  expect(await marketCalls(engine).market(cursors[4] ?? 0, 0, null)).toMatchObject({
    last: { row: { account: 1004 } },
  });
  // After the last one comes the end.
  const last = await engine.move(cursors[4] ?? 0, { kind: 'event', target: 5_800 });
  const end = await engine.move(last.frame.cursor, { kind: 'turn', target: 0 });
  expect([end.stopped, end.frame.replicas[0]?.glyph?.executedSlot]).toEqual([null, 200]);
  const { stopped } = await engine.move(end.frame.cursor, { kind: 'turn', target: 0 });
  expect(stopped).toMatchObject({ kind: 'done', isAhead: false });
  const back = await engine.move(cursors[4] ?? 0, { kind: 'turn', target: 0, back: true });
  expect(back.frame.cursor).toBe(cursors[3]);
});

it('shows the prices that a replica with a mistake believes in', async () => {
  const engine = createEngine();
  await engine.open({ kind: 'catalogue', id: 'ledger-two-browsers' }, 'inline');
  const priced = await engine.move(0, { kind: 'turn', target: 0 });
  const { frame } = await engine.move(priced.frame.cursor, { kind: 'answer' });
  const at = async (replica: number) =>
    (await marketCalls(engine).market(frame.cursor, replica, null)) as MarketPicture;
  const [firefox, chromium] = [await at(0), await at(2)];
  expect(firefox.root).toBe(chromium.root);
  expect(marketDifferences(firefox, chromium)).toEqual([
    { kind: 'price', about: 'Q69', mine: 2_939_907_560n, theirs: 2_939_907_559n },
  ]);
});

it('lets an order come next, and the planned day go on after it', async () => {
  const engine = createEngine();
  await engine.open({ kind: 'catalogue', id: 'trading-day' }, 'inline');
  const { frame } = await engine.move(0, { kind: 'event', target: 1_000 });
  const after = frame.clients[0]?.submitted ?? 0;
  const row = { kind: 'trade', buyer: 1001, seller: 1002, series: 'C72', quantity: 1, premium: '875.2' };
  const anew = (await engine.restart({ insert: { row, after } }, frame.cursor)) as Moved;
  expect(anew.info.load?.count).toBe(201);
  const same = await engine.move(0, { kind: 'event', target: 1_000 });
  expect(same.frame.replicas.map(({ root }) => root)).toEqual(frame.replicas.map(({ root }) => root));
  const end = await engine.move(same.frame.cursor, { kind: 'quiet' });
  expect(end.frame.clients[0]).toMatchObject({ submitted: 201, accepted: 201 });
  // The nonces of the later commands count the order.
  const { defaults } = (await marketCalls(engine).market(end.frame.cursor, 0, null)) as MarketPicture;
  expect(defaults).toMatchObject([{ account: 1004, buyer: 1002 }]);
});
