/** What the page of contracts says about amounts, debts and prices. */
import { describe, expect, it } from 'vitest';
import { goldenWords } from '../../../../../test/support/golden-words.ts';
import { dollarWords } from '../../../../core/text/dollars.ts';
import type { HeldContract } from '../../model/picture.ts';
import {
  type ContractEvent,
  clearingWords,
  contractStory,
  coverWords,
  dealStory,
  escrowWords,
  gainWords,
  gapWords,
  happeningWords,
  heldWords,
  outcomeWords,
  savingWords,
} from '../../text/contracts.ts';

const says = goldenWords();
const usd = 1_000_000n;

it.each([
  [0n, '0 USD'],
  [999_999n, '1 USD'],
  [12_345_678n, '12.35 USD'],
  [-99_990_000n, '99.99 USD'],
  [1_234_567_890n, '1,235 USD'],
])('%s units', (units, words) => expect(dollarWords(units)).toBe(words));

it.each([5_000n, -5_000n, 0n])('a gain of %s', (gain) =>
  says(outcomeWords(80_000n * usd, { gain: gain * usd, unpaid: [] })),
);

it('unpaid amounts are added up for each side', () => {
  const unpaid = [
    { from: 'writer', asset: 1, amount: 10_000n * usd },
    { from: 'holder', asset: 2, amount: 50_000_000n },
    { from: 'writer', asset: 1, amount: 20_000n * usd },
  ];
  const payout = { gain: 22_000n * usd, unpaid };
  says(outcomeWords(120_000n * usd, payout));
  says(coverWords(payout, -8_000n * usd, 90_000n * usd));
});

describe.each(['holder', 'writer'] as const)('a debt of the %s', (from) => {
  it.each([
    ['none', 0n, 0n],
    ['covered', 9_000n, 0n],
    ['partly covered', 9_000n, 2_000n],
  ])('%s', (_name, owed, missing) => {
    const debt = { from, owed: owed * usd, missing: missing * usd };
    says(escrowWords(debt, missing > 0n ? [{ from, asset: 1, amount: debt.missing }] : []));
    says(clearingWords(debt));
  });
});

it('prices at which money is missing', () => {
  const prices = { low: 0n, high: 100n * usd };
  const [low, middle, high] = [
    { low: 0n, high: 10n * usd },
    { low: 20n * usd, high: 30n * usd },
    { low: 40n * usd, high: 100n * usd },
  ];
  for (const gaps of [[], [low], [low, high], [middle]]) says(gapWords(gaps, prices));
});

it('a contract on the ledger', () => {
  for (const sentence of contractStory(80_000n * usd, { gain: 12_000n * usd, unpaid: [] })) says(sentence);
});

describe('a contract that depends on people', () => {
  const money = { asset: 1, amount: 500n * usd };
  it.each<ContractEvent>([
    { did: 'pay', by: 'buyer', ...money },
    { did: 'pay', by: 'lender', ...money },
    { did: 'not-pay', by: 'borrower', asset: 2, amount: 100_000_000n },
    { did: 'not-pay', by: 'lender', ...money },
    { did: 'accept', by: 'buyer' },
    { did: 'dispute', by: 'buyer' },
    { did: 'pay-seller', by: 'arbiter' },
    { did: 'refund', by: 'arbiter' },
    { did: 'nothing', by: 'arbiter' },
    { did: 'nothing', by: 'buyer' },
    { did: 'fall', price: 40_000n * usd },
  ])('$did', (happening) => says(happeningWords(happening, 'The lender')));

  it('gains', () => {
    says(gainWords([]));
    says(gainWords([money, { asset: 2, amount: -77_500_000n }]));
  });

  it('its story', () => {
    for (const sentence of dealStory('The seller', 'You say nothing.')) says(sentence);
  });
});

it.each<[string, Omit<HeldContract, 'code' | 'parties'>]>([
  ['at first', { held: [], awaited: [{ account: 2, does: 'pay' }], until: 86_400 }],
  [
    'for a decision or a price',
    {
      held: [{ account: 1, asset: 1, amount: usd }],
      awaited: [{ account: 3, does: 'decide' }, 'price'],
      until: 9,
    },
  ],
  [
    'for its day',
    {
      held: [
        { account: 1, asset: 1, amount: usd },
        { account: 2, asset: 2, amount: 50_000_000n },
      ],
      awaited: [],
      until: 2_592_000,
    },
  ],
  ['for its opening deposit', { held: [], awaited: [{ account: 1, does: 'pay' }], until: 1 }],
  ['no more', { held: [], awaited: [], until: null }],
  [
    'no more, with a debt',
    { held: [], awaited: [], until: null, unpaid: [{ account: 2, asset: 1, amount: usd }] },
  ],
])('a contract waits %s', (_name, contract) =>
  says(heldWords({ code: 'C1', unpaid: [], parties: [{ party: 'holder', account: 1 }], ...contract })),
);

it('what clearing saves', () => {
  says(savingWords(24_000n * usd, 10_000n * usd));
  says(savingWords(1_000n * usd, 1_000n * usd));
});
