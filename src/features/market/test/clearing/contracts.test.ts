/** Contracts on the ledger: money enters only with its owner's signature, and leaves as the terms say. */
import { describe, expect, it } from 'vitest';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { snapshotToTrie } from '../../../../core/ledger/application.ts';
import { entries } from '../../../../core/ledger/trie/trie.ts';
import { termCodec } from '../../model/contracts/bytes.ts';
import { collateralFor, enforce } from '../../model/contracts/enforce.ts';
import type { Term } from '../../model/contracts/escrow.ts';
import { bought, call } from '../../model/contracts/instruments.ts';
import { purchase, securedLoan } from '../../model/contracts/processes.ts';
import { readContracts } from '../../service/whole-market.ts';
import { type Clearing, checkConservation, clearingOf, price, verdictsOf } from '../support/clearing.ts';

const usd = 1_000_000n;
const day = 86_400n;

function opened(term: Term, ...parties: readonly number[]): OperationRow {
  return { kind: 'contract', contract: 'C1', parties, term: termCodec.write(term) };
}

function input(account: number, amount: string, asset = 'USD'): OperationRow {
  return { kind: 'input', account, contract: 'C1', asset, amount };
}

const advance: OperationRow = { kind: 'step', contract: 'C1' };
const decide = (account: number, answer: string): OperationRow => ({
  kind: 'decide',
  account,
  contract: 'C1',
  answer,
});

/** Sends a row, after which every verdict on a market must hold. */
function send(market: Clearing, row: OperationRow): string {
  const code = market.send(row);
  const broken = verdictsOf(market).filter(({ check }) => check(market.execution) !== null);
  expect([checkConservation(market.state), ...broken.map(({ id }) => id)]).toEqual([null]);
  return code;
}

function usdOf(market: Clearing, ...accounts: readonly number[]): readonly (string | undefined)[] {
  return accounts.map((account) => market.record('account', account)[0]);
}

describe('an option that is covered', () => {
  const payoff = bought(2_000n * usd, call(66_000n * usd, 30n * day));
  const deposits = collateralFor(payoff, 1n, { low: 0n, high: 90_000n * usd });
  const term = enforce(payoff, { start: 1n, grace: day, deposits });

  function funded(): Clearing {
    const market = clearingOf({ 1: '2000', 2: '24000' });
    for (const row of [price('60000', '0s'), opened(term, 1, 2), input(2, '24000'), input(1, '2000')])
      expect(send(market, row)).toBe('OK');
    return market;
  }

  it('takes the deposits, and pays at the first price after its expiry, whenever that is noticed', () => {
    const market = funded();
    expect(usdOf(market, 1, 2)).toEqual(['0.00', '2,000.00']);
    expect(send(market, advance)).toBe('E_NOT_DUE');
    for (const row of [price('70000', '30d'), price('90000', '31d'), price('60000', '40d')])
      send(market, row);
    expect(send(market, advance)).toBe('OK');
    expect(usdOf(market, 1, 2)).toEqual(['4,000.00', '22,000.00']);
    expect(market.record('contract', 'C1').slice(1)).toEqual(['–', 'nothing: it is closed']);
    expect(send(market, advance)).toBe('E_NOT_DUE');
  });

  it('returns what it has if a deposit is missing', () => {
    const market = clearingOf({ 1: '2000', 2: '24000' });
    for (const row of [opened(term, 1, 2), input(2, '24000'), price('60000', '1s')]) send(market, row);
    expect(send(market, input(1, '2000'))).toBe('E_NO_MATCH');
    expect(send(market, advance)).toBe('OK');
    expect(usdOf(market, 1, 2)).toEqual(['2,000.00', '24,000.00']);
  });

  it.each<[string, string, OperationRow]>([
    ['another amount', 'E_NO_MATCH', input(2, '23999')],
    ['the money of somebody else', 'E_NO_MATCH', input(3, '24000')],
    ['another contract', 'E_SERIES', { ...input(2, '24000'), contract: 'C2' }],
    ['more than the account has', 'E_BALANCE', input(2, '24000')],
    ['a code that is taken', 'E_SERIES', opened(term, 1, 2)],
  ])('refuses %s', (_name, code, row) => {
    const market = clearingOf({ 1: '2000', 2: '23000', 3: '24000' });
    send(market, opened(term, 1, 2));
    expect(send(market, row)).toBe(code);
    expect(usdOf(market, 1, 2, 3)).toEqual(['2,000.00', '23,000.00', '24,000.00']);
  });

  it('needs readable terms within the limits, and one account for each party', () => {
    const market = clearingOf({ 1: '2000', 2: '24000' });
    expect(send(market, { ...opened(term, 1, 2), term: '99' })).toBe('E_TERM');
    const late = enforce(payoff, { start: 1n, grace: 10n ** 9n, deposits });
    expect(send(market, opened(late, 1, 2))).toBe('E_TERM');
    expect(market.last.reason).toContain('cases.0.next');
    expect([opened(term, 1), opened(term, 1, 1)].map((row) => send(market, row))).toEqual([
      'E_ACCOUNT',
      'E_ACCOUNT',
    ]);
  });
});

it('the page reads what a contract holds and what it waits for', () => {
  const term = purchase({ asset: 1, price: 500n * usd, funded: day, accepted: 2n * day, decided: 3n * day });
  const market = clearingOf({ 2: '500' }, [1, 3]);
  const read = () => readContracts({ leaves: entries(snapshotToTrie(market.state)) });
  expect(read()).toEqual([]);
  send(market, opened(term, 1, 2, 3));
  const waits = { account: 2, does: 'pay' };
  const parties = ['arbiter', 'buyer', 'seller'].map((party, at) => ({ party, account: at + 1 }));
  expect(read()).toEqual([{ code: 'C1', parties, held: [], unpaid: [], awaited: [waits], until: 86_400 }]);
  send(market, input(2, '500'));
  expect(read()).toMatchObject([{ held: [{ account: 2, asset: 1, amount: 500n * usd }], until: 172_800 }]);
  send(market, decide(2, 'accept'));
  expect(read()).toEqual([{ code: 'C1', parties, held: [], unpaid: [], awaited: [], until: null }]);
});

describe('a purchase with an arbiter', () => {
  const term = purchase({ asset: 1, price: 500n * usd, funded: day, accepted: 2n * day, decided: 3n * day });
  const paid = () => {
    const market = clearingOf({ 1: '0.01', 2: '500', 3: '0.01' });
    for (const row of [opened(term, 1, 2, 3), input(2, '500')]) expect(send(market, row)).toBe('OK');
    return market;
  };

  it.each([
    ['the buyer accepts', [decide(2, 'accept')], '500.01'],
    ['the arbiter pays', [decide(2, 'dispute'), decide(1, 'pay')], '500.01'],
    ['the arbiter refunds', [decide(2, 'dispute'), decide(1, 'refund')], '0.01'],
    ['nobody says anything', [price('60000', '2d'), advance], '500.01'],
  ])('%s', (_name, rows, seller) => {
    const market = paid();
    for (const row of rows) expect(send(market, row)).toBe('OK');
    expect(usdOf(market, 3)).toEqual([seller]);
  });

  it('the seller cannot decide', () => {
    const market = paid();
    send(market, decide(2, 'dispute'));
    expect(send(market, decide(3, 'pay'))).toBe('E_NO_MATCH');
  });
});

it('a loan sells its bitcoin as soon as a price is too low', () => {
  const term = securedLoan({
    collateral: 100_000_000n,
    principal: 30_000n * usd,
    repayment: 31_000n * usd,
    soldAt: 40_000n * usd,
    secured: day,
    lent: 2n * day,
    due: 30n * day,
  });
  const market = clearingOf({ 2: '30000' }, [1]);
  const rows = [
    { kind: 'deposit', account: 1, asset: 'BTC', amount: '1', id: 'one' },
    price('60000', '0s'),
    opened(term, 1, 2),
    input(1, '1', 'BTC'),
    input(2, '30000'),
  ];
  for (const row of rows) expect(send(market, row)).toBe('OK');
  expect(send(market, advance)).toBe('E_NOT_DUE');
  send(market, price('40000', '3d'));
  expect(send(market, advance)).toBe('OK');
  expect([1, 2].map((account) => market.record('account', account).slice(0, 2))).toEqual([
    ['30,000.00', '0.225'],
    ['0.00', '0.775'],
  ]);
});
