/**
 * The promises of the clearing house, each with positive controls: money is moved by hand after a right
 * transaction, as a wrong rule would move it. A broken assumption is reported, and violates nothing.
 */
import { describe, expect, it } from 'vitest';
import { goldenWords } from '../../../../../test/support/golden-words.ts';
import { runSource } from '../../../../../test/support/runs/lie-runs.ts';
import type { Snapshot } from '../../../../core/kernel/application.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { snapshotToTrie } from '../../../../core/ledger/application.ts';
import { createTrieView } from '../../../../core/ledger/state/view.ts';
import { pay } from '../../model/clearing/book.ts';
import { readFund, withContribution, writeFund } from '../../model/clearing/fund.ts';
import { lyingOracles } from '../../scenarios/wrong-prices.ts';
import { price, rows, trade, verdictsOf } from '../support/clearing.ts';
import { type Judged, judgedMarket } from '../support/judged.ts';

const says = goldenWords();
const promises = ['estate-first', 'layers', 'solvency', 'reserve'];

/** Whole USD by account, for its cash and for its share of the fund. */
type Moved = Partial<Record<'cash' | 'share', Readonly<Record<number, number>>>>;

/** The promises that the last row breaks if it also moves this money. */
function brokenBy({ market }: Judged, { cash = {}, share = {} }: Moved, names = promises): readonly string[] {
  const view = createTrieView(snapshotToTrie(market.state));
  const units = (usd: number) => BigInt(usd) * 1_000_000n;
  for (const [account, usd] of Object.entries(cash)) pay(view, Number(account), units(usd));
  for (const [account, usd] of Object.entries(share))
    writeFund(view, withContribution(readFund(view), Number(account), units(usd)));
  const execution = { ...market.execution, after: view.trie() as unknown as Snapshot };
  return names.filter((name) => {
    const fault = verdictsOf(market)
      .find(({ id }) => id === `ledger/${name}`)
      ?.check(execution);
    if (fault) says(fault);
    return fault !== null;
  });
}

/** Account 3 has sold ten calls to account 4, and is liquidated at this price. */
function liquidated(spot: string, share?: number): Judged {
  const game = judgedMarket({ 3: '82000', 4: '500000' }, share);
  game.ok(trade(4, 3, 10, 'C66', '2000'), price(spot, '1d'), rows.check(3));
  return game;
}

function closed(spot: string, ...bids: readonly OperationRow[]): Judged {
  const game = liquidated(spot);
  game.ok(...bids);
  game.close(3);
  return game;
}

describe('the end of an auction', () => {
  it('lets members pay for a solvent estate', () => {
    const game = closed('69000', rows.bid(4, 3, '102000'));
    expect(brokenBy(game, { cash: { 0: -1, 4: 1 } })).toEqual(['estate-first']);
  });

  it('leaves money to a defaulter for whom others pay', () => {
    const moved = { cash: { 3: 1 }, share: { 1: -1 } };
    expect(brokenBy(closed('80000'), moved)).toEqual(['estate-first', 'layers']);
  });

  it.each<readonly [string, Moved]>([
    ['the fund before the capital', { cash: { 0: 1 }, share: { 1: -1 } }],
    ['a second call before the fund', { cash: { 1: -1 }, share: { 1: 1 } }],
    ['a loss for the winners before the fund', { cash: { 0: -1 }, share: { 1: 1 } }],
  ])('takes %s', (_, moved) => {
    expect(brokenBy(closed('80000'), moved)).toEqual(['layers']);
  });

  it('pays a bidder more than the margin', () => {
    const game = closed('80000', rows.bid(4, 3, '160000'));
    expect(brokenBy(game, { cash: { 4: 120_000 }, share: { 1: -60_000, 2: -60_000 } })).toEqual(['reserve']);
  });
});

it('a settlement of the house cuts the winners while the fund has money', () => {
  const game = closed('71000');
  game.ok(price('86000', '30d'), rows.settle(0));
  expect(brokenBy(game, { share: { 1: 1 } })).toEqual(['layers']);
});

it('an early end of options pays the holder too little', () => {
  const game = closed('69000');
  game.ok(rows.terminate(4));
  expect(brokenBy(game, {}, ['authority'])).toEqual([]);
  expect(brokenBy(game, { cash: { 0: 1, 4: -1 } }, ['authority'])).toEqual(['authority']);
});

describe('an account', () => {
  it('trades itself into insolvency', () => {
    const game = judgedMarket({ 3: '82000', 4: '500000' });
    game.ok(trade(4, 3, 10, 'C66', '2000'));
    expect(brokenBy(game, { cash: { 3: -81_000, 4: 81_000 } })).toEqual([]);
    expect(brokenBy(game, { cash: { 3: -82_000, 4: 82_000 } })).toEqual(['solvency']);
  });

  it.each([
    ['escapes the second call', 1, { cash: { 1: -10_001 } }],
    ['leaves the fund during an auction', 1, { cash: { 1: 1 }, share: { 1: -1 } }],
  ])('%s', (_, account, moved) => {
    const game = liquidated('80000', 10_000);
    game.ok(rows.withdraw(account, '1'));
    expect(brokenBy(game, moved)).toEqual(['solvency']);
  });
});

describe('an assumption', () => {
  const assumptionIn = ({ market }: Judged) =>
    verdictsOf(market)
      .find(({ id }) => id === 'ledger/reserve')
      ?.brokenAssumption?.(market.execution);
  const assumptionAfter = (row: OperationRow) => {
    const game = judgedMarket({});
    game.ok(row);
    return assumptionIn(game);
  };
  const outvoted = { reporters: [101, 102, 103, 104], prices: '60000 60010 59990 6' };

  it.each([
    ['the edge of the scenarios', price('69000', '1d', '0.75')],
    ['a liar whom three oracles outvote', { ...price('60000', '1h'), ...outvoted }],
  ])('holds at %s', (_, row) => {
    expect(assumptionAfter(row)).toBeNull();
  });

  it.each([
    ['a larger rise', price('69001', '1d')],
    ['a larger fall', price('50999', '1d')],
    ['a wilder market', price('60000', '1d', '0.76')],
    ['a late price', price('60000', '25h')],
    ['oracles that disagree', { ...price('60000', '1h'), prices: '60000 57000 57000' }],
  ])('is broken by %s', (_, row) => says(assumptionAfter(row)));

  it('is broken by an account that is sold too late', () => says(assumptionIn(closed('80000'))));

  it('is broken by a house that keeps what it took over', () => {
    const game = closed('69000');
    game.ok(price('69000', '2d'));
    says(assumptionIn(game));
  });

  it('is named in the report of a run, whose verdicts hold', async () => {
    const { verdicts } = (await runSource(lyingOracles)).report;
    const named = verdicts.filter(({ brokenAssumption }) => brokenAssumption !== undefined);
    expect(named).toMatchObject([{ property: 'ledger/reserve', verdict: 'holds' }]);
    says(named[0]?.because);
  });
});
