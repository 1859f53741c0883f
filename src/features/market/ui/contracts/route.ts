/**
 * `#/contracts/call` is a ready-made contract, `#/contracts/3.DATA` a composed one, and
 * `#/contracts/DEAL/AMOUNT/…` a deal with up to three amounts, as they were typed. `outcome=2` chooses
 * the deal's second outcome.
 */
import * as v from 'valibot';
import { defineRoute, wholeNumber, withDefault } from '../../../../app/routes/route.ts';

const amount = v.optional(
  v.pipe(
    v.string(),
    v.transform((text) => text.slice(0, 40)),
  ),
);

export const route = defineRoute(
  '/contracts/:name?/:first?/:second?/:third?',
  v.object({
    name: v.optional(v.string(), ''),
    first: amount,
    second: amount,
    third: amount,
    outcome: withDefault(wholeNumber(3), 1),
  }),
);
