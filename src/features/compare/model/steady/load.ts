/** The steady load that every protocol gets: clients that each send a new request when they are answered. */
import type { ScenarioSource } from '../../../../core/scenario/schema.ts';
import type { Pack } from '../../../../protocols/pack.ts';
import { createPayments, crowd, deltaMs, fitOptions, usualScript } from '../script.ts';

export interface Load {
  readonly replicas: number;
  readonly clients: number;
  readonly uplinkMbps: number;
  readonly requestBytes: number;
  readonly seed: number;
}

/** What a chart varies. */
export const axisNames = ['replicas', 'clients'] as const;

export type AxisName = (typeof axisNames)[number];

export const usualLoad: Load = {
  replicas: 10,
  clients: 16,
  uplinkMbps: 25,
  requestBytes: 50_000,
  seed: usualScript.seed,
};

export const usualSteps: Readonly<Record<AxisName, readonly number[]>> = {
  replicas: [4, 7, 10, 16],
  clients: [1, 2, 4, 16, crowd],
};

export const loadRanges = {
  uplinkMbps: { min: 0.1, max: 100_000, decimals: 3 },
  requestBytes: { min: 0, max: 1_000_000, decimals: 0 },
} as const;

/** With shorter timeouts, a protocol would mistake a long queue for a fault. */
export const loadTiming = { deltaMs: deltaMs.even, timeoutMs: 60_000 } as const;

/** A run is given up after this much simulated time. */
const LONGEST_MS = 900_000;

const FEWEST_MEASURED = 24;

/** How many answers a run discards at its start, and how many it then measures. */
export interface AnswerCounts {
  readonly warmUp: number;
  readonly measured: number;
}

/** Clients are often answered in groups, so both counts are multiples of their number. */
export function countAnswers({ underLoad }: Pack, { clients }: Load): AnswerCounts {
  const perClient = Math.max(underLoad?.uneven ? 8 : 2, Math.ceil(FEWEST_MEASURED / clients));
  return { warmUp: clients, measured: clients * perClient };
}

/** If a clock or chance sets the pace, a steady load would measure only the interval that we chose. */
export function keepsOwnPace({ formulas }: Pack): boolean {
  return typeof formulas?.delays === 'string';
}

export function fitLoad(pack: Pack, load: Load): { scenario: ScenarioSource; startMs: number } {
  const { replicas, clients, uplinkMbps, requestBytes, seed } = load;
  const { options, startMs } = fitOptions(pack, loadTiming);
  const { warmUp, measured } = countAnswers(pack, load);
  // Some clients are served faster than others, and none may run out of requests.
  const count = 2 * (warmUp + measured) + clients;
  const { opening, payments } = createPayments(clients, count, startMs);
  const scenario: ScenarioSource = {
    version: 1,
    id: 'steady-load',
    title: 'One run under a steady load',
    story: ['The page #/throughput puts the same load on other protocols.'],
    seed,
    protocol: { id: pack.definition.id, replicas, options },
    network: { delayMs: { min: loadTiming.deltaMs, max: loadTiming.deltaMs }, uplinkMbps },
    workload: { source: 'inline', opening, clients, requestBytes },
    commands: payments,
    until: { quiet: true, ms: startMs + LONGEST_MS },
  };
  return { scenario, startMs };
}
