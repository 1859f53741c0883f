/** The addresses of the market and of its proof of collateral, which share a day's fund and fault. */
import * as v from 'valibot';
import { defineRoute, matching, numberAmong, withDefault, wordAmong } from '../../../app/routes/route.ts';
import { falsificationKinds, faults, funds, maxRise, members, minRise, taker } from '../model/day.ts';

/** In whole USD. */
export const falseBalances = { min: 0, max: 1_000_000, decimals: 0 };

function wholeNumberFrom(min: number, max: number) {
  const range = `a whole number from ${min} to ${max}`;
  return v.pipe(
    matching(/\d/, range),
    v.transform(Number),
    v.integer(range),
    v.minValue(min, range),
    v.maxValue(max, range),
  );
}

const day = {
  rise: withDefault(wholeNumberFrom(minRise, maxRise), 30),
  fund: numberAmong(funds, 100_000),
  fault: wordAmong(faults, 'none'),
};

/** `#/market?rise=40&fund=20000&fault=liars` */
export const marketRoute = defineRoute('/market', v.object(day));

/** `#/collateral?house=balance&account=1002&balance=50000&viewer=1001` */
export const collateralRoute = defineRoute(
  '/collateral',
  v.object({
    house: wordAmong(falsificationKinds, 'none'),
    account: numberAmong(members, taker),
    balance: withDefault(wholeNumberFrom(falseBalances.min, falseBalances.max), 50_000),
    viewer: v.optional(numberAmong(members, taker)),
    ...day,
  }),
);
