/**
 * The cut that the address names: `#/cut?right=2,3&seconds=20&seed=42`. `protocol` names the run that plays,
 * and `at` its moment. What cannot be read has its default.
 */
import * as v from 'valibot';
import { defineRoute, numberAmong, withDefault } from '../../../app/routes/route.ts';
import { type Cut, cutReplicas } from '../model/cut.ts';

export const durations = [5, 20, 60] as const;

const SOME = `some of the replicas ${cutReplicas.join(', ')}, but not all`;
const WHOLE = 'a whole number';

const right = v.pipe(
  v.string(),
  v.transform((text) => cutReplicas.filter((replica) => text.split(',').includes(String(replica)))),
  v.minLength(1, SOME),
  v.maxLength(cutReplicas.length - 1, SOME),
);
const whole = v.pipe(
  v.string(),
  v.nonEmpty(WHOLE),
  v.transform(Number),
  v.safeInteger(WHOLE),
  v.minValue(0, WHOLE),
);

export const route = defineRoute(
  '/cut',
  v.object({
    right: withDefault(right, [3]),
    seconds: numberAmong(durations, 20),
    seed: withDefault(whole, 42),
    protocol: v.optional(v.string()),
    at: withDefault(v.optional(whole), undefined),
  }),
);

export interface CutParams extends Cut {
  readonly protocol?: string | undefined;
  readonly at?: number | undefined;
}

export function hashOfCut({ right, seconds, seed, protocol, at }: CutParams): string {
  return route.hash({ right: right.join(), seconds, seed, protocol, at });
}
