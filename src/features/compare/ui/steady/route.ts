/**
 * The load that the address names: `#/throughput?by=clients&protocols=a,b&n=10&clients=4&uplink=25`. The
 * setting that `by` names varies, and its own parameter selects a step. `run` names the open run's protocol.
 */
import * as v from 'valibot';
import { defineRoute, matching, wholeNumber } from '../../../../app/routes/route.ts';
import { formatList } from '../../../../core/scenario/problem.ts';
import { axisNames, type Load, loadRanges, usualLoad, usualSteps } from '../../model/steady/load.ts';
import { clients, protocols, replicas } from '../route.ts';

function numberIn({ min, max }: { readonly min: number; readonly max: number }, pattern: RegExp) {
  const expected = `a number from ${min} to ${max}`;
  const number = v.pipe(matching(pattern, expected), v.transform(Number));
  return v.pipe(number, v.minValue(min, expected), v.maxValue(max, expected));
}

const schema = v.object({
  by: v.optional(v.picklist(axisNames, `one of ${formatList(axisNames)}`)),
  protocols: v.optional(protocols),
  n: v.optional(replicas),
  clients: v.optional(clients),
  uplink: v.optional(numberIn(loadRanges.uplinkMbps, /^\d+(\.\d+)?$/)),
  bytes: v.optional(numberIn(loadRanges.requestBytes, /^\d+$/)),
  seed: v.optional(wholeNumber(15)),
  run: v.optional(v.string()),
});

export const route = defineRoute('/throughput', schema);

export type Address = v.InferOutput<typeof schema>;

export function formatHash(address: Address): string {
  return route.hash({ ...address, protocols: address.protocols?.join() });
}

/** The parameter that selects a step of each axis. */
export const stepParams = { replicas: 'n', clients: 'clients' } as const;

export function loadOf({ n, clients, uplink, bytes, seed }: Address): Load {
  return {
    replicas: n ?? usualLoad.replicas,
    clients: clients ?? usualLoad.clients,
    uplinkMbps: uplink ?? usualLoad.uplinkMbps,
    requestBytes: bytes ?? usualLoad.requestBytes,
    seed: seed ?? usualLoad.seed,
  };
}

/** The usual steps of the chart, and the selected one. */
export function stepsOf(address: Address): readonly number[] {
  const { by = 'replicas' } = address;
  const steps = new Set(usualSteps[by]).add(loadOf(address)[by]);
  return [...steps].sort((a, b) => a - b);
}
