/**
 * Contracts to start from that no payoff can express, because what they pay depends on what people do. Their
 * amounts can be changed, and the page shows everything that can happen.
 */

import { cent, usdText, wholeBitcoin } from '../../../../core/kernel/assets.ts';
import { clearText, trimDecimalZeros } from '../../../../core/scenario/formats/numbers.ts';
import type { ContractEnding } from '../../model/contracts/endings.ts';
import type { Term } from '../../model/contracts/escrow.ts';
import { bitcoin, dollar } from '../../model/contracts/payoff.ts';
import { purchase, securedLoan } from '../../model/contracts/processes.ts';
import { larger } from '../../model/pricing/fixed-point.ts';
import { route } from './route.ts';
import { parseContractAmount } from './typed-amounts.ts';

interface DealField {
  readonly before: string;
  readonly after: string;
  readonly usual: string;
}

export interface Deal {
  readonly id: string;
  readonly name: string;
  readonly says: string;
  /** The amounts in dollars that can be changed. */
  readonly fields: readonly DealField[];
  /** What else is agreed. */
  readonly rest: string;
  readonly other: string;
  /** @param amounts one for each field, in the smallest units of USD */
  readonly termOf: (amounts: readonly bigint[]) => Term;
  /** What you still owe after an ending in which bitcoin costs `price`. */
  readonly unpaidOf?: (amounts: readonly bigint[], ending: ContractEnding, price: bigint) => bigint;
}

const day = 86_400n;

export const deals: readonly Deal[] = [
  {
    id: 'loan',
    name: 'Loan',
    says: 'You borrow 30,000 USD for 30 days, with one bitcoin as collateral.',
    fields: [
      { before: 'You borrow', after: 'USD for 30 days', usual: '30,000' },
      { before: 'and pay back', after: 'USD.', usual: '31,000' },
      { before: 'If bitcoin falls to', after: 'USD, it repays the loan.', usual: '40,000' },
    ],
    rest: 'The contract holds your bitcoin until the loan ends.',
    other: 'The lender',
    termOf: ([principal = 0n, repayment = 0n, soldAt = 0n]) =>
      securedLoan({
        ...{ principal, repayment, soldAt, collateral: wholeBitcoin },
        ...{ secured: day, lent: 2n * day, due: 30n * day },
      }),
    unpaidOf([, repayment = 0n], { gains }, price) {
      const isTaken = gains.some(({ asset, amount }) => asset === bitcoin && amount === wholeBitcoin);
      return isTaken ? larger(repayment - price, 0n) : 0n;
    },
  },
  {
    id: 'escrow',
    name: 'Escrow',
    says: 'You buy something for 500 USD, and an arbiter decides if you dispute it.',
    fields: [{ before: 'You buy something for', after: 'USD.', usual: '500' }],
    rest:
      'The contract holds the money until you accept the goods, or for 14 days. If you dispute it, an ' +
      'arbiter decides within 7 more days.',
    other: 'The seller',
    termOf: ([price = 0n]) =>
      purchase({ asset: dollar, price, funded: day, accepted: 14n * day, decided: 21n * day }),
  },
];

/** The deal in an address, with the amounts as they were typed; null if it names none. */
export function parseDealHash(
  hash: string,
): { readonly deal: Deal; readonly typed: readonly string[] } | null {
  // The last amount may be empty, and a route drops one slash at the end.
  const read = route.read(`${hash.split('?')[0]}/`);
  if (!read?.ok) return null;
  const deal = deals.find(({ id }) => id === read.value.name);
  const typed = [read.value.first, read.value.second, read.value.third];
  if (!deal) return null;
  return { deal, typed: deal.fields.map(({ usual }, index) => typed[index] ?? usual) };
}

export function hashOfDeal({ id, fields }: Deal, typed: readonly string[], ending = 0): string {
  const isChanged = fields.some(({ usual }, index) => typed[index] !== usual);
  // The address stays readable, and a text that is no amount does not become one.
  const [first, second, third] = typed.map((text) => {
    if (/^[0-9.,]*$/.test(text)) return text;
    const units = amountOf(text);
    return units === null ? '' : clearText(trimDecimalZeros(usdText(units)));
  });
  return route.hash({
    name: id,
    ...(isChanged && { first, second, third }),
    outcome: ending > 0 ? ending + 1 : undefined,
  });
}

/** In the smallest units of USD; null for anything but an amount from 0.01 to a thousand million dollars. */
export function amountOf(typed: string): bigint | null {
  const units = parseContractAmount(typed, 'dollars');
  return units !== null && units >= cent && units <= 10n ** 15n ? units : null;
}
