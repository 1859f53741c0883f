/** A small market in which the verdicts judge every row, and whose amounts a test can read. */
import { expect } from 'vitest';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { checkConservation, checksOf, clearingOf, price, rows, series, verdictsOf } from './clearing.ts';

export type Judged = ReturnType<typeof judgedMarket>;

/**
 * Accounts 1 and 2 are members of the guarantee fund. Bitcoin costs 60,000 USD.
 * @param usd what the house and the traders have
 * @param share what each member pays into the fund; it has twice as much left
 */
export function judgedMarket(
  usd: Readonly<Record<number, string>>,
  share = 100_000,
  bugs: readonly string[] = [],
) {
  const market = clearingOf({ 0: '10000', 1: `${3 * share + 1}`, 2: `${3 * share + 1}`, ...usd }, [], bugs);
  const verdicts = verdictsOf(market);
  const violated = new Set<string>();
  const { assumptions } = checksOf(market);
  let brokenAssumption: string | null = null;
  const send = (row: OperationRow): string => {
    const result = market.send(row);
    brokenAssumption ??= assumptions(market.execution)?.fault ?? null;
    for (const { id, check } of verdicts) if (check(market.execution) !== null) violated.add(id);
    if (checkConservation(market.state) !== null) violated.add('ledger/conservation');
    if (bugs.length === 0) expect([...violated]).toEqual([]);
    return result;
  };
  const ok = (...all: readonly OperationRow[]): void => {
    for (const row of all) expect([row, send(row)]).toEqual([row, 'OK']);
  };
  const amountIn = (table: string, account: number) =>
    Math.round(Number(market.record(table, account)[0]?.replaceAll(',', '') ?? 0));
  ok(
    series('C66', 'call', '66000'),
    series('NEAR', 'call', '50000', '2d'),
    series('FAR', 'call', '50000', '3d'),
    { ...series('AM', 'call', '50000', '3d'), style: 'american' },
    price('60000', '0s'),
    ...(share === 0 ? [] : [1, 2].map((member) => rows.fund(member, `${share}`))),
  );
  return {
    market,
    violated,
    /** The first one that a row broke. */
    brokenAssumption: () => brokenAssumption,
    send,
    ok,
    /** In whole USD, like the next three. */
    cash: (account: number) => amountIn('account', account),
    debt: (account: number) => amountIn('debt', account),
    unpaid: (account: number) => amountIn('unpaid claim', account),
    share: (account: number) => amountIn('guarantee fund', account),
    /** Lets the auction end. */
    close(estate: number): void {
      market.wait(3);
      ok(rows.close(estate));
    },
  };
}
