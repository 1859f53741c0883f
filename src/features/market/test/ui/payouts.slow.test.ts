/** The headline, the price and the margin of a contract, against its run and against closed formulas. */
import { describe, expect, it } from 'vitest';
import { endingsOf } from '../../model/contracts/endings.ts';
import { playScenario } from '../../service/played.ts';
import { analyseContract, problemsOf } from '../../ui/contracts/analysis.ts';
import { deals } from '../../ui/contracts/deals.ts';
import { startFrom } from '../../ui/contracts/draft.ts';
import { readyMade } from '../../ui/contracts/ready-made.ts';
import { playOf, reportablePrice, scenarioOf } from '../../ui/contracts/sending.ts';

const usd = 1_000_000n;
const coin = 100_000_000n;

const pays = (from, what, number, days = '30') => ({ kind: 'pay', from, what, number, days });
const ifAtLeast = (number, days, ...parts) => ({ kind: 'if', is: 'at-least', number, days, parts });
const call = (days) => pays('writer', 'above', '66,000', days);
const exchange = [pays('writer', 'bitcoins', '0.3'), pays('holder', 'dollars', '20,000')];

const contracts = {
  ...Object.fromEntries(readyMade.map(({ id, parts }) => [id, parts])),
  'a sold call': [pays('holder', 'above', '66,000')],
  'a call without a deposit': [pays('writer', 'above', '100,000')],
  'calls on two days': [call('10'), { kind: 'times', number: '2', parts: [call('60')] }],
  'a call that is due at once': [pays('writer', 'above', '50,000', '0')],
  'an exchange that neither deposit covers': [ifAtLeast('100,000', '30', ...exchange)],
  'a choice': [{ kind: 'best', parts: [{ kind: 'all', parts: exchange }, call('30')] }],
  'a call after a condition': [ifAtLeast('70,000', '10', call('30'))],
};

function analyse(parts) {
  const draft = { ...startFrom('call'), parts };
  expect(problemsOf(draft)).toBeNull();
  return analyseContract(draft);
}

describe.each(Object.entries(contracts))('%s', (_name, parts) => {
  const analysis = analyse(parts);

  it.each([0n, 70_000n, 90_000n, 120_000n, 2_000_000n])('pays what the page says at %s', async (dollars) => {
    const price = reportablePrice(dollars * usd);
    const { steps } = await playScenario(scenarioOf(playOf(analysis.whole, analysis.highest, price), []));
    const worthOf = (market, account) => {
      const { cash = 0n, bitcoins = 0n } = market.accounts.find((trader) => trader.account === account) ?? {};
      return cash * coin + bitcoins * price;
    };
    const end = steps.at(-1).market;
    const gains = [1, 2].map((account) => (worthOf(end, account) - worthOf(steps[0].market, account)) / coin);
    const { gain, unpaid } = analysis.payoutAt(price);
    const [contract] = end.contracts;

    expect(steps.filter(({ market }) => market.last.refused !== null)).toEqual([]);
    expect(contract.until).toBeNull();
    expect(gains).toEqual([gain, -gain]);
    expect(contract.unpaid).toMatchObject(
      unpaid.map(({ from, ...money }) => ({ account: from === 'holder' ? 1 : 2, ...money })),
    );
    expect(unpaid.length === 0).toBe(gain === analysis.promisedAt(price));
    if (price <= analysis.highest) expect(unpaid).toEqual([]);
  });
});

it('a call pays 24,000 of the 54,000 USD that it owes at 120,000', () => {
  const { payoutAt, worth } = analyse(contracts.call);
  expect(payoutAt(120_000n * usd)).toEqual({
    gain: 24_000n * usd - worth.amount,
    unpaid: [{ from: 'writer', asset: 1, amount: 30_000n * usd }],
  });
});

it.each(['call', 'put', 'spread', 'straddle', 'bet', 'calls on two days'])(
  'the buyer of %s cannot owe, and posts nothing',
  (name) => {
    const { escrow, clearing } = analyse(contracts[name]);
    expect([escrow.money.holder, clearing.money.holder]).toEqual([0n, 0n]);
  },
);

it('the writer of a bet posts no more than the prize', () => {
  expect(analyse(contracts.bet).clearing.money.writer).toBeLessThanOrEqual(1_000n * usd);
});

it('a loan is not repaid in full by a bitcoin that is worth less', () => {
  const [loan] = deals;
  const amounts = [30_000n * usd, 31_000n * usd, 20_000n * usd];
  const endings = endingsOf(loan.termOf(amounts), 60_000n * usd);
  const [repaid, sold] = endings;
  expect(loan.unpaidOf(amounts, repaid, 60_000n * usd)).toBe(0n);
  expect(loan.unpaidOf(amounts, sold, 20_000n * usd)).toBe(11_000n * usd);
});

describe('the price', () => {
  /** Integrates the normal density from zero, by the midpoint rule. */
  function normal(x: number): number {
    const width = x / 10_000;
    let area = 0;
    for (let at = 0.5; at < 10_000; at++) area += width * Math.exp(-((at * width) ** 2) / 2);
    return 0.5 + area / Math.sqrt(2 * Math.PI);
  }

  /** What one dollar and one bitcoin cost that are paid only if the price ends above the strike. */
  function digitals(strike: number, days: number) {
    const years = (days * 86_400 - 1) / 31_536_000;
    const deviation = 0.6 * Math.sqrt(years);
    const d2 = (Math.log(60_000 / strike) + 0.05 * years) / deviation - deviation / 2;
    return { dollar: Math.exp(-0.05 * years) * normal(d2), bitcoin: 60_000 * normal(d2 + deviation) };
  }

  const callPrice = (days: number) => digitals(66_000, days).bitcoin - 66_000 * digitals(66_000, days).dollar;
  const far = digitals(100_000, 30);

  it.each([
    ['call', callPrice(30)],
    ['a sold call', -callPrice(30)],
    ['bet', 1_000 * digitals(70_000, 30).dollar],
    ['calls on two days', callPrice(10) + 2 * callPrice(60)],
    ['an exchange that neither deposit covers', 0.3 * far.bitcoin - 20_000 * far.dollar],
  ])('of %s is exact to the cent', (name, expected) => {
    const { amount, isExact } = analyse(contracts[name]).worth;
    expect(isExact).toBe(true);
    expect(Math.abs(Number(amount) / 1e6 - expected)).toBeLessThan(0.0101);
  });

  it('is an approximation if a payment depends on the price of an earlier day', () => {
    expect(analyse(contracts['a call after a condition']).worth.isExact).toBe(false);
  });
});
