/** Runs a scenario inline to its end and returns the report. The command line and the tests use it. */

import { findShortfall } from '../core/kernel/cluster.ts';
import type { ReplicaId } from '../core/kernel/ids.ts';
import { firstMembers } from '../core/kernel/members.ts';
import type { Manifest } from '../core/kernel/protocol.ts';
import type { TraceEvent } from '../core/kernel/trace.ts';
import type { ReplicaState } from '../core/replica/replica.ts';
import { listChangedThresholds } from '../core/run/changed-thresholds.ts';
import { drive } from '../core/run/drive.ts';
import { reportGuarantees } from '../core/run/guarantees.ts';
import { LateRules } from '../core/run/late-rules.ts';
import type { RunSource } from '../core/run/plan.ts';
import { Refusals } from '../core/run/refusals.ts';
import { Substitutes } from '../core/run/substitutes.ts';
import { createTable, type TableMaker, type TableName, type WriteRow } from '../core/run/tables.ts';
import { UnpaidRows } from '../core/run/unpaid-rows.ts';
import { UnusedCommands } from '../core/run/unused-commands.ts';
import { noRowsNotice } from '../core/scenario/rows/no-rows.ts';
import type { OperationRow, Scenario } from '../core/scenario/types.ts';
import { summariseLogs } from '../core/sim/replica-logs.ts';
import { createReport } from '../core/sim/report.ts';
import type { ReplicaEntry, ReplicaLog, RunReport } from '../core/sim/report-types.ts';
import { tooFewReplicas } from '../core/text/small-cluster.ts';
import { type Assembly, assemble } from './assemble.ts';
import { loaded } from './loaded.ts';
import { listNameWarnings } from './name-warnings.ts';
import { reportOwnMistake } from './own-mistake.ts';

export interface RunOptions {
  readonly onProgress?: (events: number, simulatedMs: number) => void;
  readonly maxEvents?: number;
  readonly onEvent?: (event: TraceEvent) => void;
  /** Receives the run once it has ended. */
  readonly onEnd?: (assembly: Assembly) => void;
  readonly hashesWholeLedger?: RunSource['hashesWholeLedger'];
  /** With false, the report's trace hash is empty. */
  readonly hashes?: boolean;
  /** A warning about the rows that only the reader of the scenario can give. The report includes it. */
  readonly rowsNotice?: string | null | undefined;
  /** Receives the run as a table, row by row. */
  readonly table?: { readonly name: TableName; readonly write: WriteRow };
}

/** The number of events between two calls of `onProgress`. */
const progressEvery = 1_000;

/** Runs a validated scenario. `rows` are the rows of its workload, already read. */
export async function runScenario(
  scenario: Scenario,
  rows: readonly OperationRow[],
  options: RunOptions = {},
): Promise<RunReport> {
  const run = await beginRun(scenario, rows, options);
  await run.advance(() => true);
  return run.report();
}

/** A run that the caller advances. */
export interface BegunRun {
  /** Runs to the end, or until `shouldContinue` returns false. Calls it after every turn. */
  advance(shouldContinue: () => boolean): Promise<void>;
  /** The report so far. */
  report(): RunReport;
}

export async function beginRun(
  scenario: Scenario,
  rows: readonly OperationRow[],
  options: RunOptions = {},
): Promise<BegunRun> {
  const { seed, commands } = scenario;
  const { maxEvents, onEvent, onProgress, hashes = true, table, hashesWholeLedger } = options;
  const source = {
    scenario,
    rows,
    seed,
    commands,
    openEnded: false,
    hashesWholeLedger,
    ...(maxEvents !== undefined && { maxEvents }),
  };
  const refusals = new Refusals();
  const unused = new UnusedCommands();
  const unpaid = new UnpaidRows(commands, loaded.declaration);
  let tableMaker: TableMaker | undefined;
  const observe = (event: TraceEvent): void => {
    refusals.observe(event);
    substitutes.observe(event);
    unused.observe(event);
    unpaid.observe(event);
    tableMaker?.event(event);
    onEvent?.(event);
  };
  // Without commands, nothing can be refused, so events need no check.
  const isCalm = commands.length === 0 && scenario.hidden === undefined && table === undefined;
  const assembly = await assemble(source, isCalm ? onEvent : observe, { hashes });
  const substitutes = new Substitutes(assembly.manifest, assembly.plan.commands);
  tableMaker = table && createTable(table.name, assembly, () => summariseReplicas(assembly), table.write);
  const { engine } = assembly;
  const { host } = assembly;
  const lateRules = new LateRules(engine, unused);
  // A protocol with inputs takes no rows.
  const takesRows = !assembly.manifest.spec?.values;
  const rowsNotice = takesRows ? (options.rowsNotice ?? noRowsNotice(scenario, rows)) : null;
  let reported = 0;
  return {
    async advance(shouldContinue) {
      let goes = true;
      await drive(engine, host, ({ kind }) => {
        if (kind === 'rest') {
          tableMaker?.rest();
          lateRules.rest(() => reportSoFar(assembly));
        }
        if (onProgress !== undefined && engine.state.events >= reported + progressEvery) {
          reported = engine.state.events;
          onProgress(reported, engine.state.now / 1000);
        }
        goes = shouldContinue();
        return goes;
      });
      if (!goes) return;
      tableMaker?.end();
      options.onEnd?.(assembly);
    },
    report() {
      const { operators } = scenario.protocol;
      const notReached = unused.notReached(assembly);
      const warnings = [
        ...(rowsNotice === null ? [] : [{ event: 0, atMs: 0, text: rowsNotice }]),
        ...listNameWarnings(scenario).map((text) => ({ event: 0, atMs: 0, text })),
        ...refusals.warnings,
        ...unused.withoutEffect(assembly, commands),
        ...unpaid.warnings(assembly, engine.state.monitor.world),
      ];
      const report = lateRules.correct({
        ...reportSoFar(assembly),
        ...(substitutes.found.length > 0 && { substitutes: substitutes.found }),
        ...(operators && { operators }),
        refusals: refusals.described(assembly),
        ...(warnings.length > 0 && { warnings }),
        ...(notReached.length > 0 && { notReached }),
      });
      const thresholds = listChangedThresholds(assembly.manifest, assembly.plan);
      return {
        ...report,
        ...(thresholds.length > 0 && { thresholds }),
        ...reportOwnMistake(assembly, report),
        ...(!hashes && { traceHash: '' }),
      };
    },
  };
}

/** The part of the report that needs nobody to have watched the events. */
export function reportSoFar(assembly: Assembly): RunReport {
  const { viewWord = 'view' } = assembly.manifest;
  const notPromised = listNotPromised(assembly.manifest, assembly.engine.state.monitor.withdrawn());
  const report = createReport(assembly.engine, summariseReplicas(assembly));
  const { manifest, plan, engine } = assembly;
  const tooSmall = findShortfall(manifest.cluster, firstMembers(plan), plan.faults);
  const quorumWarning = tooFewReplicas({ tooSmall });
  return {
    ...report,
    ...(!manifest.spec?.values && { logs: listLogs(assembly) }),
    ...(notPromised && { notPromised }),
    ...reportGuarantees(manifest, engine.state.monitor, report.verdicts),
    ...(quorumWarning && { quorumWarning }),
    viewWord,
  };
}

/** What the protocol does not promise, with the inferred promises among `withdrawn`. */
export function listNotPromised(
  { notPromised, inferred = {} }: Manifest,
  withdrawn: readonly string[],
): Manifest['notPromised'] {
  const added = Object.entries(inferred).filter(([name]) => withdrawn.includes(name));
  return added.length === 0 ? notPromised : { ...Object.fromEntries(added), ...notPromised };
}

/** A replica's state after the last event of the trace. For a crashed one, its state at the crash. */
function readFinalState({ engine: { finalStep }, host }: Assembly, replica: ReplicaId): ReplicaState {
  // The cast is safe: a host in this thread answers with whole states.
  const recorded = finalStep?.replica === replica ? (finalStep.outcome.state as ReplicaState) : undefined;
  return recorded ?? host.lastMemory(replica);
}

function listLogs(assembly: Assembly): readonly ReplicaLog[] {
  const { engine, manifest, plan } = assembly;
  const { replicas, faults, options } = plan;
  const stored = engine.state.replicas.map(
    (_, self) =>
      manifest.board?.entries?.(readFinalState(assembly, self).protocol, {
        replicas,
        faults,
        options,
        self,
      }) ?? [],
  );
  return summariseLogs(engine.state.monitor.world, stored);
}

function summariseReplicas(assembly: Assembly): readonly ReplicaEntry[] {
  const { engine, manifest, application, plan } = assembly;
  const { replicas, faults, options } = plan;
  return engine.state.replicas.map(({ status, behaviour }, id): ReplicaEntry => {
    const state = readFinalState(assembly, id);
    const { mode, view, change, leaders, executedSlot } = manifest.glyph(state.protocol, {
      replicas,
      faults,
      options,
      self: id,
    });
    // During a change, the glyph may already point to the leader of the next view.
    const rotation = change && manifest.rotation?.(plan);
    return {
      id,
      status: status === 'up' && mode === 'state transfer' ? 'transferring' : status,
      behaviour,
      ...(state.behaviour?.also && { also: state.behaviour.also.map(({ as }) => as) }),
      view,
      ...(change && { wantsView: change.target }),
      leader: rotation?.leaderOf(view) ?? leaders[0] ?? null,
      executedSlot,
      stateRoot: application.root(state.application),
    };
  });
}
