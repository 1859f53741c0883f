/** The commands of a market in plain words, and why some are refused. */
import { describe, expect, it } from 'vitest';
import { goldenWords } from '../../../../../test/support/golden-words.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import type { CommandRefusal, ExecutedCommand, ListedOption, Trader } from '../../model/picture.ts';
import { commandWords, resultWords } from '../../text/commands.ts';

const says = goldenWords();

const option: ListedOption = {
  code: 'C66',
  kind: 'call',
  strike: 66_000_000_000n,
  expiry: 2_592_000,
  price: null,
  open: 0n,
};
const market = {
  series: [option, { ...option, code: 'P54', kind: 'put' as const }],
  quote: null,
  contracts: [],
};
const done = (row: OperationRow | null, refused: CommandRefusal | null = null): ExecutedCommand => ({
  row,
  text: 'as written',
  refused,
});

const rows: readonly OperationRow[] = [
  { kind: 'deposit', account: 1001, asset: 'USD', amount: '96194.587678' },
  { kind: 'withdraw', account: 1001, asset: 'BTC', amount: '0.5' },
  { kind: 'transfer', account: 1001, to: 2, asset: 'USD', amount: '25.5' },
  { kind: 'fund', account: 1001, amount: '30000' },
  { kind: 'fund', account: 1001, amount: '-50000' },
  { kind: 'price', prices: '60000 60000 60000' },
  { kind: 'price', prices: '60000 60000.5 6' },
  { kind: 'series', series: 'C66' },
  { kind: 'trade', buyer: 1001, seller: 1004, series: 'C66', quantity: 10, premium: '2033.873926' },
  { kind: 'trade', buyer: 1001, seller: 1004, series: 'P54', quantity: 1, premium: '1549.58' },
  { kind: 'check', account: 1004 },
  { kind: 'bid', account: 1002, estate: 1004, demand: '162063.46598' },
  { kind: 'bid', account: 1002, estate: 1004, demand: '-5' },
  { kind: 'close', estate: 1004 },
  { kind: 'settle', account: 1003, series: 'C66' },
  { kind: 'step', contract: 'C1' },
  { kind: 'terminate', account: 1001, series: 'C66' },
  { kind: 'collect', account: 1001 },
];

it.each(rows)('$kind', (row) => says(commandWords(done(row), market)));

it('a step that leaves something unpaid', () => {
  const contracts = [{ code: 'C1', unpaid: [{ account: 2, asset: 1, amount: 1n }] }];
  says(commandWords(done({ kind: 'step', contract: 'C1' }), { ...market, contracts }));
});

it('repeats the text of the ledger for bytes that nobody can read', () => {
  expect(commandWords(done(null), market)).toBe('As written.');
});

const trader: Trader = {
  account: 1004,
  cash: 0n,
  positions: [],
  status: 'normal',
  equity: 0n,
  maintenance: 0n,
  initial: 81_194_587_678n,
};

describe('the result of a check', () => {
  it.each<readonly [Trader['status'], Partial<Trader>]>([
    ['normal', {}],
    ['restricted', {}],
    ['called', { deadline: 130 }],
    ['liquidated', {}],
  ])('%s', (status, more) =>
    says(resultWords(done({ kind: 'check', account: 1004 }), [{ ...trader, status, ...more }])),
  );
});

describe('a refused', () => {
  it.each<readonly [kind: string, code: string, reason: string, missing: bigint | null]>([
    ['withdraw', 'E_MARGIN', 'not enough margin', 50_301_655_094n],
    ['trade', 'E_MARGIN', 'not enough margin', 8_119_460_000n],
    ['trade', 'E_RESTRICTED', 'account restricted', null],
    ['fund', 'E_RESTRICTED', 'account restricted', null],
    ['settle', 'E_NOT_HOLDER', 'not the holder', null],
    ['terminate', 'E_MARGIN', 'not enough margin', 1_000_000n],
    ['transfer', 'E_AUTH', 'not signed by the payer', null],
  ])('%s: %s', (kind, code, reason, missing) => {
    const refused = { code, reason, ...(missing !== null && { missing }) };
    says(resultWords(done({ kind, account: 1004 }, refused), [trader]));
  });
  it('trade of the house', () => {
    const refused = { code: 'E_RESTRICTED', reason: 'account restricted' };
    says(resultWords(done({ kind: 'trade', buyer: 0, seller: 1004 }, refused), [trader]));
  });
  it('has no result otherwise', () => {
    expect(resultWords(done({ kind: 'transfer', account: 1004 }), [trader])).toBe('');
  });
});
