/** The shrink candidates of a failing run: what the shrinker may leave out or simplify. */

import { unreachable } from '../../../core/kernel/assert.ts';
import { patternId } from '../../../core/kernel/commands/standing-rules.ts';
import { affects } from '../../../core/kernel/commands/traits.ts';
import type { ScenarioCommand, ScenarioOptions } from '../../../core/scenario/types.ts';
import type { FailingCase } from './case.ts';
import { commandWeight, simplerCommands } from './commands.ts';
import { type Simplifier, scenarioSimplifiers, scenarioWeight } from './scenario.ts';

const alone: Role = { subject: null, opens: 'always' };

/** Weight of one command. It is greater than any saving inside a command. */
const COMMAND = 1000;

/**
 * @param usual the default options, with the authenticator of the case
 * @param keepsTimes no command gets a rounder time
 */
export function caseCandidates(usual: ScenarioOptions, { keepsTimes = false } = {}) {
  const world = scenarioSimplifiers(usual);
  return {
    items: ({ commands }: FailingCase): readonly ScenarioCommand[] => commands,
    withItems: ({ scenario }: FailingCase, commands: readonly ScenarioCommand[]): FailingCase => ({
      scenario,
      commands,
    }),
    groups: groupCommands,
    places: ({ commands }: FailingCase): readonly Simplifier[] => [
      ...world,
      ...commands.map(
        (_, at): Simplifier =>
          (of) =>
            simplerAt(of, at).filter(({ commands: next }) => !keepsTimes || isAtSameTime(of, next, at)),
      ),
    ],
    weight: (of: FailingCase): number =>
      of.commands.reduce((sum, command) => sum + COMMAND + commandWeight(command), scenarioWeight(of, usual)),
  };
}

function isAtSameTime({ commands }: FailingCase, others: FailingCase['commands'], at: number): boolean {
  return commands[at]?.atMs === others[at]?.atMs;
}

function simplerAt({ scenario, commands }: FailingCase, at: number): readonly FailingCase[] {
  const command = commands[at];
  if (command === undefined) return [];
  return simplerCommands(command).map((simpler) => ({ scenario, commands: commands.with(at, simpler) }));
}

/**
 * Groups commands that belong together, such as a crash and its recovery, or one change of many links. The
 * minimiser first tries to leave out whole groups. Each command is in exactly one group. Groups are in the
 * order of their first commands.
 */
export function groupCommands(commands: readonly ScenarioCommand[]): readonly (readonly ScenarioCommand[])[] {
  const groups: ScenarioCommand[][] = [];
  const open = new Map<string, ScenarioCommand[]>();
  for (const command of commands) {
    const { subject, opens } = roleOf(command);
    const group = subject === null || opens === 'always' ? undefined : open.get(subject);
    if (group === undefined) {
      const begun = [command];
      groups.push(begun);
      if (subject !== null && opens !== 'never') open.set(subject, begun);
      continue;
    }
    group.push(command);
    if (opens === 'never') open.delete(subject ?? '');
  }
  return groups;
}

interface Role {
  /** Commands with the same subject may belong together. Null: the command is a group of its own. */
  readonly subject: string | null;
  /** Whether the command starts a group: always, never (it ends one), or only if none is open. */
  readonly opens: 'always' | 'never' | 'if-none';
}

function roleOf(command: ScenarioCommand): Role {
  if (affects(command, 'message') || affects(command, 'client')) return alone;
  switch (command.do) {
    case 'crash':
    case 'lose-disk':
      return { subject: `up ${command.replica}`, opens: 'if-none' };
    case 'recover':
      return { subject: `up ${command.replica}`, opens: 'never' };
    case 'pause':
      return { subject: `runs ${command.replica}`, opens: 'if-none' };
    case 'resume':
      return { subject: `runs ${command.replica}`, opens: 'never' };
    case 'partition':
      return { subject: 'partition', opens: 'if-none' };
    case 'heal':
      return { subject: 'partition', opens: 'never' };
    case 'cut':
      return { subject: `cut ${command.from}>${command.to}`, opens: 'if-none' };
    case 'mend':
      return { subject: `cut ${command.from}>${command.to}`, opens: 'never' };
    case 'drop-all':
    case 'delay-all':
    case 'lift':
      return { subject: `rule ${patternId(command)}`, opens: command.do === 'lift' ? 'never' : 'if-none' };
    case 'behave':
      return { subject: `lies ${command.replica}`, opens: command.as === 'honest' ? 'never' : 'if-none' };
    case 'link': {
      const { from: _from, to: _to, ...change } = command;
      return { subject: `link ${JSON.stringify(change)}`, opens: 'if-none' };
    }
    case 'corrupt':
    case 'expire':
    case 'say':
    case 'control':
    case 'choose':
    case 'operator':
      return alone;
    default:
      return unreachable(command);
  }
}
