/** The ten checks on a market with a default and a settlement, after every step and for every account. */
import { expect, it } from 'vitest';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { snapshotToTrie } from '../../../../core/ledger/application.ts';
import { createTrieView } from '../../../../core/ledger/state/view.ts';
import { createPricer } from '../../model/margin/pricer.ts';
import { checkAccount } from '../../model/proofs/account-check.ts';
import { bundleFor, liabilitiesOf } from '../../model/proofs/bundle.ts';
import { marketSums, outsideLine, ownMoney } from '../../model/proofs/market-sums.ts';
import { rootOf, sumRoot } from '../../model/proofs/sum-tree.ts';
import { certify, publishedCertificate, validatorVerifier } from '../support/checkpoint.ts';
import { type Clearing, floorOf, price, rows, series, trade } from '../support/clearing.ts';

const sumsIn = marketSums(createPricer());
const { header } = publishedCertificate();

/** The checks that fail for at least one account. */
function listFailed({ state: snapshot }: Clearing): readonly string[] {
  const state = snapshotToTrie(snapshot);
  const liabilities = liabilitiesOf(state, sumsIn, () => '5a'.repeat(16), [outsideLine(state)]);
  const { tree, lines } = liabilities;
  const roots = { stateRoot: state.hash, sumRoot: sumRoot(lines.length, rootOf(tree)) };
  const certificate = certify({ ...header, ...roots, ...ownMoney(createTrieView(state)) }, [0, 1, 2]);
  const { chainId, validatorSet, height, time } = certificate.header;
  const failed = [0, 1, 4, 6, 101].flatMap((account) => {
    const bundle = bundleFor(account, liabilities, certificate);
    if (bundle === null) throw new Error(`expected a bundle for account ${account}`);
    const trader = { account, chainId, validatorSet, height, time };
    // Of a pricer of their own: the trader does not share the operator's.
    const checks = checkAccount(bundle, trader, marketSums(createPricer()), validatorVerifier);
    return checks.filter(({ holds }) => !holds).map(({ name }) => name);
  });
  return [...new Set(failed)];
}

it('hold while a trader defaults and options are settled, but for margin that is missing', () => {
  const market = floorOf({ 0: '300000', 1: '300000', 4: '300000', 6: '91194.587678' });
  const steps: readonly (readonly [row: OperationRow, failed: readonly string[]])[] = [
    [rows.fund(1, '5000'), []],
    [rows.fund(6, '10000'), []],
    [trade(1, 4, 5), []],
    [trade(1, 6, 10), []],
    [price('78000', '1d', '0.85'), ['shortfall']],
    [rows.check(6), ['shortfall']],
    [rows.close(6), []],
    [price('70000', '30d'), []],
    ...[1, 4, 0, 1].map((account) => [rows.settle(account), []] as const),
  ];
  for (const [row, failed] of steps) {
    if (row.kind === 'close') market.wait(3);
    expect([row.kind, market.send(row)]).toEqual([row.kind, 'OK']);
    expect([row, listFailed(market)]).toEqual([row, failed]);
  }
});

it('hold while a claim waits for the cash of a seller', () => {
  const market = floorOf({ 0: '10000', 1: '500000', 4: '500000', 6: '120000' });
  const opening = [
    series('EU', 'call', '50000', '3d'),
    { ...series('AM', 'call', '50000', '3d'), style: 'american' },
    trade(6, 1, 10, 'EU', '10000'),
    trade(4, 6, 10, 'AM', '10000'),
    rows.withdraw(6, '110000'),
  ];
  expect(market.sendAll(opening)).toEqual(Array(5).fill('OK'));
  const repayment = [price('60000', '3d'), rows.settle(1, 'EU'), rows.settle(6, 'EU')];
  // The seller has lost its hedge, so it lacks margin.
  expect([market.send(rows.exercise(4, 10, 'AM')), listFailed(market)]).toEqual(['OK', ['shortfall']]);
  for (const row of [...repayment, rows.collect(4)])
    expect([row, market.send(row), listFailed(market)]).toEqual([row, 'OK', []]);
});
