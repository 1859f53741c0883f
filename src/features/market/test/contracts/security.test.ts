/** One payoff in escrow and at a clearing house: what is put aside, and where it is too little. */
import { expect, it } from 'vitest';
import { fairPrice } from '../../model/contracts/fair-price.ts';
import { call, forward, loan, put } from '../../model/contracts/instruments.ts';
import { debtAt, gaps, securityByClearing, securityInEscrow } from '../../model/contracts/security.ts';
import { createPricer } from '../../model/margin/pricer.ts';

const usd = 1_000_000n;
const wad = 10n ** 18n;
const time = 1n;
const expiry = time + 2_592_000n;
const quote = { spot: 60_000n * wad, volatility: (6n * wad) / 10n, rate: 0n, time };
const prices = { low: 0n, high: 120_000n * usd };
const pricer = createPricer();

it('a forward in escrow: each side deposits its largest loss, and prices above the limit are a gap', () => {
  const payoff = forward(60_000n * usd, expiry);
  const way = securityInEscrow(payoff, 90_000n * usd, quote);
  expect(way?.money).toEqual({ holder: 60_000n * usd, writer: 30_000n * usd });
  expect(way && gaps(payoff, way, prices)).toEqual([{ low: 90_000n * usd + 1n, high: prices.high }]);
  expect(way?.missing(100_000n * usd)).toBe(10_000n * usd);
});

it('a forward at a clearing house: the same margin on both sides, and a gap at both ends', () => {
  const payoff = forward(60_000n * usd, expiry);
  const way = securityByClearing(payoff, quote, pricer);
  const margin = 11_250n * usd;
  expect(way?.money).toEqual({ holder: margin, writer: margin });
  expect(way && gaps(payoff, way, prices)).toEqual([
    { low: 0n, high: 60_000n * usd - margin },
    { low: 60_000n * usd + margin + 1n, high: prices.high },
  ]);
});

it('the holder of an option puts nothing aside, the writer its margin and the price that it was paid', () => {
  // As in src/features/market/test/vectors/margin.json, with another rate: ten contracts need 101,533.33
  // dollars there.
  const way = securityByClearing(call(66_000n * usd, expiry), { ...quote, rate: wad / 20n }, pricer);
  expect(way?.money).toEqual({ holder: 0n, writer: 10_153_332_694n });
});

it('a put can be covered in full', () => {
  const payoff = put(54_000n * usd, expiry);
  const way = securityInEscrow(payoff, 90_000n * usd, quote);
  expect(way && gaps(payoff, way, prices)).toEqual([]);
});

it('a loan has nothing to clear, and costs its interest', () => {
  const payoff = loan(50_000n * usd, 500n * usd, expiry);
  expect(securityByClearing(payoff, quote, pricer)).toBeNull();
  expect(fairPrice(payoff, quote).amount).toBe(-500n * usd);
  expect(debtAt(payoff, time, 1n)).toEqual({ from: 'holder', owed: 50_500n * usd });
});

it('with interest, each payment is discounted from its own day', () => {
  const worthOf = (payoff) => Number(fairPrice(payoff, { ...quote, rate: wad / 20n }).amount) / 1e6;
  const factor = Math.exp((-0.05 * 30) / 365);
  expect(worthOf(loan(50_000n * usd, 500n * usd, expiry))).toBeCloseTo(50_000 - 50_500 * factor, 3);
  expect(worthOf(forward(60_000n * usd, expiry))).toBeCloseTo(60_000 - 60_000 * factor, 3);
});

it('a strike that is not listed cannot be cleared', () => {
  const payoff = call(2_000_000n * usd, expiry);
  expect(securityByClearing(payoff, quote, pricer)).toBeNull();
});
