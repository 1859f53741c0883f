/**
 * The same scenario with the same acts under another protocol. Faults of machines and links mean the same
 * everywhere. A lie may not exist there; then the liar says nothing, which is a lie of every protocol. The
 * session remembers what was not played, so that the page can name it.
 */

import { manifestOf } from '../../assembly/manifest-of.ts';
import { known } from '../../assembly/on-demand/known.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { commandsFault } from '../../core/scenario/checks/cross-check.ts';
import { changeFault, weightsFault } from '../../core/scenario/checks/members-check.ts';
import { singleCommands } from '../../core/scenario/operators.ts';
import type { Scenario, ScenarioCommand } from '../../core/scenario/types.ts';
import { validateScenario } from '../../core/scenario/validate.ts';
import { withoutCommentary } from '../../core/scenario/without-commentary.ts';
import type { ReplacedLie, Unplayed } from '../frames/unplayed.ts';
import type { Problem } from '../open/call.ts';
import { inCurrentEdition, type PageSession, withInterventions } from '../run/page-session.ts';
import { removedRules } from '../run/removed-rules.ts';

/**
 * Options, removed rules and expectations belong to the old protocol and are left out. A protocol that needs
 * more replicas gets them: three tolerate a crash, but only four tolerate a liar.
 */
export function underProtocol(open: PageSession, id: string): PageSession | Problem {
  const { scenario, rows, seed, interventions, notes, edition } = inCurrentEdition(open);
  const { replicas, options, operators } = scenario.protocol;
  const { own: { inputs } = {}, ...common } = options;
  const [ours, theirs] = [scenario.protocol.id, id].map((one) => known.protocols[one]?.spec?.solves ?? 'log');
  if (Object.hasOwn(known.protocols, id) && ours !== theirs)
    return { problem: `expected another protocol for a ${ours}, found ${id}, which is one for a ${theirs}` };
  const { expect: _expect, commands: written, ...rest } = withoutCommentary(scenario);
  const commands = singleCommands(written, scenario.protocol);
  const least = Object.hasOwn(known.protocols, id) ? (known.protocols[id]?.cluster.least ?? 0) : 0;
  const sized = { ...scenario.protocol, id, replicas: Math.max(replicas, least) };
  const weights = weightsFault(sized, known.protocols[id]?.cluster?.members) === null && sized.weights;
  const protocol = {
    id,
    replicas: sized.replicas,
    options: { ...common, ...(inputs !== undefined && { own: { inputs } }) },
    ...(weights && { weights }),
    ...(operators && { operators }),
  };
  const empty = validateScenario({ ...rest, protocol, commands: [] }, known);
  if (!empty.ok) return { problem: empty.problem };
  const played = (script: readonly ScenarioCommand[]) =>
    script.flatMap((command) => playedIn(empty.value, command) ?? []);
  const session: PageSession = {
    scenario: { ...empty.value, commands: played(commands) },
    fromCatalogue: false,
    rows,
    seed,
    interventions: [],
    notes,
    edition,
    unplayed: unplayedIn(empty.value, scenario, [...commands, ...interventions]),
  };
  return withInterventions(session, played(interventions));
}

/** The command as the protocol of `scenario` plays it. Null if it has no counterpart there. */
function playedIn(scenario: Scenario, command: ScenarioCommand): ScenarioCommand | null {
  if (isOwn(command)) return null;
  if (command.do === 'members')
    return changeFault(command.set, scenario.protocol, manifestOf(scenario.protocol.id).cluster.members)
      ? null
      : command;
  if (command.do !== 'behave' || commandsFault(scenario, known, [command], []) === null) return command;
  const { atMs, after, joins, replica } = command;
  const when = { atMs, ...(after !== undefined && { after }), ...(joins && { joins }) };
  return { ...when, do: 'behave', replica, as: 'silent' };
}

function unplayedIn(there: Scenario, here: Scenario, script: readonly ScenarioCommand[]): Unplayed {
  const [ours, theirs] = [manifestOf(here.protocol.id), manifestOf(there.protocol.id)];
  const lies = new Map<string, ReplacedLie>();
  for (const command of script) {
    if (command.do !== 'behave') continue;
    const { do: _do, atMs: _at, after: _after, joins: _joins, replica, ...lie } = command;
    const played = playedIn(there, command);
    const isSilent = played?.do === 'behave' && played.as !== lie.as;
    const title = titleOf(ours, lie.as);
    const instead = isSilent ? null : titleOf(theirs, lie.as);
    if (instead === title) continue;
    const key = lie.as === 'tell' ? JSON.stringify(lie) : lie.as;
    const liars = [...new Set([...(lies.get(key)?.liars ?? []), replica])];
    lies.set(key, { liars, lie, title, instead });
  }
  const losesWeights = here.protocol.weights !== undefined && there.protocol.weights === undefined;
  const changes = script.filter((one) => one.do === 'members' && playedIn(there, one) === null).length;
  return {
    ...(losesWeights && { losesWeights }),
    ...(changes > 0 && { changes }),
    lies: [...lies.values()],
    messages: script.filter(isOwn).length,
    rules: removedRules(here.protocol.bugs, ours).map(({ title }) => title),
  };
}

function titleOf({ behaviours }: Manifest, name: string): string {
  return behaviours[name]?.title ?? name;
}

/** Each protocol has its own messages and timers. */
function isOwn(command: ScenarioCommand): boolean {
  return 'message' in command || command.do === 'expire';
}
