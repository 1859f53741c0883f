/** Checks the fields of a scenario against each other and against the known protocols. */

import { ownFault } from '../../kernel/options.ts';
import { captionsFault } from '../captions.ts';
import { type Fault, firstFault, listed, type Path, show } from '../problem.ts';
import { openingFault, rowFault } from '../rows/row-schema.ts';
import type { Known, KnownProtocol, Scenario, ScenarioCommand } from '../types.ts';
import { commandFault } from './command-check.ts';
import { operatorsFault, successionFault, weightsFault } from './members-check.ts';
import { networkFault } from './network-check.ts';

/** The first fault, or null. */
export function crossFault(scenario: Scenario, known: Known): Fault | null {
  return (
    protocolFault(scenario, known) ??
    applicationBugsFault(scenario, known) ??
    networkFault(scenario, known) ??
    workloadFault(scenario, known) ??
    commandsFault(scenario, known, scenario.commands, ['commands']) ??
    hiddenFault(scenario, known) ??
    captionsFault(scenario, known)
  );
}

/** The first fault of commands for `scenario`, or null. `base` is the path of the list. */
export function commandsFault(
  scenario: Scenario,
  known: Known,
  commands: readonly ScenarioCommand[],
  base: Path,
): Fault | null {
  const protocol = Object.hasOwn(known.protocols, scenario.protocol.id)
    ? known.protocols[scenario.protocol.id]
    : undefined;
  const world = {
    replicas: scenario.protocol.replicas,
    clients: scenario.workload.clients,
    protocol: scenario.protocol,
    members: protocol?.cluster.members,
    application: known.application,
    lies: protocol?.lies ?? {},
    types: protocol?.types ?? [],
    isClocked: protocol?.cluster.clocked === true,
    behaviours: ['honest', ...(protocol?.behaviours ?? []).filter((name) => name !== 'honest')],
  };
  return (
    firstFault(commands, base, (command) => commandFault(command, world)) ??
    successionFault(scenario, commands, base)
  );
}

/** The run would refuse an unknown lie, and then no replica would lie. */
function hiddenFault({ hidden, protocol }: Scenario, known: Known): Fault | null {
  const { behaviours = [] } = known.protocols[protocol.id] ?? {};
  if (hidden === undefined || behaviours.includes(hidden)) return null;
  return {
    path: ['hidden'],
    expected: `a behaviour of ${protocol.id} (${listed(behaviours)})`,
    found: show(hidden),
  };
}

function protocolFault({ protocol }: Scenario, known: Known): Fault | null {
  const found = Object.hasOwn(known.protocols, protocol.id) ? known.protocols[protocol.id] : undefined;
  if (found === undefined) {
    const ids = Object.keys(known.protocols);
    return {
      path: ['protocol', 'id'],
      expected: `a known protocol (${listed(ids)})`,
      found: show(protocol.id),
    };
  }
  const { smallest = 1, limit } = found.cluster;
  if (protocol.replicas < smallest) {
    const expected = `at least ${smallest} replicas for ${protocol.id}`;
    return { path: ['protocol', 'replicas'], expected, found: show(protocol.replicas) };
  }
  if (protocol.faults !== undefined && protocol.faults >= protocol.replicas) {
    const expected = `fewer faults than the ${protocol.replicas} replicas`;
    return { path: ['protocol', 'faults'], expected, found: show(protocol.faults) };
  }
  const most = limit?.mostFaults(protocol.replicas) ?? protocol.replicas;
  if ((protocol.faults ?? 0) > most) {
    const expected = `f of at most ${most} among ${protocol.replicas} replicas (${limit?.why})`;
    return { path: ['protocol', 'faults'], expected, found: show(protocol.faults) };
  }
  const { checkpointInterval, windowSlots } = protocol.options;
  if (windowSlots < checkpointInterval) {
    const expected = `at least checkpointInterval, ${checkpointInterval}`;
    return { path: ['protocol', 'options', 'windowSlots'], expected, found: show(windowSlots) };
  }
  return (
    ownOptionFault(protocol, found) ??
    bugFault(protocol, found) ??
    weightsFault(protocol, found.cluster.members) ??
    operatorsFault(protocol)
  );
}

function ownOptionFault({ id, options }: Scenario['protocol'], known: KnownProtocol): Fault | null {
  const declared = known.options ?? {};
  for (const [name, value] of Object.entries(options.own ?? {})) {
    const path = ['protocol', 'options', 'own', name];
    const option = Object.hasOwn(declared, name) ? declared[name] : undefined;
    if (option === undefined) {
      const names = Object.keys(declared);
      const expected =
        names.length === 0 ? `no own options of ${id}` : `an option of ${id} (${listed(names)})`;
      return { path, expected, found: show(name) };
    }
    const expected = ownFault(option, value);
    if (expected !== null) return { path, expected, found: show(value) };
  }
  return null;
}

function bugFault(protocol: Scenario['protocol'], found: KnownProtocol): Fault | null {
  return firstFault(protocol.bugs, ['protocol', 'bugs'], (bug, index) => {
    if (protocol.bugs.indexOf(bug) < index)
      return { path: [], expected: 'each bug once', found: `${show(bug)} again` };
    if (found.bugs.includes(bug)) return null;
    const expected =
      found.bugs.length === 0
        ? 'no bugs for this protocol'
        : `a bug of ${protocol.id} (${listed(found.bugs)})`;
    return { path: [], expected, found: show(bug) };
  });
}

function applicationBugsFault(
  { applicationBugs = [], protocol }: Scenario,
  { application: { bugs = [] } }: Known,
): Fault | null {
  const names = bugs.map(({ id }) => id);
  return firstFault(applicationBugs, ['applicationBugs'], ({ bug, replicas }, index) => {
    if (!names.includes(bug))
      return {
        path: ['bug'],
        expected: `a bug of the ledger (${listed(names)})`,
        found: show(bug),
      };
    if (applicationBugs.findIndex((one) => one.bug === bug) < index)
      return { path: ['bug'], expected: 'each bug once', found: `${show(bug)} again` };
    return firstFault(replicas, ['replicas'], (replica, at) => {
      if (replicas.indexOf(replica) < at)
        return { path: [], expected: 'each replica once', found: `${replica} again` };
      const expected = `a replica from 0 to ${protocol.replicas - 1}`;
      return replica < protocol.replicas ? null : { path: [], expected, found: show(replica) };
    });
  });
}

function workloadFault({ workload }: Scenario, { application }: Known): Fault | null {
  const { source, commands, count } = workload;
  if (source !== 'inline' && commands.length > 0) {
    const expected = `no rows here while the source is "${source}"`;
    return { path: ['workload', 'commands'], expected, found: show(commands) };
  }
  if (source === 'inline' && count !== undefined && count > commands.length) {
    return {
      path: ['workload', 'count'],
      expected: `at most the ${commands.length} rows there are`,
      found: show(count),
    };
  }
  const balances = new Set<string>();
  return (
    firstFault(commands, ['workload', 'commands'], (row) => rowFault(row, application)) ??
    firstFault(workload.opening, ['workload', 'opening'], (opening) => {
      const balance = `${opening.asset} of account ${opening.account}`;
      if (balances.has(balance))
        return { path: [], expected: 'each balance once', found: `${balance} again` };
      balances.add(balance);
      return openingFault(opening, application);
    })
  );
}
