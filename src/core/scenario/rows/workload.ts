/** The rows of a workload, from the scenario, from a command file or built in. */

import type { Declaration, Row } from '../../kernel/operation.ts';
import { accept, type Checked, refuse } from '../problem.ts';
import type { Scenario } from '../types.ts';
import { builtinTransfers } from './builtin-transfers.ts';
import type { Columns } from './columns.ts';
import { parseRows } from './rows.ts';

const filePrefix = 'file:';

/** The command file that the workload names, as written. Null if it names none. */
export function workloadFile({ workload }: Scenario): string | null {
  return workload.source.startsWith(filePrefix) ? workload.source.slice(filePrefix.length) : null;
}

/** The command file that {@link workloadFile} names. */
export interface RowsFile {
  readonly text: string;
  readonly application: Declaration;
  /** The column of each field, if the names of the columns do not tell. */
  readonly columns?: Columns | undefined;
}

/** The workloads `builtin:NAME` besides `transfers`, by name. */
type Builtins = Readonly<Record<string, (count?: number) => readonly Row[]>>;

/**
 * All rows of the workload. There are as many built-in rows as `count` asks for. For other rows, a `count`
 * above their number is refused.
 */
export function readWorkload(
  scenario: Scenario,
  file: RowsFile | null,
  builtins: Builtins,
): Checked<readonly Row[]> {
  const rows = sourceRows(scenario, file, builtins);
  if (!rows.ok) return rows;
  const { count } = scenario.workload;
  if (count === undefined || count <= rows.value.length) return rows;
  return refuse(
    `expected at most the ${rows.value.length} rows there are, found ${count}, at /workload/count`,
  );
}

/** Copies the rows of the command file into the scenario, so that a saved session opens without the file. */
export function withFileRows(scenario: Scenario, file: RowsFile): Checked<Scenario> {
  const rows = readWorkload(scenario, file, {});
  if (!rows.ok) return rows;
  return accept({
    ...scenario,
    workload: { ...scenario.workload, source: 'inline', commands: rows.value },
  });
}

function sourceRows(scenario: Scenario, file: RowsFile | null, builtins: Builtins): Checked<readonly Row[]> {
  const { source, commands, count } = scenario.workload;
  if (source === 'inline') return accept(commands);
  if (source === 'builtin:transfers') return accept(builtinTransfers(count));
  const builtin = builtins[source.replace(/^builtin:/, '')];
  if (builtin !== undefined) return accept(builtin(count));
  const name = workloadFile(scenario) ?? '';
  if (file === null) return refuse(`expected the text of ${name}, found nothing, at /workload/source`);
  const rows = parseRows(file.text, file.application, file.columns);
  return rows.ok ? rows : refuse(`${name}: ${rows.problem}`);
}
