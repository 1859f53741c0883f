/** Compiles a checked scenario, its rows and a session's commands into the engine's plan. */

import { liarsTolerated } from '../kernel/cluster.ts';
import type { CommonCommandBody, SimCommand } from '../kernel/commands/types.ts';
import type { Authenticator } from '../kernel/crypto/authenticator.ts';
import { digestValue } from '../kernel/crypto/hash.ts';
import type { Digest } from '../kernel/ids.ts';
import { changeOperation, firstMembers, type Members, weightOf } from '../kernel/members.ts';
import { longestTime, nameInCode, ownValues, type ProtocolOptions, timeRanges } from '../kernel/options.ts';
import type { Manifest } from '../kernel/protocol.ts';
import { encodeRead } from '../kernel/reads.ts';
import type { LedgerModule } from '../ledger/module.ts';
import { modulesFor } from '../ledger/modules.ts';
import { hiddenCommands } from '../scenario/hidden.ts';
import { lastMs, msAfterCommands } from '../scenario/last-ms.ts';
import { verdictName } from '../scenario/migrations/renamed-verdicts.ts';
import { type CityNamed, type WrittenOut, writtenOut } from '../scenario/network-links.ts';
import { type SingleCommand, singleCommands } from '../scenario/operators.ts';
import { countClients } from '../scenario/rows/clients.ts';
import {
  type DelayMs,
  type OperationRow,
  type Scenario,
  type ScenarioCommand,
  type ScenarioWorkload,
  toMicroseconds,
} from '../scenario/types.ts';
import { withoutCommentary } from '../scenario/without-commentary.ts';
import { limits } from '../sim/limits.ts';
import { buildNeighbours } from '../sim/network/graph.ts';
import type { NetworkConfig } from '../sim/network/network-config.ts';
import type { RunPlan, Until } from '../sim/plan.ts';
import {
  createRowSigner,
  distributeOperations,
  genesisForWorkload,
  hasLargeLedger,
  type RowSigner,
} from './workload.ts';

/** The input of a run. `commands` contains those of the scenario, followed by those of the session. */
export interface RunSource {
  readonly scenario: Scenario;
  readonly rows: readonly OperationRow[];
  readonly seed: number;
  readonly commands: readonly ScenarioCommand[];
  /** True on the page: the run ends only at the event limit or when the program fails. */
  readonly openEnded: boolean;
  /** True in a search that goes on if only a lemma fails. */
  readonly awaitsHarm?: boolean;
  readonly maxEvents?: number;
  /** The trace hash covers every record of a large ledger, instead of its root. */
  readonly hashesWholeLedger?: boolean | undefined;
}

/** Makes the plan for any list of commands. Everything else is compiled and signed once. */
export type Planner = (commands: readonly ScenarioCommand[], openEnded?: boolean) => RunPlan;

export function createPlanner(
  source: Omit<RunSource, 'commands'>,
  authenticator: Authenticator,
  modules: readonly LedgerModule[],
  manifest: Manifest,
  cityNamed?: CityNamed,
): Planner {
  const { scenario, rows, seed, hashesWholeLedger } = source;
  const { protocol, workload } = scenario;
  const signer = createRowSigner(authenticator, workload.clients, modules);
  // A protocol with inputs takes no requests.
  const clients = distributeOperations(manifest.spec?.values ? [] : rows, workload, signer);
  const options = resolveOptions(scenario, manifest);
  const members = firstMembers({ replicas: protocol.replicas, options });
  const network = writtenOut(scenario.network, cityNamed);
  const fixed = {
    scenario: scenario.id,
    protocol: protocol.id,
    replicas: protocol.replicas,
    faults: protocol.faults ?? manifest.cluster.faultsOf(members.total),
    seed,
    options,
    bugs: protocol.bugs,
    applicationBugs: scenario.applicationBugs ?? [],
    authenticator: protocol.options.authenticator,
    network: createNetworkConfig(network, scenario, seed),
    preface: hashRunSetup(source, network),
  };
  const genesis = genesisForWorkload(authenticator, rows, workload.opening, modules);
  const isLarge = hasLargeLedger(genesis, rows);
  const planted = fixed.applicationBugs.map(({ bug }) => bug);
  const hidden = hiddenCommands(scenario, seed);
  const compile = createCompiler(protocol, signer);
  return (written, openEnded = source.openEnded) => {
    const commands = compile(hidden.concat(written));
    const used = modulesFor(modules, rows.concat(submittedRows(written)), planted);
    return {
      clients: Array.from(
        { length: countClients(scenario, written) },
        (_, number) => clients[number] ?? { id: `c${number}`, operations: [], every: 0 },
      ),
      // A search plans again for each act, and an object that begins with a spread is slow to extend.
      ...fixed,
      ...(isLarge && { largeLedger: hashesWholeLedger ? 'bytes' : 'root' }),
      genesis: { ...genesis, modules: used.map(({ id }) => id) },
      until: stopCondition(source, openEnded, hasColluders(commands, members, manifest)),
      commands,
    };
  };
}

/** The rows that people add to the workload. */
export function submittedRows(commands: readonly ScenarioCommand[]): readonly OperationRow[] {
  return commands.filter((command) => command.do === 'submit').map(({ row }) => row);
}

/** True when more replicas lie than the protocol tolerates. */
function hasColluders(commands: readonly SimCommand[], members: Members, { cluster }: Manifest): boolean {
  const liars = new Set<number>();
  for (const command of commands)
    if (command.do === 'behave' && command.as !== 'honest') liars.add(command.replica);
  return weightOf(members, [...liars]) > liarsTolerated(cluster, members.total);
}

export function resolveOptions(
  { protocol: { options, weights } }: Scenario,
  { options: declared }: Pick<Manifest, 'options'>,
): ProtocolOptions {
  const written = Object.entries({ requestTimeoutMs: options.requestTimeoutMs, ...options.own });
  const ranges = written.flatMap(([name, value]) =>
    typeof value === 'object' ? [[nameInCode(name), timeRanges(value).map(toDelayRange)] as const] : [],
  );
  return {
    checkpointInterval: options.checkpointInterval,
    windowSlots: options.windowSlots,
    requestTimeout: longestTime(options.requestTimeoutMs),
    clientRetry: toMicroseconds(options.clientRetryMs),
    tentative: options.tentative,
    ...(options.quota !== undefined && { quota: options.quota }),
    ...(weights && { weights }),
    ...(declared !== undefined && { own: ownValues(declared, options.own) }),
    ...(ranges.length > 0 && { ranges: Object.fromEntries(ranges) }),
  };
}

interface Compiled {
  readonly written: readonly ScenarioCommand[];
  readonly commands: readonly SimCommand[];
  /** It has signed their rows. */
  readonly signer: RowSigner;
}

/**
 * An act adds a command to the list before, or tries another last one. So the compiler remembers all but the
 * last command, and a payment does not sign all earlier ones again.
 */
function createCompiler(protocol: Scenario['protocol'], firstSigner: RowSigner) {
  const nothing: Compiled = { written: [], commands: [], signer: firstSigner };
  let known = nothing;
  const extend = (start: Compiled, written: readonly ScenarioCommand[]): Compiled => {
    const signer = start.signer.copy();
    const added = singleCommands(written.slice(start.written.length), protocol);
    const commands = start.commands.concat(added.map((command) => compileCommand(command, signer)));
    return { written, commands, signer };
  };
  return (written: readonly ScenarioCommand[]): readonly SimCommand[] => {
    const earlier = written.slice(0, -1);
    const goesOn = known.written.every((command, index) => command === earlier[index]);
    known = extend(goesOn ? known : nothing, earlier);
    // The sort is stable, so commands with equal times keep their order.
    return extend(known, written).commands.toSorted((a, b) => a.at - b.at);
  };
}

function compileCommand(command: SingleCommand, signer: RowSigner): SimCommand {
  const { atMs, after, joins: _joins, ...body } = command;
  const time = { at: toMicroseconds(atMs), ...(after !== undefined && { after }) };
  switch (body.do) {
    case 'corrupt': {
      const { delta, ...rest } = body;
      return { ...time, ...rest, ...(delta !== undefined && { delta: String(delta) }) };
    }
    case 'delay':
      return { ...time, do: 'delay', message: body.message, by: toMicroseconds(body.byMs) };
    case 'delay-all': {
      const { byMs, ...rest } = body;
      return { ...time, ...rest, by: toMicroseconds(byMs) };
    }
    case 'say': {
      const { delayMs, ...rest } = body;
      return { ...time, ...rest, ...(delayMs !== undefined && { delay: toMicroseconds(delayMs) }) };
    }
    case 'link': {
      const { delayMs, ...rest } = body;
      return { ...time, ...rest, ...(delayMs !== undefined && { delay: toDelayRange(delayMs) }) };
    }
    case 'submit': {
      const client = body.client === undefined ? signer.clientOf(body.row) : (`c${body.client}` as const);
      return {
        ...time,
        do: 'submit',
        client,
        operation: signer.sign(body.row),
        ...(body.newClient && { newClient: body.newClient }),
        ...(body.to !== undefined && { to: body.to }),
      };
    }
    case 'read':
      return {
        ...time,
        do: 'submit',
        client: `c${body.client ?? 0}`,
        operation: encodeRead(body.account, body.asset),
        ...(body.newClient && { newClient: body.newClient }),
        ...(body.to !== undefined && { to: body.to }),
      };
    case 'members':
      return { ...time, do: 'submit', client: `c${body.client ?? 0}`, operation: changeOperation(body.set) };
    default:
      return Object.assign(time, body satisfies CommonCommandBody);
  }
}

function createNetworkConfig(network: WrittenOut, scenario: Scenario, seed: number): NetworkConfig {
  const { replicas } = scenario.protocol;
  const { requestBytes } = scenario.workload;
  const { delayMs, links, gst, topology = { kind: 'mesh' }, ...rates } = network;
  return {
    ...rates,
    ...(requestBytes !== undefined && { requestBytes }),
    ...(gst && { gst: { at: toMicroseconds(gst.atMs), delta: toMicroseconds(gst.deltaMs) } }),
    ...(topology.kind !== 'mesh' && { neighbours: buildNeighbours(topology, replicas, seed) }),
    ...(topology.kind === 'gossip' && { fanOut: topology.fanOut }),
    delay: toDelayRange(delayMs),
    links: links.map(({ delayMs: delay, ...link }) => ({
      ...link,
      ...(delay !== undefined && { delay: toDelayRange(delay) }),
    })),
  };
}

function toDelayRange({ min, max }: DelayMs) {
  return { min: toMicroseconds(min), max: toMicroseconds(max) };
}

/**
 * On the page, a run goes on after a violation. With more than f liars, other properties fail before
 * agreement does, so agreement is the awaited one.
 */
function stopCondition(
  { scenario, rows, awaitsHarm, maxEvents = limits.events }: Omit<RunSource, 'commands'>,
  openEnded: boolean,
  collude: boolean,
): Until {
  const { quiet, commits = null, violated } = scenario.until;
  const awaited = violated ?? (openEnded && collude ? 'agreement' : undefined);
  const last = awaited === undefined ? {} : { violated: verdictName(awaited) };
  const events = Math.min(maxEvents, limits.events);
  if (openEnded) return { ...last, goesOn: true, quiet: false, commits: null, time: null, events };
  const extension = scenario.until.ms === undefined && { afterCommands: toMicroseconds(msAfterCommands) };
  const time = toMicroseconds(lastMs(scenario, rows));
  return { ...last, ...(awaitsHarm && { harm: true }), ...extension, quiet, commits, time, events };
}

/**
 * The start of the trace hash: everything that shapes the run, without names and expectations. Commands are
 * hashed as events, so the hash does not depend on whether they come from the session or the scenario.
 */
function hashRunSetup({ scenario, rows, seed }: Omit<RunSource, 'commands'>, network: WrittenOut): Digest {
  const { id: _id, title: _title, story: _story, names: _names, ...unnamed } = withoutCommentary(scenario);
  const { expect: _expect, commands: _commands, ...shape } = unnamed;
  const workload = namelessWorkload(scenario.workload, rows);
  const until = { ...scenario.until, ms: lastMs(scenario, rows) };
  const { operators: _operators, ...protocol } = scenario.protocol;
  return digestValue({ ...shape, protocol, network, workload, until, seed, rows: [] });
}

/** Replaces the name of a rows file with its rows, so that both forms have one hash. */
function namelessWorkload(workload: ScenarioWorkload, rows: readonly OperationRow[]): ScenarioWorkload {
  if (!workload.source.startsWith('file:')) return workload;
  return { ...workload, source: 'inline', commands: rows };
}
