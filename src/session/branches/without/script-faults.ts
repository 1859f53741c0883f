/**
 * Finds the faults in the commands of a run. A fault owns the commands that cause it and those that make no
 * sense without it: its recovery or healing, the messages that it catches, and all that a liar is told to do.
 * Payments belong to no fault, so the payments of a lie also reach an honest leader.
 */
import { hasPattern, patternId } from '../../../core/kernel/commands/standing-rules.ts';
import { affects, hasTrait } from '../../../core/kernel/commands/traits.ts';
import type { Endpoint } from '../../../core/kernel/ids.ts';
import { parseEnvelopeId } from '../../../core/kernel/trace.ts';
import { type SingleCommand, singleCommands } from '../../../core/scenario/operators.ts';
import { findRepair } from '../../faults/repairs.ts';
import type { PageSession } from '../../run/page-session.ts';

export interface ScriptFault {
  /** The commands that cause it, in their order. */
  readonly causes: [SingleCommand, ...SingleCommand[]];
  readonly dependents: SingleCommand[];
  /** The dependents that make this liar collude with a later one. */
  readonly joinings: SingleCommand[];
  /** The commands that end it. One that also ends other faults is not among the dependents. */
  readonly cures: SingleCommand[];
}

/** The commands of the scenario and of the user, in the order in which they take effect. */
export function readScript({ scenario, interventions }: PageSession): readonly SingleCommand[] {
  // A session holds its interventions as single commands already, so they keep their identity.
  const own = interventions as readonly SingleCommand[];
  const commands = [...singleCommands(scenario.commands, scenario.protocol), ...own];
  return commands.toSorted((a, b) => a.atMs - b.atMs || (a.after ?? 0) - (b.after ?? 0));
}

export function findFaults(script: readonly SingleCommand[]): readonly ScriptFault[] {
  const finder = new FaultFinder();
  for (const command of script) finder.read(command);
  return finder.faults;
}

/** What a fault keeps in a bad state until a command ends that: "down 2", "cut 0 3". */
interface Condition {
  readonly key: string;
  readonly fault: ScriptFault;
}

class FaultFinder {
  readonly faults: ScriptFault[] = [];
  private conditions: readonly Condition[] = [];
  /** The fault that the current action has begun. */
  private current: ScriptFault | null = null;
  /** The rule that the current action has lifted. */
  private lifted: ScriptFault | null = null;

  read(command: SingleCommand): void {
    if (!command.joins) this.lifted = null;
    if (this.current !== null && !continuesAction(this.current.causes[0], command)) this.current = null;
    const ends = endedBy(command);
    const liar = liarOf(command);
    if (ends !== null) this.end(command, ends);
    else if (command.do === 'deliver' && this.lifted !== null) this.lifted.dependents.push(command);
    else if (liar !== null) this.readLie(command, liar);
    else if (command.do === 'corrupt') this.readCorruption(command);
    else if (affects(command, 'client')) return;
    else if (affects(command, 'message') && this.current && catchesMessages(this.current.causes[0]))
      this.current.dependents.push(command);
    else if (this.current?.causes[0].do === command.do) this.extend(this.current, command);
    else this.begin(command);
  }

  private begin(command: SingleCommand): void {
    // A partition takes the place of the one before it.
    const last =
      command.do === 'partition' && this.faults.findLast(({ causes }) => causes[0].do === command.do);
    if (last && last.cures.length === 0) last.cures.push(command);
    this.current = { causes: [command], dependents: [], joinings: [], cures: [] };
    this.faults.push(this.current);
    this.noteCondition(this.current, command);
  }

  private extend(fault: ScriptFault, command: SingleCommand): void {
    fault.causes.push(command);
    this.noteCondition(fault, command);
  }

  private noteCondition(fault: ScriptFault, command: SingleCommand): void {
    const key = conditionOf(command);
    if (key !== null) this.conditions = [...this.conditions, { key, fault }];
  }

  private faultWith(key: string | null): ScriptFault | undefined {
    return this.conditions.find((condition) => condition.key === key)?.fault;
  }

  /** A command that ends several faults is still needed when one of them is left out. */
  private end(command: SingleCommand, ends: (key: string) => boolean): void {
    const ended = new Set(this.conditions.filter(({ key }) => ends(key)).map(({ fault }) => fault));
    for (const fault of ended) {
      fault.cures.push(command);
      if (ended.size > 1) continue;
      fault.dependents.push(command);
      if (command.do === 'lift') this.lifted = fault;
    }
    this.conditions = this.conditions.filter(({ key }) => !ends(key));
    if (command.do === 'mend' && ended.size === 0) this.lastCutOf(ends)?.dependents.push(command);
  }

  /** The end of a cut still names a link that was mended earlier. */
  private lastCutOf(isLink: (key: string) => boolean): ScriptFault | undefined {
    return this.faults.findLast(({ causes }) => causes.some((cause) => isLink(conditionOf(cause) ?? '')));
  }

  /** Each liar is a fault of its own. The action that adds a liar also tells the others to join it. */
  private readLie(command: SingleCommand, liar: Endpoint): void {
    const lie = this.faultWith(`lying ${liar}`);
    if (lie === undefined) {
      if (command.do === 'behave') this.begin(command);
      return;
    }
    lie.dependents.push(command);
    if (!command.joins || this.current === null || this.current === lie) return;
    this.current.dependents.push(command);
    lie.joinings.push(command);
  }

  /** One repair takes back all damage to a replica, so that damage counts as one fault. */
  private readCorruption(command: SingleCommand & { readonly do: 'corrupt' }): void {
    const key = conditionOf(command);
    const fault = this.faultWith(key);
    if (fault === undefined) {
      this.begin(command);
      return;
    }
    fault.dependents.push(command);
    const isRepaired = findRepair([...fault.causes, ...fault.dependents]).length > 0;
    if (isRepaired) this.conditions = this.conditions.filter((other) => other.key !== key);
  }
}

/** A crash can lose the last messages that its replica has sent. */
function catchesMessages(cause: SingleCommand): boolean {
  return affects(cause, 'links') || hasTrait(cause, 'stopsReplica');
}

/** The page marks the parts of an action. A scenario lists the links or messages of one fault in a row. */
function continuesAction(first: SingleCommand, command: SingleCommand): boolean {
  if (first.atMs !== command.atMs || first.after !== command.after) return false;
  return command.joins === true || (first.do === command.do && (first.do === 'cut' || 'message' in first));
}

/** Whose lie the command is part of. The user delivers the messages that a puppet holds back. */
function liarOf(command: SingleCommand): Endpoint | null {
  if (command.do === 'alter' || command.do === 'deliver') return parseEnvelopeId(command.message).from;
  return hasTrait(command, 'isLie') ? command.replica : null;
}

function conditionOf(command: SingleCommand): string | null {
  switch (command.do) {
    case 'crash':
    case 'lose-disk':
      return `down ${command.replica}`;
    case 'pause':
      return `paused ${command.replica}`;
    case 'behave':
      return `lying ${command.replica}`;
    case 'corrupt':
      return `corrupted ${command.replica} ${command.disk ? 'on disk' : 'in memory'}`;
    case 'partition':
      return 'cut by a partition';
    case 'cut':
      return `cut ${command.from} ${command.to}`;
    case 'drop-all':
    case 'delay-all':
      return `rule ${patternId(command)}`;
    default:
      return null;
  }
}

/** Which conditions the command ends. Null if it is no cure. */
function endedBy(command: SingleCommand): ((key: string) => boolean) | null {
  switch (command.do) {
    case 'recover':
      return (key) => key === `down ${command.replica}`;
    case 'resume':
      return (key) => key === `paused ${command.replica}`;
    case 'behave':
      return command.as === 'honest' ? (key) => key === `lying ${command.replica}` : null;
    case 'heal':
      return (key) => key.startsWith('cut ');
    case 'mend':
      return (key) => key === `cut ${command.from} ${command.to}`;
    case 'lift':
      return (key) => (hasPattern(command) ? key === `rule ${patternId(command)}` : key.startsWith('rule '));
    default:
      return null;
  }
}
