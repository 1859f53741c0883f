/** A run in which replicas order the rows of a story about a rollup. */
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import type { ScenarioSource } from '../../../../core/scenario/schema.ts';

interface RollupRows {
  readonly id: string;
  readonly title?: string;
  readonly story?: string[];
  /** The rows are signed with the keys of this seed. */
  readonly seed: number;
  readonly opening: readonly { readonly account: number; readonly usd: bigint }[];
  readonly rows: readonly OperationRow[];
}

/** Between two rows there is time enough to order one. */
export const rollupPaceMs = 200;

/** One client sends all rows, so they are ordered as they stand. */
export function rollupRun({ opening, rows, ...about }: RollupRows, protocol: string): ScenarioSource {
  return {
    version: 1,
    ...about,
    protocol: { id: protocol, replicas: 4 },
    network: { delayMs: { min: 20, max: 20 } },
    workload: {
      clients: 1,
      everyMs: rollupPaceMs,
      opening: opening.map(({ account, usd }) => ({ account, asset: 'USD', amount: String(usd) })),
      commands: [...rows],
    },
    // Miners need several blocks for each row.
    until: { quiet: true, ms: rows.length * 20_000 },
  };
}
