/** The points of a steady load as rows for programs, and as a table for people. */
import type { Cell } from '../../../core/scenario/formats/csv.ts';
import type { Point } from '../model/steady/point.ts';
import { timeText } from './compare.ts';
import { limitWords, rateText } from './steady.ts';
import { alignColumns } from './table.ts';

/** The same keys in every row. Names end in their unit. */
export function toSteadyRow(point: Point): Readonly<Record<string, Cell>> {
  const { protocol, load, outcome, throughput } = point;
  return {
    protocol: protocol.id,
    replicas: load.replicas,
    clients: load.clients,
    uplink_mbps: load.uplinkMbps,
    request_bytes: load.requestBytes,
    seed: load.seed,
    outcome,
    requests_per_s: throughput && Number(throughput.rate.toPrecision(3)),
    mean_latency_ms: throughput && Math.round(throughput.meanLatency / 1000),
    busiest_uplink_percent: throughput && Math.round(100 * Math.max(...throughput.shares)),
    bottleneck: throughput?.bottleneck.kind ?? null,
    notes: describePoint(point),
  };
}

/** The lines for the points of one load. */
export function steadyLines(points: readonly Point[], heading: string): readonly string[] {
  const rows = points.map((point) => [
    point.protocol.title,
    point.throughput ? rateText(point.throughput.rate) : '–',
    point.throughput ? timeText(point.throughput.meanLatency) : '–',
    describePoint(point),
  ]);
  return alignColumns([[heading, 'requests/s', 'latency', 'bottleneck'], ...rows]);
}

function describePoint(point: Point): string {
  return [limitWords(point), point.handicap].filter(Boolean).join(' ');
}
