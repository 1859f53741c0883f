/** The editor's blocks become the ledger's payoffs, a mistake is found in its block, and a link holds all. */

import { describe, expect, it } from 'vitest';
import { goldenWords } from '../../../../../test/support/golden-words.ts';
import { encodeLink } from '../../../../core/scenario/links/encoding.ts';
import { call, callSpread, delivery, forward, put, straddle } from '../../model/contracts/instruments.ts';
import { payoffAt } from '../../model/contracts/payoff.ts';
import { flawWords } from '../../text/contracts.ts';
import { analyseContract, problemsOf } from '../../ui/contracts/analysis.ts';
import { type Payment, type PayoffBlock, termsOf } from '../../ui/contracts/blocks.ts';
import { amountOf, type Deal, deals, hashOfDeal, parseDealHash } from '../../ui/contracts/deals.ts';
import type { Draft } from '../../ui/contracts/draft.ts';
import { hashOfDraft, parseDraftHash, startFrom } from '../../ui/contracts/draft.ts';
import { readyMade } from '../../ui/contracts/ready-made.ts';

const says = goldenWords();
const usd = 1_000_000n;
const expiry = 30n * 86_400n;
const paid: Payment = { kind: 'pay', from: 'writer', what: 'dollars', number: '5', days: '30' };

describe('ready-made contracts pay what the instruments pay', () => {
  it.each([
    ['call', call(66_000n * usd, expiry)],
    ['put', put(54_000n * usd, expiry)],
    ['forward', forward(60_000n * usd, expiry)],
    ['spread', callSpread(60_000n * usd, 66_000n * usd, expiry)],
    ['straddle', straddle(60_000n * usd, expiry)],
    ['delivery', delivery(100_000_000n, 60_000n * usd, expiry)],
  ])('%s', (id, instrument) => {
    const { payoff, flaw } = termsOf(startFrom(id)?.parts ?? []);
    expect(flaw).toBeNull();
    for (const price of [0n, 54_321n * usd, 61_000n * usd, 200_000n * usd])
      expect(payoffAt(payoff, price)).toBe(payoffAt(instrument, price));
  });

  it('all of them can be computed', () => {
    expect(readyMade.map(({ id }) => problemsOf(startFrom(id) as never))).toEqual(readyMade.map(() => null));
  });
});

it('conditions, choices and multiples nest', () => {
  const { payoff } = termsOf([
    {
      kind: 'if',
      is: 'below',
      number: '50,000',
      days: '30',
      parts: [
        {
          kind: 'times',
          number: '3',
          parts: [{ kind: 'best', parts: [paid, { ...paid, what: 'below', number: '40,000' }] }],
        },
      ],
    },
  ]);
  expect([50_000n, 45_000n, 30_000n].map((price) => payoffAt(payoff, price * usd) / usd)).toEqual([
    0n,
    15n,
    30_000n,
  ]);
});

describe('a mistake is found in its block', () => {
  const nested = (part: PayoffBlock): PayoffBlock => ({
    kind: 'if',
    is: 'below',
    number: '1',
    days: '9',
    parts: [part],
  });
  it.each<[string, PayoffBlock, string, readonly number[]]>([
    ['no number', nested({ ...paid, number: 'much' }), 'amount', [1, 0]],
    ['no days', nested({ ...paid, days: '' }), 'days', [1, 0]],
    ['a negative amount', { ...paid, number: '-5' }, 'amount', [1]],
    ['half a time', { kind: 'times', number: '1.5', parts: [] }, 'times', [1]],
    ['due before its condition', nested({ ...paid, days: '8' }), 'early', [1, 0]],
    ['due after five years', { ...paid, days: '2000' }, 'late', [1]],
    ['a choice of two days', { kind: 'best', parts: [paid, { ...paid, days: '31' }] }, 'choice', [1]],
    [
      'too large together',
      { kind: 'times', number: '999,999,999', parts: [{ ...paid, number: '1,000,000,000' }] },
      'number',
      [1],
    ],
    ['too many parts', { kind: 'all', parts: Array<PayoffBlock>(200).fill(paid) }, 'nodes', [1, 62]],
  ])('%s', (_name, block, rule, place) => {
    const { flaw } = termsOf([paid, block]);
    expect([flaw?.rule, flaw?.place]).toEqual([rule, place]);
    says(flaw && flawWords(flaw));
  });
});

describe('a typed number', () => {
  const gain = (what: Payment['what'], number: string) => {
    const { payoff, flaw } = termsOf([{ ...paid, what, number }]);
    return flaw === null ? payoffAt(payoff, 1000n * usd) : flaw.ways;
  };

  it('may have a decimal comma, groups and a sign of its asset', () => {
    expect(gain('above', '650,50')).toBe(349_500_000n);
    expect(gain('bitcoins', '1,5')).toBe(1500n * usd);
    for (const text of ['66,000', '66 000', '$66,000.00', '66.000,00'])
      expect(gain('dollars', text)).toBe(66_000n * usd);
  });

  it('is refused if it has two readings', () => {
    expect([gain('dollars', '66.000'), gain('bitcoins', '1,125')]).toEqual(['66000 or 66', '1125 or 1.1250']);
  });

  it('is read in the same way in the price, the volatility and a deal', () => {
    const draft = startFrom('call') as Draft;
    expect(analyseContract({ ...draft, spot: '60.000,00', volatility: '60,0' }).worth).toEqual(
      analyseContract(draft).worth,
    );
    expect(problemsOf({ ...draft, highest: '90.000' })?.highest).toContain('90000 or 90');
    expect(amountOf('499,99')).toBe(499_990_000n);
    const inAddress = (text: string) =>
      parseDealHash(hashOfDeal(deals[1] as Deal, [text]))?.typed.map(amountOf);
    expect(['$1 250,5', '-5'].map(inAddress)).toEqual([[1_250_500_000n], [null]]);
  });
});

describe('links', () => {
  it.each(deals)('of the deal $id keep every amount', (deal) => {
    const typed = deal.fields.map((_, index) => `1,00${index}.50`);
    expect(hashOfDeal(deal, typed)).toBe(`#/contracts/${deal.id}/${typed.join('/')}`);
    expect(parseDealHash(hashOfDeal(deal, typed))).toEqual({ deal, typed });
  });

  it('of earlier releases have decimal points, and new ones keep what was typed', () => {
    const draft = { ...(startFrom('call') as Draft), parts: [{ ...paid, number: '1.125' }] };
    expect(parseDraftHash(`#/contracts/${encodeLink(draft)}`)?.parts).toEqual([
      { ...paid, number: '1.1250' },
    ]);
    expect(parseDraftHash(hashOfDraft(draft))).toEqual(draft);
  });

  it('name a ready-made contract, and hold a changed one', () => {
    const put = startFrom('put');
    if (put === null) throw new Error('expected a ready-made contract named put');
    expect(hashOfDraft(put)).toBe('#/contracts/put');
    const changed = { ...put, parts: [...put.parts, paid], lookedAt: 12_345 };
    expect(parseDraftHash(hashOfDraft(changed))).toEqual(changed);
  });

  it.each(['#/contracts/none', '#/contracts/3.AAAA', '#/contracts/9.AAAA'])('refuse %s', (hash) => {
    expect(parseDraftHash(hash)).toBeNull();
  });

  it.each<[string, unknown]>([
    ['an unknown block', [{ kind: 'steal' }]],
    ['a number that is no text', [{ ...paid, number: 5 }]],
    ['too many blocks', Array(600).fill(paid)],
    ['no list', null],
  ])('refuse %s', (_name, parts) => {
    const call = startFrom('call');
    expect(parseDraftHash(hashOfDraft({ ...call, parts } as never))).toBeNull();
  });
});

it('a draft has the same JSON after a reload, so the run of a sent contract stays open', () => {
  const draft = { ...startFrom('call'), lookedAt: 120_000 };
  expect(JSON.stringify(parseDraftHash(hashOfDraft(draft)))).toBe(JSON.stringify(draft));
});
