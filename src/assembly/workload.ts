/** The rows of a scenario's workload, with the built-in workloads of all ledger modules. */
import type { Checked } from '../core/scenario/problem.ts';
import { type RowsFile, readWorkload } from '../core/scenario/rows/workload.ts';
import type { Row, Scenario } from '../core/scenario/types.ts';
import { ledgerModules } from './ledger-modules.ts';

const builtins = Object.fromEntries(ledgerModules.flatMap(({ workloads = {} }) => Object.entries(workloads)));

/** @param file the command file, if the workload names one */
export function workloadRows(scenario: Scenario, file: RowsFile | null): Checked<readonly Row[]> {
  return readWorkload(scenario, file, builtins);
}
