/** Money that leaves the ledger, with each of its refusals. */
import { describe, expect, it } from 'vitest';
import { runSource } from '../../../../../test/support/runs/lie-runs.ts';
import { snapshotToTrie } from '../../../../core/ledger/application.ts';
import { createTrieView } from '../../../../core/ledger/state/view.ts';
import { createMarket } from '../../model/clearing/market.ts';
import { codes } from '../../model/codes.ts';
import { checkConservation, clearingOf, price, series } from '../support/clearing.ts';

describe('a withdrawal', () => {
  const withdraw = (amount: string, asset = 'USD') => ({ kind: 'withdraw', account: 1, asset, amount });

  it('leaves the account and custody', () => {
    const market = clearingOf({ 1: '100' });
    expect(market.send(withdraw('30.5'))).toBe('OK');
    expect(market.record('account', 1)).toEqual(['69.50', '0.00', '1', 'normal']);
    expect(checkConservation(market.state)).toBeNull();
  });

  it('cannot be more than the balance, and says what is missing', () => {
    const market = clearingOf({ 1: '100' });
    expect(market.send(withdraw('100.5'))).toBe('E_BALANCE');
    expect(market.last.missing).toBe('0.50 USD');
    expect(market.send(withdraw('1', 'BTC'))).toBe('E_BALANCE');
    expect(market.send(withdraw('100'))).toBe('OK');
  });

  it('cannot be more than custody holds, also where a balance is damaged', async () => {
    const { report } = await runSource({
      ...{ version: 1, id: 'damaged', protocol: { id: 'pbft', replicas: 4 } },
      workload: { opening: [{ account: 1, asset: 'USD', amount: '100' }], commands: [withdraw('500')] },
      commands: [{ atMs: 0, do: 'corrupt', replica: 2, account: 1, asset: 'USD', delta: 1_000_000_000 }],
    });
    expect(report.clients).toMatchObject({ accepted: 1, rejected: 1 });
  });

  it('is an amount above zero of an asset that exists', () => {
    const market = clearingOf({ 1: '100' });
    expect(market.send(withdraw('0'))).toBe('E_AMOUNT');
    expect(market.send(withdraw('1'), { asset: 9 })).toBe('E_ASSET');
  });
});

it('the USD of an account with positions are locked for other modules', () => {
  const market = clearingOf({ 1: '100000', 2: '100000', 3: '5' });
  const trade = { kind: 'trade', buyer: 1, seller: 2, series: 'C66', quantity: 1, premium: '2000' };
  market.sendAll([series('C66', 'call', '66000'), price('60000', '0s'), trade]);
  const faultOf = (account: number, asset: number) =>
    createMarket().lockFault?.(createTrieView(snapshotToTrie(market.state)), account, asset);
  expect([faultOf(2, 1), faultOf(2, 2), faultOf(3, 1)]).toEqual([codes.E_RESTRICTED, codes.OK, codes.OK]);
});
