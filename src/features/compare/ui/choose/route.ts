/**
 * The situation that the address names, and the run that is open: `#/choose?faults=lie&run=a&shows=bound`.
 */
import * as v from 'valibot';
import { defineRoute } from '../../../../app/routes/route.ts';
import { formatList } from '../../../../core/scenario/problem.ts';
import { tableSizes, trialNames } from '../../model/rows.ts';
import { usualScript } from '../../model/script.ts';
import { cutWishes, faultKinds } from '../../model/situation.ts';

function among<const Name extends string>(names: readonly Name[], usual: Name) {
  return v.optional(v.picklist(names, `one of ${formatList(names)}`), usual);
}

const schema = v.object({
  faults: among(faultKinds, 'lie'),
  cut: among(cutWishes, 'wait'),
  n: v.pipe(among(tableSizes.map(String), `${usualScript.replicas}`), v.transform(Number)),
  run: v.optional(v.string()),
  shows: among(trialNames, 'calm'),
});

export const route = defineRoute('/choose', schema);

export type Chosen = v.InferOutput<typeof schema>;

export function formatHash({ run, shows, ...situation }: Chosen): string {
  return route.hash({ ...situation, ...(run !== undefined && { run, shows }) });
}
