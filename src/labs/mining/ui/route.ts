/**
 * `#/mining?attacker=45&blocks=6&race=2` names the attacker's part of all work in percent, the blocks that
 * the payee waits for, and the race that plays. What cannot be read has its default.
 */
import * as v from 'valibot';
import { defineRoute, numberAmong } from '../../../app/routes/route.ts';

export const attackers = [10, 20, 30, 40, 45] as const;
export const waits = [1, 2, 3, 6, 20] as const;
/** The number of a race is its seed. */
export const raceNumbers = Array.from({ length: 20 }, (_, i) => i + 1);

export const route = defineRoute(
  '/mining',
  v.object({
    attacker: numberAmong(attackers, 30),
    blocks: numberAmong(waits, 3),
    race: v.optional(numberAmong(raceNumbers, 1)),
  }),
);
