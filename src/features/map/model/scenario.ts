/** The scenario of a placement: one payment, with timeouts that suit the distances. */

import { people } from '../../../core/scenario/builders.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import type { Pack } from '../../../protocols/pack.ts';
import {
  cityOf,
  endpointsOf,
  isCutBetween,
  occupiedCities,
  type Placement,
  topologyOf,
} from './placement.ts';

/** The longest Δ. Ten times this is the longest timeout that protocols accept. */
export const maxDeltaMs = 6_000;

const payment = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '25' } as const;

/** Also returns what the protocol says about its timing. */
export function mapScenario(placement: Placement, deltaMs: number, timing: Pack['timing']) {
  const { protocol: id, replicas, client } = placement;
  const timeoutMs = Math.max(1_000, 10 * Math.ceil(deltaMs));
  const { own, remark, readyAfterMs: startMs = 0 } = timing?.({ deltaMs, timeoutMs }) ?? {};
  const options = { requestTimeoutMs: timeoutMs, clientRetryMs: timeoutMs, ...(own && { own }) };
  const paceMs = Math.min(1_000, Math.ceil(deltaMs));
  const places = replicas.map((city, replica) => `R${replica} in ${city}`).join(', ');
  const scenario: ScenarioSource = {
    version: 1,
    id: 'on-the-map',
    title: 'Replicas on the map',
    story: [`A client in ${client} pays. The replicas are ${places}.`, 'The page #/map compares placements.'],
    names: people(2),
    protocol: { id, replicas: replicas.length, options },
    // Every link has a delay of its own. This one only sets the pace at which the page plays the run.
    network: { ...createNetwork(placement), delayMs: { min: paceMs, max: paceMs } },
    workload: {
      source: 'inline',
      opening: [1, 2].map((account) => ({ account, asset: 'USD', amount: '100' })),
    },
    commands: [{ atMs: startMs, do: 'submit', row: payment }],
    until: { quiet: true, ms: startMs + 20 * timeoutMs },
  };
  return { scenario, remark };
}

function createNetwork(placement: Placement): NonNullable<ScenarioSource['network']> {
  const { replicas, client, stretch, bandwidthMbps } = placement;
  const everybody = endpointsOf(placement);
  const links = everybody.map((from) => {
    const to = everybody.filter((endpoint) =>
      isCutBetween(placement, cityOf(placement, from), cityOf(placement, endpoint)),
    );
    return { from, to, cut: true };
  });
  return {
    stretch,
    topology: topologyOf(placement),
    ...(bandwidthMbps > 0 && { bandwidthMbps }),
    regions: occupiedCities(placement).map(({ name }) => ({
      city: name,
      replicas: [...replicas.keys()].filter((replica) => replicas[replica] === name),
      clients: name === client ? [0] : [],
      ...measuredFrom(name, placement),
    })),
    links: links.filter(({ to }) => to.length > 0),
  };
}

function measuredFrom(city: string, placement: Placement) {
  const { table } = placement;
  if (table === null) return {};
  const delayTo = (name: string) =>
    table.delaysMs[table.cities.indexOf(city)]?.[table.cities.indexOf(name)] ?? 0;
  const others = occupiedCities(placement).filter(({ name }) => name !== city);
  return { delayMs: delayTo(city), to: Object.fromEntries(others.map(({ name }) => [name, delayTo(name)])) };
}
