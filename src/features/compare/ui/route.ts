/**
 * The comparison that the address names: `#/compare?protocols=a,b&n=7&network=world&fault=crash&seed=42`.
 * `run` names the protocol whose run is open, and `at` its moment.
 */
import * as v from 'valibot';
import { defineRoute, matching, wholeNumber, withDefault } from '../../../app/routes/route.ts';
import { formatList } from '../../../core/scenario/problem.ts';
import { type MeasureName, measureNames } from '../model/result.ts';
import { type CompareScript, crowd, faultNames, networkNames, usualScript } from '../model/script.ts';
import { maxProtocols } from './limits.ts';

export const sizes = { min: 4, max: 31 } as const;

const range = `a number from ${sizes.min} to ${sizes.max}`;
export const replicas = v.pipe(wholeNumber(9), v.minValue(sizes.min, range), v.maxValue(sizes.max, range));
const fewer = `a number from 1 to ${crowd}`;
export const clients = v.pipe(wholeNumber(9), v.minValue(1, fewer), v.maxValue(crowd, fewer));
export const protocols = v.pipe(
  matching(/^[\w-]+(,[\w-]+)*$/, 'names of protocols with commas between them'),
  v.transform((text) => [...new Set(text.split(','))]),
  v.maxLength(maxProtocols, `at most ${maxProtocols} protocols`),
);

export const route = defineRoute(
  '/compare',
  v.object({
    protocols: v.optional(protocols),
    n: v.optional(replicas, `${usualScript.replicas}`),
    network: v.optional(v.picklist(networkNames, `one of ${formatList(networkNames)}`), usualScript.network),
    fault: v.optional(v.picklist(faultNames, `one of ${formatList(faultNames)}`), usualScript.fault),
    clients: v.optional(clients, '1'),
    seed: v.optional(wholeNumber(15), `${usualScript.seed}`),
    run: v.optional(v.string()),
    at: v.optional(wholeNumber(9)),
    measure: withDefault(
      v.optional(v.picklist(measureNames, `one of ${formatList(measureNames)}`)),
      undefined,
    ),
  }),
);

export interface CompareParams {
  readonly protocols: readonly string[];
  readonly script: CompareScript;
  readonly run?: string | undefined;
  readonly at?: number | undefined;
  /** What the chart over the number of replicas shows. */
  readonly measure?: MeasureName | undefined;
}

export function hashOfShown({ protocols, script, run, at, measure }: CompareParams): string {
  const { replicas: n, network, fault, seed, clients = 1 } = script;
  return route.hash({
    protocols: protocols.join() || undefined,
    n,
    network,
    fault,
    clients,
    seed,
    run,
    at,
    measure,
  });
}
