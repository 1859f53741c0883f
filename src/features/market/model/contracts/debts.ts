/**
 * The payments of a payoff before any price is known: as expressions that a process computes once the oracle
 * has named the prices. `flows` gives the same payments as numbers.
 */
import { wholeBitcoin } from '../../../../core/kernel/assets.ts';
import type { Amount, TermCondition } from './escrow.ts';
import { apply, number, substitute, substituteTest } from './expression.ts';
import { bitcoin, type Payoff } from './payoff.ts';

export interface PayoffDebt {
  readonly time: bigint;
  readonly asset: number;
  readonly to: 'holder' | 'writer';
  readonly amount: Amount;
}

/** What the process must learn or remember before it can pay. */
export interface PaymentPrerequisites {
  /** Times whose price the oracle must name. */
  readonly prices: Set<bigint>;
  /** Numbers to remember, in this order. */
  readonly lets: { readonly time: bigint; readonly name: string; readonly value: Amount }[];
}

/** The party whose choices are prices in the smallest units of USD. */
export const oracle = 'oracle';

/** The choice in which the oracle names the price of this time. */
export function priceName(time: bigint): string {
  return `price.${time}`;
}

/** The time whose price a choice of the oracle names, or null for the price of now. */
export function timeInName(name: string): bigint | null {
  const digits = /^price\.([0-9]+)$/.exec(name)?.[1];
  return digits === undefined ? null : BigInt(digits);
}

/** What a contract that the holder acquires at `time` owes. Adds to `needs`. */
export function debtsOf(payoff: Payoff, time: bigint, needs: PaymentPrerequisites): readonly PayoffDebt[] {
  const inside = (part: Payoff) => debtsOf(part, time, needs);
  switch (payoff.kind) {
    case 'zero':
      return [];
    case 'one':
      return [{ time, asset: payoff.asset, to: 'holder', amount: number(1n) }];
    case 'scale':
      return inside(payoff.of).map((debt) => {
        const by = substitute(payoff.by, () => priceAt(debt.time, needs));
        return { ...debt, amount: times(by, debt.amount) };
      });
    case 'both':
      return [...inside(payoff.left), ...inside(payoff.right)];
    case 'give':
      return inside(payoff.of).map((debt) => ({ ...debt, to: debt.to === 'holder' ? 'writer' : 'holder' }));
    case 'at':
      return debtsOf(payoff.of, payoff.time, needs);
    case 'cond': {
      const test = substituteTest(payoff.test, () => priceAt(time, needs));
      return either(test, inside(payoff.yes), inside(payoff.no));
    }
    case 'best':
      return better(inside(payoff.left), inside(payoff.right), needs);
  }
}

/** What the debts come to for one side. */
export function owedTo(side: PayoffDebt['to'], debts: readonly PayoffDebt[]): Amount {
  const plus = sumOf(debts.filter(({ to }) => to === side));
  const minus = sumOf(debts.filter(({ to }) => to !== side));
  return minus === null ? (plus ?? number(0n)) : apply('subtract', plus ?? number(0n), minus);
}

/** Adds halves, so that many debts do not nest deeply. */
function sumOf(debts: readonly PayoffDebt[]): Amount | null {
  if (debts.length < 2) return debts[0]?.amount ?? null;
  const half = debts.length >> 1;
  const [left, right] = [sumOf(debts.slice(0, half)), sumOf(debts.slice(half))];
  return left && right && apply('add', left, right);
}

/** Remembers every amount and the decision, so that nested choices do not repeat each other's expressions. */
function better(
  left: readonly PayoffDebt[],
  right: readonly PayoffDebt[],
  needs: PaymentPrerequisites,
): readonly PayoffDebt[] {
  const time = (left[0] ?? right[0])?.time;
  if (time === undefined) return [];
  const remember = (value: Amount): Amount => {
    const name = `best.${needs.lets.length}`;
    needs.lets.push({ time, name, value });
    return { kind: 'read', source: { name, by: '' } };
  };
  const kept = (side: readonly PayoffDebt[]) =>
    side.map((debt) => ({ ...debt, amount: remember(debt.amount) }));
  const [ours, others] = [kept(left), kept(right)];
  const worth = (side: readonly PayoffDebt[]) =>
    owedTo(
      'holder',
      side.map((debt) => ({ ...debt, amount: times(unitWorth(debt, needs), debt.amount) })),
    );
  const isLeft = { kind: 'at-least', left: worth(ours), right: worth(others) } as const;
  const decision = remember({ kind: 'if', test: isLeft, yes: number(1n), no: number(0n) });
  return either({ kind: 'equal', left: decision, right: number(1n) }, ours, others);
}

/** In units of USD times 10^8. */
function unitWorth({ asset, time }: PayoffDebt, needs: PaymentPrerequisites): Amount {
  return asset === bitcoin ? priceAt(time, needs) : number(wholeBitcoin);
}

function either(
  test: TermCondition,
  yes: readonly PayoffDebt[],
  no: readonly PayoffDebt[],
): readonly PayoffDebt[] {
  const nothing = number(0n);
  return [
    ...yes.map((debt) => ({ ...debt, amount: { kind: 'if', test, yes: debt.amount, no: nothing } as const })),
    ...no.map((debt) => ({ ...debt, amount: { kind: 'if', test, yes: nothing, no: debt.amount } as const })),
  ];
}

function priceAt(time: bigint, { prices }: PaymentPrerequisites): Amount {
  prices.add(time);
  return { kind: 'read', source: { name: priceName(time), by: oracle } };
}

function times(by: Amount, amount: Amount): Amount {
  return amount.kind === 'number' && amount.number === 1n ? by : apply('multiply', by, amount);
}
