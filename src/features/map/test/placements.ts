/** Placements, and their latency by a formula that shares no arithmetic with the simulator. */

import { geoDistance } from 'd3';
import { packs } from '../../../assembly/protocols.ts';
import { liarsTolerated } from '../../../core/kernel/cluster.ts';
import { cityNamed } from '../../../core/scenario/places/cities.ts';
import { type Placement, presets, usualPlacement } from '../model/placement.ts';

const idsOf = (some: typeof packs) => some.map(({ definition }) => definition.id);
const timed = packs.filter(({ timing }) => timing !== undefined);
/** In a graph every replica proposes, and the formula is for one leader. */
const hasGraph = ({ definition }: (typeof packs)[number]) => definition.board?.kind === 'graph';
const followsDelta = ({ timing }: (typeof packs)[number]) =>
  new Set([1, 2].map((deltaMs) => JSON.stringify(timing?.({ deltaMs, timeoutMs: 1_000 })))).size > 1;

/** Protocols that set a clock by the slowest message. No formula covers them. */
export const withEpochs = idsOf(timed.filter(followsDelta));
export const crashOnly = idsOf(
  packs.filter(
    ({ definition: { cluster, spec } }) => !cluster.work && !spec?.values && liarsTolerated(cluster, 7) === 0,
  ),
);

function four(client: string, ...others: readonly string[]) {
  return { client, replicas: [client, ...others] };
}

export const placements: readonly Placement[] = [
  ...Object.values(presets),
  four('New York', 'Chicago', 'Dallas', 'San Francisco'),
  four('London', 'Paris', 'Amsterdam', 'Sydney'),
  four('London', 'Paris', 'Tokyo', 'Sydney'),
  four('São Paulo', 'Cape Town', 'Mumbai', 'Sydney'),
  ...idsOf(timed.filter((pack) => !followsDelta(pack) && !hasGraph(pack))).map((protocol) => ({
    ...presets.world,
    protocol,
  })),
].map((changes) => ({ ...usualPlacement, ...changes }));

export function kmByD3(a: string, b: string): number {
  const position = (name: string): [number, number] => [cityNamed(name).longitude, cityNamed(name).latitude];
  return Math.round(6371 * geoDistance(position(a), position(b)));
}

/** In ms, for a full mesh in which R0 leads, and a payment of this many steps (see ../README.md). */
export function byFormula({ protocol, replicas, client }: Placement) {
  const kth = (k: number, times: readonly number[]) => times.toSorted((a, b) => a - b)[k - 1] ?? Number.NaN;
  const ids = [...replicas.keys()];
  const c = replicas.length;
  const km = (i: number, j: number) => kmByD3(replicas[i] ?? client, replicas[j] ?? client);
  const d = (i: number, j: number) => (i === j ? 0 : km(i, j) * 0.0049 * 2.1 || 0.25);
  const f = Math.floor((c - 1) / 3);
  const q = crashOnly.includes(protocol) ? Math.floor(c / 2) + 1 : 2 * f + 1;
  const min =
    2 *
    0.0049 *
    kth(
      q,
      ids.map((i) => km(c, i)),
    );
  if (crashOnly.includes(protocol))
    return {
      least: min,
      steps: 4,
      latency:
        2 * d(c, 0) +
        2 *
          kth(
            q,
            ids.map((i) => d(0, i)),
          ),
    };
  const after = (k: number, sent: (j: number) => number) => (i: number) =>
    kth(
      k,
      ids.map((j) => sent(j) + d(j, i)),
    );
  const prepared = after(q, (i) => d(c, 0) + d(0, i));
  return { least: min, steps: 5, latency: after(f + 1, after(q, prepared))(c) };
}
