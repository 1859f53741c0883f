/** `#/rollup/watcher/LIE` plays a story, and `#/rollup/costs/SIZE` is a part of the page with its choice. */

import * as v from 'valibot';
import { useMistake } from '../../../app/routes/mistake.ts';
import { defineRoute, numberAmong } from '../../../app/routes/route.ts';
import { useHash } from '../../../app/routes/use-route.ts';
import { formatList, show } from '../../../core/scenario/problem.ts';

export const route = defineRoute(
  '/rollup/:part?/:choice?',
  v.object({
    part: v.optional(v.string()),
    choice: v.optional(v.string()),
    replicas: numberAmong([4, 7, 16], 4),
  }),
);

/** The option that the address names. For any other text, the page shows the usual one and says so. */
export function useChoice<Option>(asked: string, options: readonly Option[], usual: Option): Option {
  const found = options.find((option) => String(option) === asked);
  const problem = `expected one of ${formatList(options.map(String))}, found ${show(asked)}`;
  useMistake(useHash(), asked !== '' && found === undefined ? problem : null);
  return found ?? usual;
}
