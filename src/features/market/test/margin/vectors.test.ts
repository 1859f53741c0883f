/**
 * Margin, close-out and waterfall against numbers computed outside this project: every one in
 * src/features/market/test/vectors/margin.json, and the orders of a book in mutants.json.
 */
import { describe, expect, it } from 'vitest';
import { parseUnits } from '../../../../core/kernel/amount.ts';
import type { AccountStatus } from '../../../../core/ledger/state/account.ts';
import { statusAfter } from '../../model/clearing/checks.ts';
import { createPricer } from '../../model/margin/pricer.ts';
import { requirement, type SeriesHolding } from '../../model/margin/requirement.ts';
import type { OracleQuote, SeriesTerms } from '../../model/margin/scenarios.ts';
import { closeOut, proRata, waterfall } from '../../model/margin/waterfall.ts';
import { margin, mutants } from '../support/vectors.ts';

const vectors = margin();
const { clamp_inside_loop: clamped, remainder_to_first: firstServed } = mutants().iteration_order;
const expiry = 10_000_000n;
const european = { style: 'european', expiry } as const;
const series: Readonly<Record<string, SeriesTerms>> = {
  C66: { ...european, kind: 'call', strike: wads('66000') },
  C72: { ...european, kind: 'call', strike: wads('72000') },
  P54: { ...european, kind: 'put', strike: wads('54000') },
  FUT: { ...european, kind: 'future', strike: 0n },
};
const names = Object.keys(series);
const start = quoteOf(vectors.inputs);

function wads(text: string): bigint {
  return parseUnits(text, 18) ?? 0n;
}

function quoteOf(market: { spot: string; sigma: string; seconds_to_expiry: number }): OracleQuote {
  return {
    spot: wads(market.spot),
    volatility: wads(market.sigma),
    rate: wads('0.05'),
    time: expiry - BigInt(market.seconds_to_expiry),
  };
}

function seriesOf(name: string): SeriesTerms {
  const found = series[name];
  if (found === undefined) throw new Error(`expected one of ${names.join(', ')}, found ${name}`);
  return found;
}

function bookOf(positions: Readonly<Record<string, number>>): readonly SeriesHolding[] {
  return Object.entries(positions).map(([name, quantity]) => ({
    series: seriesOf(name),
    quantity: BigInt(quantity),
  }));
}

function partsOf(amounts: Readonly<Record<string, number>>) {
  return Object.entries(amounts).map(([account, amount]) => ({
    account: Number.parseInt(account, 36),
    amount: BigInt(amount),
  }));
}

describe('one contract', () => {
  it.each(Object.entries(vectors.risk_arrays_internal_1e36_long_one))('%s', (name, gains) => {
    expect(createPricer().value(seriesOf(name), start)).toEqual({
      mark: BigInt(vectors.marks_micro[name] ?? 0),
      gains: gains.map(BigInt),
    });
  });
});

describe('portfolios', () => {
  it.each(Object.entries(vectors.portfolios))('%s', (_, row) => {
    const found = requirement(bookOf(row.positions), start, createPricer());
    expect(found).toEqual({
      losses: row.losses_micro.map(BigInt),
      worst: row.worst_scenario - 1,
      maintenance: BigInt(row.mm_micro),
      initial: BigInt(row.im_micro),
      optionValue: BigInt(row.option_market_value_micro),
    });
    expect(found.losses[found.worst]).toBe(BigInt(row.scan_micro));
  });

  it('sold options need one percent of the spot each, however little they can lose', () => {
    // A sold and a bought call with the same terms lose nothing together.
    for (const { positions, som_micro: minMargin } of Object.values(vectors.portfolios)) {
      const sold = bookOf(positions).filter(
        (holding) => holding.quantity < 0n && holding.series.kind !== 'future',
      );
      const hedged = sold.flatMap((holding) => [holding, { ...holding, quantity: -holding.quantity }]);
      expect(requirement(hedged, start, createPricer()).maintenance).toBe(BigInt(minMargin));
    }
  });
});

describe('an account over time', () => {
  const {
    steps,
    positions,
    cash_micro: cash,
    solvent_liquidation_at_last_step: sale,
  } = vectors.account_A_timeline;
  const kinds: Readonly<Record<string, AccountStatus['kind']>> = {
    NORMAL: 'normal',
    CALL: 'called',
    LIQUIDATE: 'liquidated',
  };

  it('has the equity, the margin and the status of each step', () => {
    const pricer = createPricer();
    let status: AccountStatus = { kind: 'normal' };
    for (const [height, step] of steps.entries()) {
      const found = requirement(bookOf(positions), quoteOf(step), pricer);
      const equity = BigInt(cash) + found.optionValue;
      status = statusAfter(equity, found, status, BigInt(height));
      expect({ ...found, equity, status: status.kind }, step.label).toMatchObject({
        equity: BigInt(step.equity_micro),
        maintenance: BigInt(step.mm_micro),
        initial: BigInt(step.im_micro),
        worst: step.worst_scenario - 1,
        status: kinds[step.status],
      });
      if (status.kind !== 'liquidated') continue;
      expect(closeOut(BigInt(cash), -found.optionValue, found.maintenance)).toEqual({
        penalty: BigInt(sale.penalty_micro),
        returned: BigInt(sale.returned_cash_micro),
        shortfall: 0n,
      });
    }
    expect(status.kind).toBe('liquidated');
  });
});

describe('a default', () => {
  const row = vectors.default_example;
  const book = bookOf(row.positions);
  const cash = BigInt(row.cash_micro);
  const gap = quoteOf(row.gap);

  it('starts with exactly the initial margin and ends below zero', () => {
    const before = requirement(book, start, createPricer());
    expect([cash + before.optionValue, before.maintenance, before.initial]).toEqual(
      [row.t0.equity_micro, row.t0.mm_micro, row.t0.im_micro].map(BigInt),
    );
    const after = requirement(book, gap, createPricer());
    expect([cash + after.optionValue, after.maintenance]).toEqual(
      [row.gap.equity_micro, row.gap.mm_micro].map(BigInt),
    );
  });

  it('is paid by the layers in order', () => {
    const { mark } = createPricer().value(seriesOf('C66'), gap);
    expect(mark).toBe(BigInt(row.gap.mark_micro));
    const demand = 10n * (mark + BigInt(row.closeout.fee_per_contract_micro));
    expect(demand).toBe(BigInt(row.closeout.total_cost_micro));
    const { shortfall, ...rest } = closeOut(cash, demand, BigInt(row.gap.mm_micro));
    expect(rest).toEqual({ penalty: 0n, returned: 0n });
    expect(shortfall).toBe(BigInt(row.closeout.loss_beyond_margin_micro));
    expect(demand - shortfall).toBe(BigInt(row.closeout.defaulter_cash_used_micro));

    const { [row.defaulter]: own = 0, ...others } = row.guarantee_fund_micro;
    const survivors = partsOf(others).map(({ account, amount }) => ({
      account,
      contribution: amount,
      cash: amount,
    }));
    const paid = waterfall(shortfall, { defaulter: BigInt(own), capital: BigInt(row.sitg_micro), survivors });
    const [defaulter, capital, contributions, assessments, uncovered] = row.waterfall;
    expect(paid).toEqual({
      defaulter: BigInt(defaulter?.[1] ?? 0),
      capital: BigInt(capital?.[1] ?? 0),
      contributions: partsOf(contributions?.[2] ?? {}),
      assessments: partsOf(assessments?.[2] ?? {}),
      uncovered: BigInt(uncovered?.[1] ?? 0),
    });
  });
});

describe('pro rata', () => {
  it('gives units left over to the largest remainders, then to the lowest account', () => {
    const { total, weights, result } = vectors.prorata_example;
    expect(proRata(BigInt(total), partsOf(weights))).toEqual(partsOf(result));
  });

  it('does not give them to whoever comes first', () => {
    const { total, weights, sorted_order: wrong, insertion_order: right } = firstServed;
    const shares = proRata(BigInt(total), partsOf(weights));
    expect(shares).toEqual(partsOf(right));
    expect(shares).not.toEqual(partsOf(wrong));
    expect(proRata(BigInt(total), partsOf(weights).reverse())).toEqual(shares);
  });
});

describe('a book whose losses are cut at zero one by one', () => {
  const positions = vectors.portfolios['spread_plus_short_put']?.positions ?? {};
  const lossOf = (portfolio: readonly SeriesHolding[]) =>
    requirement(portfolio, start, createPricer()).losses[clamped.scenario - 1] ?? 0n;

  it.each(clamped.orders)('would need $result_micro in the order $order', ({ order, result_micro }) => {
    const legs = order.map((name) => lossOf(bookOf({ [name]: positions[name] ?? 0 })));
    expect(legs).toEqual(order.map((name) => BigInt(clamped.leg_losses_micro[name] ?? 0)));
    const wrong = legs.reduce((sum, loss) => (sum + loss > 0n ? sum + loss : 0n), 0n);
    expect(wrong).toBe(BigInt(result_micro));
    const right = lossOf(order.flatMap((name) => bookOf({ [name]: positions[name] ?? 0 })));
    expect(right).toBe(BigInt(clamped.correct_sum_micro));
  });
});
