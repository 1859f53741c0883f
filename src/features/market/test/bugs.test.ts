/** Mistakes of the ledger: what is recorded of browsers, and that no name is without an effect. */
import { describe, expect, it } from 'vitest';
import { flawedPricer, recordedPrices } from '../model/bugs/flaws.ts';
import { clearingOf } from './support/clearing.ts';
import { mutants } from './support/vectors.ts';

it('prices in floating point are those that two browsers computed', () => {
  const recorded = mutants().float_flip.map(([spot, strike, volatility, days, , , ...prices]) => [
    ...[spot, strike, volatility].map(String),
    days,
    ...prices.map(BigInt),
  ]);
  expect(recordedPrices).toEqual(recorded);
});

describe('the first recorded price', () => {
  const wad = (percent: bigint) => percent * 10n ** 16n;
  const option = {
    kind: 'call',
    style: 'european',
    strike: wad(6_950_000n),
    expiry: 139n * 86_400n,
  } as const;
  const quote = { spot: wad(5_737_887n), volatility: wad(46n), rate: wad(5n), time: 0n };

  it.each([
    [[], 2_939_901_962n],
    [['prices-of-firefox'], 2_939_907_560n],
    [['prices-of-chromium'], 2_939_907_559n],
  ])('with %j', (bugs, mark) => {
    expect(flawedPricer(bugs, 0).value(option, quote).mark).toBe(mark);
    // Only what was recorded is wrong.
    const later = { ...quote, time: 1n };
    expect(flawedPricer(bugs, 0).value(option, later)).toEqual(flawedPricer([], 0).value(option, later));
  });
});

it('a replica with a mistake starts from the same state as the others', () => {
  const [sound, flawed] = [[], ['nonce-kept', 'own-clock']].map((bugs) => clearingOf({ 1: '5' }, [2], bugs));
  expect(flawed?.genesis).toEqual(sound?.genesis);
});
