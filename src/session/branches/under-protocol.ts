/**
 * The same scenario under another protocol. Faults of machines and links mean the same everywhere. A named
 * lie may not exist there; then the liar says nothing, which is a lie of every protocol. What is not played
 * is listed, so that the page can name it.
 */

import { getManifest } from '../../assembly/loaded.ts';
import { known } from '../../assembly/on-demand/known.ts';
import { affects } from '../../core/kernel/commands/traits.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { findCommandsError } from '../../core/scenario/checks/cross-check.ts';
import { findChangeError, findWeightsError } from '../../core/scenario/checks/members-check.ts';
import { offerIds } from '../../core/scenario/ids.ts';
import { singleCommands } from '../../core/scenario/operators.ts';
import { show } from '../../core/scenario/problem.ts';
import { countClients } from '../../core/scenario/rows/clients.ts';
import type { Scenario, ScenarioCommand } from '../../core/scenario/types.ts';
import { validateScenario } from '../../core/scenario/validate.ts';
import { withoutCommentary } from '../../core/scenario/without-commentary.ts';
import type { ReplacedLie, Unplayed } from '../frames/unplayed.ts';
import type { Problem } from '../open/call.ts';
import { inCurrentEdition, type PageSession } from '../run/page-session.ts';
import { removedRules } from '../run/removed-rules.ts';
import { settingsUnder } from './settings-under.ts';
import { countReplicasNeeded, readUserActions, type UserAction } from './user-actions.ts';

export interface UnderProtocol {
  /** It has none of the user's actions yet. */
  readonly session: PageSession;
  readonly actions: readonly UserAction[];
  readonly unplayed: Unplayed;
}

/** Removed rules and expectations belong to the old protocol and are left out. */
export function underProtocol(open: PageSession, id: string): UnderProtocol | Problem {
  const { scenario, rows, seed, interventions, notes, edition } = inCurrentEdition(open);
  const { operators } = scenario.protocol;
  if (!Object.hasOwn(known.protocols, id)) {
    const offered = offerIds(Object.keys(known.protocols), id);
    return { problem: `expected a protocol (${offered}), found ${show(id)}` };
  }
  const [ours, theirs] = [scenario.protocol.id, id].map(
    (either) => getManifest(either).spec?.solves ?? 'log',
  );
  if (ours !== theirs)
    return { problem: `expected another protocol for a ${ours}, found ${id}, which is one for a ${theirs}` };
  const { expect: _expect, commands: written, ...rest } = withoutCommentary(scenario);
  const commands = singleCommands(written, scenario.protocol);
  const actions = readUserActions(
    interventions,
    getManifest(scenario.protocol.id),
    scenario.protocol.replicas,
  );
  const script = [...commands, ...actions.flatMap(listWrittenCommands)];
  const settings = settingsUnder(scenario, id, script, countReplicasNeeded(actions));
  const { replicas, options, delayMs, carried, kept, ignored } = settings;
  const sized = { ...scenario.protocol, id, replicas };
  const weights = findWeightsError(sized, getManifest(id).cluster) === null && sized.weights;
  const protocol = {
    id,
    replicas,
    options,
    ...(weights && { weights }),
    ...(operators && { operators }),
  };
  const network = { ...rest.network, delayMs };
  const empty = validateScenario({ ...rest, protocol, network, commands: [] }, known);
  if (!empty.ok) return { problem: empty.problem };
  const there = withClients(empty.value, [...commands, ...interventions]);
  const session: PageSession = {
    scenario: { ...empty.value, commands: commands.flatMap((command) => adaptCommand(there, command) ?? []) },
    fromCatalogue: false,
    rows,
    seed,
    interventions: [],
    notes,
    edition,
  };
  return { session, actions, unplayed: { ...findUnplayed(there, scenario, script), carried, kept, ignored } };
}

/**
 * The commands that the other protocol gets as they are written. Those of a tool are made anew there, and so
 * are the ones for the messages that a cut or a rule catches.
 */
export function listWrittenCommands({ kind, commands }: UserAction): readonly ScenarioCommand[] {
  if (kind !== 'other') return [];
  const catchesMessages = affects(commands[0], 'links');
  return commands.filter((command) => !(catchesMessages && affects(command, 'message')));
}

/** The commands that this session's protocol can play, as it plays them. */
export function adaptCommands(
  { scenario, interventions }: PageSession,
  commands: readonly ScenarioCommand[],
): readonly ScenarioCommand[] {
  const there = withClients(scenario, [...scenario.commands, ...interventions, ...commands]);
  return commands.flatMap((command) => adaptCommand(there, command) ?? []);
}

/** A lie may name a client that only another command adds. */
function withClients(scenario: Scenario, script: readonly ScenarioCommand[]): Scenario {
  return { ...scenario, workload: { ...scenario.workload, clients: countClients(scenario, script) } };
}

/** The command as the protocol of `scenario` plays it. Null if it has no counterpart there. */
function adaptCommand(scenario: Scenario, command: ScenarioCommand): ScenarioCommand | null {
  if (isOwn(scenario, command) || isHandMade(command)) return null;
  if (command.do === 'members')
    return findChangeError(command.set, scenario.protocol, getManifest(scenario.protocol.id).cluster.members)
      ? null
      : command;
  if (isPlayable(scenario, command)) return command;
  if (command.do !== 'behave') return null;
  // Only some protocols' equivocations are told whose payments to use. The others find their own.
  const { client: _client, firstClient: _firstClient, rival: _rival, ...plain } = command;
  if (command.as === 'equivocate' && isPlayable(scenario, plain)) return plain;
  const { atMs, after, joins, replica } = command;
  const when = { atMs, ...(after !== undefined && { after }), ...(joins && { joins }) };
  return { ...when, do: 'behave', replica, as: 'silent' };
}

function isPlayable(scenario: Scenario, command: ScenarioCommand): boolean {
  return findCommandsError(scenario, known, [command], []) === null;
}

function findUnplayed(there: Scenario, here: Scenario, script: readonly ScenarioCommand[]) {
  const [ours, theirs] = [getManifest(here.protocol.id), getManifest(there.protocol.id)];
  const lies = new Map<string, ReplacedLie>();
  for (const command of script) {
    if (command.do !== 'behave') continue;
    const { do: _do, atMs: _at, after: _after, joins: _joins, replica, ...lie } = command;
    const played = adaptCommand(there, command);
    const isSilent = played?.do === 'behave' && played.as !== lie.as;
    const title = behaviourTitle(ours, lie.as);
    const instead = isSilent ? null : behaviourTitle(theirs, lie.as);
    if (instead === title) continue;
    const key = lie.as === 'tell' ? JSON.stringify(lie) : lie.as;
    const liars = [...new Set([...(lies.get(key)?.liars ?? []), replica])];
    lies.set(key, { liars, lie, title, instead });
  }
  const losesWeights = here.protocol.weights !== undefined && there.protocol.weights === undefined;
  const dropped = script.filter((command) => adaptCommand(there, command) === null);
  const changes = dropped.filter((command) => command.do === 'members').length;
  const messages = dropped.filter((command) => isOwn(there, command)).length;
  const forgers = dropped.filter(isHandMade).map(({ replica }) => replica);
  return {
    ...(losesWeights && { losesWeights }),
    ...(changes > 0 && { changes }),
    lies: [...lies.values()],
    messages,
    forgers: [...new Set(forgers)],
    others: dropped.length - changes - messages - forgers.length,
    rules: removedRules(here.protocol.bugs, ours).map(({ title }) => title),
  };
}

function behaviourTitle({ behaviours }: Manifest, name: string): string {
  return behaviours[name]?.title ?? name;
}

/** Each protocol has its own messages and timers. */
function isOwn(there: Scenario, command: ScenarioCommand): boolean {
  if (affects(command, 'links') && 'type' in command) return !isPlayable(there, command);
  return 'message' in command || command.do === 'expire';
}

/** A liar's message that somebody has written or chosen has the form of one protocol. */
function isHandMade(command: ScenarioCommand) {
  return command.do === 'say' || command.do === 'choose';
}
