/**
 * The contract as the editor holds it: blocks with numbers as they were typed. `termsOf` turns them into the
 * payoff algebra of the ledger, and a refusal of the ledger back into the block that it is about.
 */
import { wholeBitcoin, wholeDollar } from '../../../../core/kernel/assets.ts';
import { number } from '../../model/contracts/expression.ts';
import { at, both, call, give, one, price, put, scale } from '../../model/contracts/instruments.ts';
import type { TermPath } from '../../model/contracts/limits.ts';
import { bitcoin, dollar, type Payoff } from '../../model/contracts/payoff.ts';
import { checkPayoff } from '../../model/contracts/payoff-bounds.ts';
import { larger } from '../../model/pricing/fixed-point.ts';
import type { ContractFlaw } from '../../text/contracts.ts';
import { parseContractAmount, waysToWrite } from './typed-amounts.ts';

/** `above` and `below`: what bitcoin costs above or below the number, and nothing on the other side of it. */
export type What = 'above' | 'below' | 'dollars' | 'bitcoins';

export interface Payment {
  readonly kind: 'pay';
  readonly from: 'writer' | 'holder';
  readonly what: What;
  readonly number: string;
  readonly days: string;
}

export type BlockGroup =
  | { readonly kind: 'all' | 'best'; readonly parts: readonly PayoffBlock[] }
  | { readonly kind: 'times'; readonly number: string; readonly parts: readonly PayoffBlock[] }
  | {
      readonly kind: 'if';
      readonly is: 'at-least' | 'below';
      readonly number: string;
      readonly days: string;
      readonly parts: readonly PayoffBlock[];
    };

export type PayoffBlock = Payment | BlockGroup;

/** The indexes that lead to a block, from the outermost list inwards. */
export type BlockPath = readonly number[];

export interface Flaw extends ContractFlaw {
  readonly place: BlockPath;
}

/** The first second of the ledger's time in which a contract of the page can pay. */
export const start = 1n;
const day = 86_400n;
const maxNumber = 1_000_000_000n;
const ones = { dollars: wholeDollar, bitcoins: wholeBitcoin, whole: 1n };

/** The payoff of all blocks together, and the first thing that is wrong with it. */
export function termsOf(blocks: readonly PayoffBlock[]): {
  readonly payoff: Payoff;
  readonly flaw: Flaw | null;
} {
  const flaws: Flaw[] = [];
  const places = new Map<Payoff, BlockPath>();

  const read = (
    text: string,
    place: BlockPath,
    rule: 'amount' | 'days' | 'times',
    measure: keyof typeof ones,
  ) => {
    const units = parseContractAmount(text, measure);
    if (units !== null && units >= 0n && units <= maxNumber * ones[measure]) return units;
    flaws.push({ place, rule, expected: maxNumber, found: text, ways: waysToWrite(text, measure) });
    return 0n;
  };
  const dayOf = (text: string, place: BlockPath) => larger(start, read(text, place, 'days', 'whole') * day);
  const joined = (parts: readonly PayoffBlock[], place: BlockPath, join: typeof both) =>
    inHalves(
      parts.map((part, index) => payoffOf(part, [...place, index])),
      join,
    );
  const payoffOf = (block: PayoffBlock, place: BlockPath): Payoff => {
    const payoff = made(block, place);
    places.set(payoff, place);
    return payoff;
  };
  const made = (block: PayoffBlock, place: BlockPath): Payoff => {
    switch (block.kind) {
      case 'pay': {
        const amount = read(
          block.number,
          place,
          'amount',
          block.what === 'bitcoins' ? 'bitcoins' : 'dollars',
        );
        const paid = payment(block.what, amount, dayOf(block.days, place));
        return block.from === 'writer' ? paid : give(paid);
      }
      case 'all':
        return joined(block.parts, place, both);
      case 'best':
        return joined(block.parts, place, (left, right) => ({ kind: 'best', left, right }));
      case 'times':
        return scale(number(read(block.number, place, 'times', 'whole')), joined(block.parts, place, both));
      case 'if': {
        const right = number(read(block.number, place, 'amount', 'dollars'));
        const test = { kind: 'at-least', left: price, right } as const;
        const [then, no] = [joined(block.parts, place, both), { kind: 'zero' } as const];
        const [yes, otherwise] = block.is === 'at-least' ? [then, no] : [no, then];
        return at(dayOf(block.days, place), { kind: 'cond', test, yes, no: otherwise });
      }
    }
  };

  const payoff = joined(blocks, [], both);
  const refusal = flaws.length > 0 ? null : checkPayoff(payoff, start);
  const refused = refusal && { ...refusal, place: placeOf(payoff, refusal.path, places) };
  return { payoff, flaw: flaws[0] ?? refused };
}

/** Halves, because a chain of pairs would be nested as deep as the list is long. */
function inHalves(parts: readonly Payoff[], join: typeof both): Payoff {
  const [first, second] = parts;
  if (first === undefined || second === undefined) return first ?? { kind: 'zero' };
  const middle = Math.ceil(parts.length / 2);
  return join(inHalves(parts.slice(0, middle), join), inHalves(parts.slice(middle), join));
}

function payment(what: What, amount: bigint, time: bigint): Payoff {
  if (what === 'above') return call(amount, time);
  if (what === 'below') return put(amount, time);
  return at(time, scale(number(amount), one(what === 'dollars' ? dollar : bitcoin)));
}

/** The innermost block on the way to a place in the payoff. */
function placeOf(payoff: Payoff, path: TermPath, places: ReadonlyMap<Payoff, BlockPath>): BlockPath {
  let part: unknown = payoff;
  let found: BlockPath = [];
  for (const name of ['', ...path]) {
    if (name !== '') part = (part as Readonly<Record<string, unknown>> | undefined)?.[name];
    // Everything on the path is a part of the payoff, and only payoffs have a place.
    found = places.get(part as Payoff) ?? found;
  }
  return found;
}
