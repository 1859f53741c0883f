/**
 * Ready-made payoffs. Amounts, strikes and prices are in smallest units, and one option is for one bitcoin.
 */
import { apply, number } from './expression.ts';
import { bitcoin, dollar, type Payoff, type PriceValue } from './payoff.ts';

export const zero: Payoff = { kind: 'zero' };
export const price: PriceValue = { kind: 'read', source: 'price' };

export function one(asset: number): Payoff {
  return { kind: 'one', asset };
}

export function scale(by: PriceValue, of: Payoff): Payoff {
  return { kind: 'scale', by, of };
}

export function both(left: Payoff, right: Payoff): Payoff {
  return { kind: 'both', left, right };
}

export function give(of: Payoff): Payoff {
  return { kind: 'give', of };
}

export function at(time: bigint, of: Payoff): Payoff {
  return { kind: 'at', time, of };
}

/** Pays the holder what the price is above the strike. */
export function call(strike: bigint, expiry: bigint): Payoff {
  return at(expiry, dollars(apply('max', apply('subtract', price, number(strike)), number(0n))));
}

/** Pays the holder what the price is below the strike. */
export function put(strike: bigint, expiry: bigint): Payoff {
  return at(expiry, dollars(apply('max', apply('subtract', number(strike), price), number(0n))));
}

/** The holder gains what the price is above the agreed one, and loses what it is below. */
export function forward(agreed: bigint, expiry: bigint): Payoff {
  return at(expiry, dollars(apply('subtract', price, number(agreed))));
}

/** A call that pays no more than the distance of the two strikes. */
export function callSpread(low: bigint, high: bigint, expiry: bigint): Payoff {
  return both(call(low, expiry), give(call(high, expiry)));
}

/** Pays the distance between price and strike, whichever is higher. */
export function straddle(strike: bigint, expiry: bigint): Payoff {
  return both(call(strike, expiry), put(strike, expiry));
}

/** The holder receives the principal now and pays it back with interest. */
export function loan(principal: bigint, interest: bigint, expiry: bigint): Payoff {
  return both(dollars(number(principal)), give(at(expiry, dollars(number(principal + interest)))));
}

/** Delivery versus payment: bitcoins for dollars, both at one time. */
export function delivery(bitcoins: bigint, payment: bigint, expiry: bigint): Payoff {
  return at(expiry, both(scale(number(bitcoins), one(bitcoin)), give(dollars(number(payment)))));
}

/** A contract that the holder pays for when it starts. */
export function bought(premium: bigint, contract: Payoff): Payoff {
  return both(give(dollars(number(premium))), contract);
}

function dollars(amount: PriceValue): Payoff {
  return scale(amount, one(dollar));
}
