/** How long a run may take. */
import type { Row, Scenario } from './types.ts';

const minMs = 60_000;
const msOfRequest = 300;

/** The latest simulated time at which the run ends, in ms. */
export function lastMs({ until, workload }: Scenario, rows: readonly Row[]): number {
  return until.ms ?? Math.max(minMs, msOfRequest * (workload.count ?? rows.length));
}
