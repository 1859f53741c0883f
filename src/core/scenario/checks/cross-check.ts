/** Checks the fields of a scenario against each other and against the known protocols. */

import { listSetThresholds } from '../../kernel/options.ts';
import { findCaptionsError } from '../captions.ts';
import { offerIds } from '../ids.ts';
import { limits } from '../limits.ts';
import { expandLinkEnds } from '../network-links.ts';
import { firstError, type InputError, type JsonPath, show, valueError } from '../problem.ts';
import { countClients } from '../rows/clients.ts';
import { findOpeningError, findRowError } from '../rows/row-schema.ts';
import type { Known, KnownProtocol, Scenario, ScenarioCommand } from '../types.ts';
import { findCommandError } from './command-check.ts';
import { findReplicasError } from './link-check.ts';
import { findOperatorsError, findSuccessionError, findWeightsError } from './members-check.ts';
import { findNetworkError } from './network-check.ts';
import { findOptionsError } from './options-check.ts';

/** The first fault, or null. */
export function findCrossFieldError(scenario: Scenario, known: Known): InputError | null {
  return (
    findProtocolError(scenario, known) ??
    findApplicationBugsError(scenario, known) ??
    findNetworkError(scenario, known) ??
    findWorkloadError(scenario, known) ??
    findCommandsError(scenario, known, scenario.commands, ['commands']) ??
    findHiddenError(scenario, known) ??
    findCaptionsError(scenario, known)
  );
}

/** The first fault of commands for `scenario`, or null. `base` is the path of the list. */
export function findCommandsError(
  scenario: Scenario,
  known: Known,
  commands: readonly ScenarioCommand[],
  base: JsonPath,
): InputError | null {
  const protocol = Object.hasOwn(known.protocols, scenario.protocol.id)
    ? known.protocols[scenario.protocol.id]
    : undefined;
  const world = {
    replicas: scenario.protocol.replicas,
    clients: countClients(scenario, [...scenario.commands, ...commands]),
    protocol: scenario.protocol,
    members: protocol?.cluster.members,
    threshold: listSetThresholds(protocol?.options, scenario.protocol.options.own)[0]?.name,
    application: known.application,
    lies: protocol?.lies ?? {},
    types: protocol?.types ?? [],
    variants: protocol?.variants ?? [],
    isClocked: protocol?.cluster.clocked === true,
    behaviours: ['honest', ...(protocol?.behaviours ?? []).filter((name) => name !== 'honest')],
  };
  return (
    findCountError(commands, base) ??
    firstError(commands, base, (command) => findCommandError(command, world)) ??
    findSuccessionError(scenario, commands, base)
  );
}

function findCountError(commands: readonly ScenarioCommand[], base: JsonPath): InputError | null {
  const expected = `at most ${limits.commands} commands, counting each link of a list as one`;
  let count = 0;
  return firstError(commands, base, (command) => {
    count += command.do === 'link' ? expandLinkEnds(command).length : 1;
    return count > limits.commands ? valueError([], expected, count) : null;
  });
}

/** The run would refuse an unknown lie, and then no replica would lie. */
function findHiddenError({ hidden, protocol }: Scenario, known: Known): InputError | null {
  const { behaviours = [] } = known.protocols[protocol.id] ?? {};
  if (hidden === undefined || behaviours.includes(hidden)) return null;
  return valueError(['hidden'], `a behaviour of ${protocol.id} (${offerIds(behaviours, hidden)})`, hidden);
}

function findProtocolError({ protocol }: Scenario, known: Known): InputError | null {
  const found = Object.hasOwn(known.protocols, protocol.id) ? known.protocols[protocol.id] : undefined;
  if (found === undefined) {
    const ids = Object.keys(known.protocols);
    return valueError(['protocol', 'id'], `a known protocol (${offerIds(ids, protocol.id)})`, protocol.id);
  }
  const { smallest = 1, limit } = found.cluster;
  if (protocol.replicas < smallest) {
    const expected = `at least ${smallest} replicas for ${protocol.id}`;
    return valueError(['protocol', 'replicas'], expected, protocol.replicas);
  }
  if (protocol.faults !== undefined && protocol.faults >= protocol.replicas) {
    const expected = `fewer faults than the ${protocol.replicas} replicas`;
    return valueError(['protocol', 'faults'], expected, protocol.faults);
  }
  const maxFaults = limit?.mostFaults(protocol.replicas) ?? protocol.replicas;
  if ((protocol.faults ?? 0) > maxFaults) {
    const expected = `f of at most ${maxFaults} among ${protocol.replicas} replicas (${limit?.why})`;
    return valueError(['protocol', 'faults'], expected, protocol.faults);
  }
  const { checkpointInterval, windowSlots } = protocol.options;
  if (windowSlots < checkpointInterval) {
    const expected = `at least checkpointInterval, ${checkpointInterval}`;
    return valueError(['protocol', 'options', 'windowSlots'], expected, windowSlots);
  }
  return (
    findOptionsError(protocol, found) ??
    findBugError(protocol, found) ??
    findWeightsError(protocol, found.cluster) ??
    findOperatorsError(protocol)
  );
}

function findBugError(protocol: Scenario['protocol'], found: KnownProtocol): InputError | null {
  return firstError(protocol.bugs, ['protocol', 'bugs'], (bug, index) => {
    if (protocol.bugs.indexOf(bug) < index)
      return { path: [], expected: 'each bug once', found: `${show(bug)} again` };
    if (found.bugs.includes(bug)) return null;
    const expected =
      found.bugs.length === 0
        ? 'no bugs for this protocol'
        : `a bug of ${protocol.id} (${offerIds(found.bugs, bug)})`;
    return valueError([], expected, bug);
  });
}

function findApplicationBugsError(
  { applicationBugs = [], protocol }: Scenario,
  { application: { bugs = [] } }: Known,
): InputError | null {
  const names = bugs.map(({ id }) => id);
  return firstError(applicationBugs, ['applicationBugs'], ({ bug, replicas }, index) => {
    if (!names.includes(bug))
      return valueError(['bug'], `a bug of the ledger (${offerIds(names, bug)})`, bug);
    if (applicationBugs.findIndex((candidate) => candidate.bug === bug) < index)
      return { path: ['bug'], expected: 'each bug once', found: `${show(bug)} again` };
    return findReplicasError(replicas, protocol, ['replicas']);
  });
}

function findWorkloadError({ workload, protocol }: Scenario, known: Known): InputError | null {
  const { application, protocols } = known;
  const { source, commands, count, requestBytes = 0 } = workload;
  if (requestBytes > 0 && protocols[protocol.id]?.spec?.values) {
    const expected = `no padding, because ${protocol.id} takes no requests`;
    return valueError(['workload', 'requestBytes'], expected, requestBytes);
  }
  if (source !== 'inline' && commands.length > 0) {
    const expected = `no rows here while the source is "${source}"`;
    return valueError(['workload', 'commands'], expected, commands);
  }
  if (source === 'inline' && count !== undefined && count > commands.length) {
    return valueError(['workload', 'count'], `at most the ${commands.length} rows there are`, count);
  }
  const balances = new Set<string>();
  return (
    firstError(commands, ['workload', 'commands'], (row) => findRowError(row, application)) ??
    firstError(workload.opening, ['workload', 'opening'], (opening) => {
      const balance = `${opening.asset} of account ${opening.account}`;
      if (balances.has(balance))
        return { path: [], expected: 'each balance once', found: `${balance} again` };
      balances.add(balance);
      return findOpeningError(opening, application);
    })
  );
}
