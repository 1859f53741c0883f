/** Builds a run from its parts: protocol, ledger, keys, verdicts, engine and the inline host. */

import type { Application } from '../core/kernel/application.ts';
import { clusterWith } from '../core/kernel/cluster.ts';
import { createAuthenticator } from '../core/kernel/crypto/authenticator.ts';
import type { Manifest } from '../core/kernel/protocol.ts';
import type { TraceEvent } from '../core/kernel/trace.ts';
import { createConservationCheck } from '../core/ledger/audit/conservation.ts';
import type { RawKind } from '../core/ledger/audit/raw-state.ts';
import { createVerifier } from '../core/ledger/keys.ts';
import type { LedgerRules } from '../core/ledger/ledger-rules.ts';
import type { Audited } from '../core/ledger/module.ts';
import { listOperations, modulesFor } from '../core/ledger/modules.ts';
import { InlineHost } from '../core/run/inline-host.ts';
import { createPlanner, type Planner, type RunSource, submittedRows } from '../core/run/plan.ts';
import type { HostParts } from '../core/run/replica-process.ts';
import type { ScenarioCommand } from '../core/scenario/types.ts';
import { Engine } from '../core/sim/engine.ts';
import { createMonitor, type MonitorConfig } from '../core/sim/monitor.ts';
import { hasUnknownDelays } from '../core/sim/network/network-config.ts';
import type { Invariant } from '../core/sim/properties/audit.ts';
import type { EngineSetup } from '../core/sim/state.ts';
import { listModules, loadRulesBesides } from './ledger.ts';
import { loadProtocol } from './load-protocol.ts';
import { loaded } from './loaded.ts';
import { createHostParts } from './parts-of.ts';

export interface Assembly extends VerdictParts {
  /** Makes the plan of the same run with other commands. */
  readonly planner: Planner;
  readonly engine: Engine;
  readonly host: InlineHost;
  /** What the ledger executes besides one module. A lab that plays ahead on a copy needs the same rules. */
  readonly rulesBesides: (module: string) => LedgerRules;
}

interface VerdictParts
  extends HostParts,
    LedgerAudit,
    Pick<MonitorConfig, 'forSpec' | 'followGst' | 'judgeRoutes'>,
    Pick<EngineSetup, 'RoutedNetwork'> {}

/** What the ledger's modules add to the verdicts. */
interface LedgerAudit {
  readonly records: readonly RawKind[];
  readonly invariants: readonly Invariant[];
}

/**
 * Builds a run with all replicas in this thread. `onEvent` receives every event in order. Set `keepsVersions`
 * to read a replica's state after each event, and `hashes: false` when the trace hash is not needed. With
 * `allowsSay: false`, the code of the command `say` is not loaded.
 */
export async function assemble(
  source: RunSource,
  onEvent?: (event: TraceEvent) => void,
  { keepsVersions = false, hashes = true, allowsSay = true } = {},
): Promise<Assembly> {
  const { id, options } = source.scenario.protocol;
  const authenticator = await createAuthenticator(options.authenticator, source.seed);
  const [declared] = await Promise.all([loadProtocol(id), loadExplainer()]);
  const cluster = clusterWith(declared, options.own);
  const manifest = cluster === declared.cluster ? declared : { ...declared, cluster };
  const places = source.scenario.network.regions && (await import('../core/scenario/places/cities.ts'));
  const planner = createPlanner(source, authenticator, loaded.ledgerModules, manifest, places?.cityNamed);
  const host = await createHostParts(planner(source.commands), authenticator);
  const forSpec = manifest.spec && (await import('../core/sim/problems/verdicts.ts'));
  const followGst = host.plan.network.gst && (await import('../core/sim/world/gst.ts')).followGst;
  const audit = await createAudit(host);
  const judges = { manifest: waiveVerdicts(host.plan.bugs, manifest), forSpec, followGst, ...audit };
  const routed = hasUnknownDelays(host.plan.network) ? await loadRouting() : null;
  const signing = allowsSay ? await loadSigning() : null;
  const parts = { ...host, ...judges, ...routed, ...signing, hashes };
  const inline = new InlineHost(parts, { keepsVersions });
  const rulesBesides = await loadRulesBesides(host.plan, createVerifier(authenticator));
  return { ...parts, planner, rulesBesides, host: inline, engine: createEngine(parts, inline, onEvent) };
}

/** What a run needs for the command `say`. */
export async function loadSigning(): Promise<Pick<HostParts, 'signedAs'>> {
  const { signedAs } = await import('../core/replica/say/sign.ts');
  return { signedAs };
}

async function loadRouting(): Promise<Pick<VerdictParts, 'RoutedNetwork' | 'judgeRoutes'>> {
  const [{ RoutedNetwork }, { judgeRoutes }] = await Promise.all([
    import('../core/sim/network/routed-network.ts'),
    import('../core/sim/world/routed.ts'),
  ]);
  return { RoutedNetwork, judgeRoutes };
}

/** A violation is explained in the step in which it happens, which cannot wait for a file. */
async function loadExplainer(): Promise<void> {
  loaded.explainer ??= (await import('../core/run/stall/explain.ts')).createExplainer;
}

/** Without a phase, its own verdicts would fail at the first decision, and hide what really goes wrong. */
function waiveVerdicts(bugs: readonly string[], manifest: Manifest): Manifest {
  const waived = bugs.flatMap((bug) => Object.entries(manifest.notPromisedWith?.[bug] ?? {}));
  if (waived.length === 0) return manifest;
  return { ...manifest, notPromised: { ...manifest.notPromised, ...Object.fromEntries(waived) } };
}

async function createAudit({ plan, application, flawed, authenticator }: HostParts): Promise<LedgerAudit> {
  const modules = listModules(plan);
  const audits = await Promise.all(modules.map((module) => module.loadAudit()));
  const records = audits.flatMap((audit) => audit.records);
  const run: Audited = {
    genesis: application.genesis,
    ledgerOf: (replica) => flawed.get(replica) ?? application,
    authenticator,
    operations: listOperations(modules),
    records,
  };
  return { records, invariants: audits.flatMap((audit) => audit.invariants?.(run) ?? []) };
}

/** True if the ledger of a run can execute these commands too. */
export function canExecute({ plan }: Assembly, commands: readonly ScenarioCommand[]): boolean {
  const present = listModules(plan);
  const needed = modulesFor(loaded.ledgerModules, submittedRows(commands));
  return needed.every((module) => present.includes(module));
}

/** Builds the same run from its beginning with other commands, and reuses the other parts. */
export function assembleAgain(
  { planner, plan: _plan, engine: _engine, host: _host, ...same }: Assembly,
  commands: readonly ScenarioCommand[],
  onEvent: (event: TraceEvent) => void,
): Assembly {
  const parts = { ...same, plan: planner(commands), hashes: true };
  const host = new InlineHost(parts, { keepsVersions: true });
  return { ...parts, planner, host, engine: createEngine(parts, host, onEvent) };
}

function createEngine(parts: VerdictParts, host: InlineHost, onEvent?: (event: TraceEvent) => void): Engine {
  const { plan, manifest, application, authenticator, hashes, records, invariants } = parts;
  const { replicas, faults, options } = plan;
  const keepsLeader = !manifest.spec?.values && !['tree', 'graph'].includes(manifest.board?.kind ?? '');
  const placeOf: EngineSetup['placeOf'] = (self) => {
    const state = host.memory(self);
    return state && { view: manifest.view(state.protocol), slot: manifest.slotOfView?.(state.protocol) };
  };
  return new Engine({
    plan,
    RoutedNetwork: parts.RoutedNetwork,
    clientRule: manifest.client,
    spec: manifest.spec,
    cluster: manifest.cluster,
    authenticator,
    idleTypes: new Set(manifest.idleTypes),
    idleTimers: new Set(manifest.idleTimers),
    glyphOf(self) {
      const state = host.memory(self);
      return state && manifest.glyph(state.protocol, { replicas, faults, options, self });
    },
    placeOf: keepsLeader ? placeOf : undefined,
    summary: manifest.summary,
    bugs: new Set(plan.bugs),
    monitor: createMonitor({
      plan,
      manifest,
      forSpec: parts.forSpec,
      followGst: parts.followGst,
      judgeRoutes: parts.judgeRoutes,
      verify: authenticator.verify,
      conservation: createConservationCheck(records),
      invariants,
      application,
      explain: (wait, world) => loaded.explainer?.(parts, (id) => host.memory(id))(wait, world) ?? null,
    }),
    readReceipt: (receipt) => application.readReceipt(receipt),
    knowsBehaviour: (as) => Object.hasOwn(manifest.behaviours, as),
    hashes,
    onEvent: onEvent ?? (() => undefined),
  });
}

/** True for a receipt that refuses an operation. Bytes that are not a receipt come from a liar. */
export function isRefusal(application: Application, receipt: string): boolean {
  const read = application.readReceipt(receipt);
  return read !== null && read.code !== 0;
}
