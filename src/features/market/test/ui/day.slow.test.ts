/**
 * Compares the amounts that the lab draws with the ledgers of a second run, which starts from the session
 * file, and follows them along the slider. `PRICES=all` takes every price and fund for every fault.
 */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { good } from '../../../../../test/support/pages.ts';
import { everyNth } from '../../../../../test/support/suite.ts';
import { PageRun } from '../../../../session/run/page-run.ts';
import { readSession } from '../../../../session/run/page-session.ts';
import { faults, funds, jumpAt, maxRise, minRise, other, seller } from '../../model/day.ts';
import { soldOptionsOf } from '../../model/drawings.ts';
import { playDay } from '../../service/day/play.ts';
import { wholeMarket } from '../../service/whole-market.ts';
import {
  describeAuction,
  describeEnd,
  describeJump,
  describeReplicas,
  describeValue,
  listSteps,
} from '../../text/day-headline.ts';
import { LossWaterfall } from '../../ui/lab/loss-waterfall.tsx';
import { Gains } from '../../ui/lab/results.tsx';
import { SetsOfBooks } from '../../ui/lab/sets-of-books.tsx';
import { ValueChart } from '../../ui/parts/value-chart.tsx';

const isComplete = process.env['PRICES'] === 'all';
const everyRise = Array.from({ length: maxRise - minRise + 1 }, (_, at) => minRise + at);
const someRises = [minRise, 5, 10, 18, maxRise];
const days = faults.flatMap((fault) =>
  (isComplete ? funds : [20_000]).flatMap((fund) =>
    (isComplete ? everyRise : someRises).map((rise) => ({ rise, fund, fault })),
  ),
);
const verdicts = { none: 'agreed', shared: 'wrong', liars: 'forked' };

const usd = (amount) => BigInt(amount) * 1_000_000n;
const dollars = (amount) => Math.round(Number(amount) / 1e6);
const sum = (amounts) => amounts.reduce((total, amount) => total + amount, 0n);
const markup = (part, props) => renderToStaticMarkup(createElement(part, props));
const amountsIn = (html) =>
  [...html.matchAll(/>([−+]?[\d,]+)<\/(?:b|td)>/g)].map(([, text]) =>
    Number(text.replace('−', '-').replaceAll(',', '')),
  );
const numbersIn = (text) => text.match(/\b\d[\d,]*/g).map((digits) => Number(digits.replaceAll(',', '')));
const accountOf = (market, id) => market.accounts.find(({ account }) => account === id);
const moneyOf = (market, id) => (accountOf(market, id)?.cash ?? 0n) + (new Map(market.fund).get(id) ?? 0n);

/** A second implementation of the waterfall. The last amount is what no layer covers. */
function fillLayers(cost, cash, fund) {
  let rest = cost;
  return [cash, usd(15_000), usd(10_000), usd(fund), usd(fund), cost].map((size) => {
    const paid = rest < size ? rest : size;
    rest -= paid;
    return paid;
  });
}

function expectBalanced({ traders }) {
  for (const column of ['onCalls', 'fees', 'waterfall', 'gain'])
    expect(sum(traders.map((trader) => trader[column]))).toBe(0n);
  for (const { onCalls, fees, waterfall, gain } of traders) expect(onCalls + fees + waterfall).toBe(gain);
}

function expectWithinDollar(shown, exact) {
  expect(shown).toHaveLength(exact.length);
  for (const [at, amount] of exact.entries())
    expect(Math.abs(shown[at] - dollars(amount))).toBeLessThanOrEqual(1);
}

function expectShownSums(moment) {
  const add = (amounts) => amounts.reduce((total, amount) => total + amount, 0);
  const rows = markup(LossWaterfall, { moment }).split('<li').slice(1);
  const [cost, cash, share, ...layers] = rows.map((row) => add(amountsIn(row)));
  const { value, shortfall, fee } = moment.loss;
  expect(cost).toBe(dollars(value) + dollars(fee));
  expect(cash + share + add(layers)).toBe(cost);
  const gains = amountsIn(markup(Gains, { moment }));
  expect(add(layers)).toBe(gains[2]);
  expect(gains[2]).toBe(shortfall > 0n ? dollars(shortfall) + dollars(fee) : 0);
  for (const column of [0, 1, 2, 3]) expect(add(gains.filter((_, at) => at % 4 === column))).toBe(0);
}

it.each(everyNth(days, 2))(
  'draws the ledgers after $rise percent, with $fund USD and the fault $fault',
  async (day) => {
    const played = good(await playDay(day));
    const { moments, session } = played;
    const jump = moments[jumpAt];
    const moment = moments.at(-1);
    const run = await PageRun.begin(good(readSession({ kind: 'json', value: session })), null, null);
    await run.extend(() => run.length >= moment.cursor);
    const before = wholeMarket(run, jump.cursor, 2, null);
    const after = wholeMarket(run, moment.cursor, 2, null);
    expect(moment.verdict).toBe(verdicts[day.fault] ?? 'outvoted');

    const { cash, equity, initial } = accountOf(before, seller);
    const value = cash - equity;
    const intrinsic = usd(10 * Math.max(0, 600 * day.rise - 6_000));
    expect(amountsIn(markup(ValueChart, { sold: soldOptionsOf(jump.market) }))).toEqual(
      [intrinsic, value - intrinsic, initial, cash, value].map(dollars),
    );

    const steps = listSteps(played);
    expect(steps.join()).not.toMatch(/undefined|NaN|\b100\d\b/);
    expect(numbersIn(steps[3])).toEqual([cash, value + initial].map(dollars));

    const roots = new Set([after.root, wholeMarket(run, moment.cursor, 3, null).root]);
    const books = markup(SetsOfBooks, { moment });
    expect(books.match(/\w+(?=<\/code>)/g)).toEqual([...roots].map((root) => root.slice(0, 4)));
    expect(amountsIn(books)).toEqual(
      moment.books.flatMap(({ held, withdrawn }) => [held, withdrawn].filter(Boolean).map(dollars)),
    );
    const sizes = books.match(/(?<=flex-grow:)[\d.]+/g).map(Number);
    expect(new Set(amountsIn(books).map((amount, at) => Math.round(amount / sizes[at]))).size).toBe(1);
    for (const { keepers, held } of moment.books)
      expect(held).toBe(accountOf(wholeMarket(run, jump.cursor, keepers.at(-1), null), seller).cash);

    const [sale] = after.defaults;
    const cost = sale?.demand ?? value;
    const realCash = day.fault === 'liars' ? cash - usd(82_000) : cash;
    const shortfall = sum(fillLayers(value, realCash, day.fund).slice(2));
    const paid = fillLayers(sale || shortfall > 0n ? cost : 0n, realCash, day.fund);
    expectWithinDollar(
      amountsIn(markup(LossWaterfall, { moment })),
      [cost, ...fillLayers(cost, realCash, day.fund)].filter(Boolean),
    );

    const [, , capital, fund, again, uncovered] = paid;
    const tenths = (count) => ((fund + again) * count) / 10n;
    expectWithinDollar(
      amountsIn(markup(Gains, { moment })).filter((_, at) => at % 4 === 2),
      [sum(paid.slice(2)), -capital, -tenths(3n) - uncovered, -tenths(2n), -tenths(5n)],
    );
    expectWithinDollar(
      amountsIn(markup(Gains, { moment })),
      moment.traders.flatMap(({ onCalls, fees, waterfall, gain }) => [onCalls, fees, waterfall, gain]),
    );
    expectShownSums(moment);
    moments.forEach(expectBalanced);
    if (day.fault === 'liars') return;
    expect(moment.traders.at(-1).gain).toBe(moneyOf(after, other) - moneyOf(before, other));
    if (sale) expect(sale.bill.payers.map(({ pays }) => pays)).toEqual(paid.slice(1));
  },
);

it.each(isComplete ? faults : ['none'])(
  'with the fault %s, the shortfall never falls with a higher price or a smaller fund',
  { timeout: 600_000 },
  async (fault) => {
    const costOf = ({ loss }) => loss.value + loss.fee;
    const atLowerPrice = new Map();
    for (const rise of isComplete ? everyRise : everyNth(everyRise, 6)) {
      let withLargerFund = null;
      for (const fund of funds.toReversed()) {
        const end = good(await playDay({ rise, fund, fault })).moments.at(-1);
        const lower = atLowerPrice.get(fund) ?? end;
        withLargerFund ??= end;
        expectBalanced(end);
        expectShownSums(end);
        expect(end.loss.shortfall).toBeGreaterThanOrEqual(lower.loss.shortfall);
        expect(costOf(end)).toBeGreaterThanOrEqual(costOf(lower));
        expect(end.loss.shortfall).toBe(withLargerFund.loss.shortfall);
        // A total falls only with the fee, and the auction's sentence then gives the reason.
        if (costOf(end) < costOf(withLargerFund)) expect(describeAuction(end)).toMatch(/waterfall|books/);
        expect(end.market.recent.filter(({ row, refused }) => row.kind === 'bid' && refused)).toEqual([]);
        const [sale] = end.market.defaults;
        if (sale) expect(sale.buyer === 0).toBe(sale.bill.payers.at(-1).pays > 0n);
        atLowerPrice.set(fund, end);
        withLargerFund = end;
      }
    }
  },
);

it.each([
  [10, false],
  [22, false],
  [25, true],
])(
  'after %i percent, the calls are auctioned, and the headline speaks of a default: %s',
  async (rise, is) => {
    const played = good(await playDay({ rise, fund: 100_000, fault: 'none' }));
    const end = played.moments.at(-1);
    expect(end.market.defaults).toHaveLength(1);
    expect(describeEnd(end, null).includes('default')).toBe(is);
  },
);

it('names the volatility that raises the value at a level price', async () => {
  const played = good(await playDay({ rise: 0, fund: 100_000, fault: 'liars' }));
  const jump = played.moments[jumpAt];
  expect(numbersIn(describeJump(jump, played.day))).toEqual([60, 85, 35_537]);
  const values = numbersIn(describeValue(played, soldOptionsOf(jump.market)));
  expect(values).toEqual([20_339, 20_339, 36_514, 35_537]);
});

it.each([
  ['price', /R3.*30,000/, [0, 0, 0, 0, 0]],
  ['margin', /R3.*margin/, [0, 0, 0, 0, 0]],
  ['balance', /R3.*20,000/, [0, 0, 0, 0, 0]],
  ['shared', /four.*30,000/, [30_000, 0, -9_000, -6_000, -15_000]],
  ['liars', /R0 and R1.*82,000/, [82_000, 0, -24_600, -16_400, -41_000]],
])('the headline of the fault %s names %s, and the results change by %j', async (fault, named, changes) => {
  const day = { rise: 30, fund: 100_000, fault };
  const { moments, withoutFault } = good(await playDay(day));
  const end = moments.at(-1);
  const honest = [-97_000, -10_000, 114_624, 12_107, -19_732];
  expect(describeReplicas(end)).toMatch(named);
  expect((withoutFault ?? end).traders.map(({ gain }) => dollars(gain))).toEqual(honest);
  expect(end.traders.map(({ gain }, at) => dollars(gain) - honest[at])).toEqual(changes);
});
