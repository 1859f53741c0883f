/** `#/market?rise=40&fund=20000` */
import * as v from 'valibot';
import { defineRoute, numberAmong } from '../../../../app/routes/route.ts';
import { funds, rises } from '../../model/day.ts';

export const route = defineRoute(
  '/market',
  v.object({ rise: numberAmong(rises, 30), fund: numberAmong(funds, 100_000) }),
);
