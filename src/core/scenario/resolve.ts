/** Fills in the defaults that depend on other fields, after the shape has been checked. */

import type * as v from 'valibot';
import type { Endpoint } from '../kernel/ids.ts';
import type { delaySchema } from './command-schema.ts';
import { limits } from './limits.ts';
import type { WrittenCommand, WrittenScenario } from './schema.ts';
import type { DelayMs, Region, Scenario, ScenarioCommand, ScenarioLink } from './types.ts';

/** The scenario with all defaults, before its fields are checked against each other. */
export function resolveScenario({
  $schema: _editors,
  applicationBugs = [],
  ...written
}: WrittenScenario): Scenario {
  const { protocol, network, workload } = written;
  const { options } = protocol;
  const windowSlots = options.windowSlots ?? 2 * options.checkpointInterval;
  const source = workload.source ?? (workload.commands.length > 0 ? 'inline' : 'builtin:transfers');
  return {
    ...written,
    protocol: { ...protocol, options: { ...options, windowSlots } },
    network: resolveNetwork(network),
    workload: { ...workload, source },
    ...(applicationBugs.length > 0 && { applicationBugs }),
    commands: resolveCommands(written.commands),
  };
}

export function resolveCommands(written: readonly WrittenCommand[]): readonly ScenarioCommand[] {
  return written.map((command): ScenarioCommand => {
    if (command.do === 'drop-all' || command.do === 'delay-all' || command.do === 'lift') {
      const { from, to, ...rest } = command;
      return {
        ...rest,
        ...(from !== undefined && { from: toList(from) }),
        ...(to !== undefined && { to: toList(to) }),
      };
    }
    if (command.do !== 'link') return command as ScenarioCommand;
    const { delayMs, from, to, ...rest } = command;
    const ends = resolveLink({ from, to });
    return delayMs === undefined
      ? { ...rest, ...ends }
      : { ...rest, ...ends, delayMs: resolveDelay(delayMs) };
  });
}

function toList(ends: number | string | readonly (number | string)[]): readonly Endpoint[] {
  // The schema accepts a client only as `c` and a number. Its type cannot express that.
  return [...new Set([ends].flat())] as Endpoint[];
}

function resolveNetwork({ regions, gst, ...network }: WrittenScenario['network']): Scenario['network'] {
  return {
    ...network,
    ...resolveGst(resolveDelay(network.delayMs), gst),
    ...(regions !== undefined && { regions: regions.map(resolveRegion) }),
    links: network.links.map(resolveLink),
  };
}

/** A GST without Δ makes the network slow before it. Otherwise it would change nothing. */
function resolveGst(
  delayMs: DelayMs,
  gst: WrittenScenario['network']['gst'],
): Pick<Scenario['network'], 'delayMs' | 'gst'> {
  if (gst === undefined) return { delayMs };
  const { atMs, deltaMs } = gst;
  if (deltaMs !== undefined) return { delayMs, gst: { atMs, deltaMs } };
  const max = Math.max(delayMs.max, Math.min(Math.round(atMs / 2), limits.delayMs));
  return { delayMs: { ...delayMs, max }, gst: { atMs, deltaMs: delayMs.max } };
}

function resolveRegion({
  delayMs,
  to,
  ...region
}: NonNullable<WrittenScenario['network']['regions']>[number]): Region {
  return {
    ...region,
    name: region.name ?? region.city ?? '',
    ...(delayMs !== undefined && { delayMs: resolveDelay(delayMs) }),
    to: Object.fromEntries(Object.entries(to).map(([name, delay]) => [name, resolveDelay(delay)])),
  };
}

function resolveLink(written: WrittenScenario['network']['links'][number]): ScenarioLink {
  const { delayMs, ...rest } = written;
  // The schema accepts a client only as `c` and a number. Its type cannot express that.
  const link = rest as ScenarioLink;
  return delayMs === undefined ? link : { ...link, delayMs: resolveDelay(delayMs) };
}

function resolveDelay(written: v.InferOutput<typeof delaySchema>): DelayMs {
  if (typeof written === 'number') return { min: written, max: written };
  const { min, max } = written;
  if (min === undefined && max === undefined) return { min: 10, max: 20 };
  if (min === undefined) return { min: Math.min(10, max ?? 10), max: max ?? 20 };
  return { min, max: max ?? Math.max(20, min) };
}
