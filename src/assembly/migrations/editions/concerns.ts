/** What an edition records, and the questions by which it tells whether a correction concerns a run. */
import { hasTrait } from '../../../core/kernel/commands/traits.ts';
import type { Scenario, ScenarioCommand } from '../../../core/scenario/types.ts';

export interface Edition {
  /**
   * The old text of each scenario that this edition changed, by id. It is a merge patch (RFC 7396) that turns
   * the scenario of this edition into that of the previous one.
   */
  readonly before: Readonly<Record<string, unknown>>;
  /** Whether the run needs something that this edition added. Then no older session can have made it. */
  readonly added: (run: Scenario) => boolean;
  /**
   * The scenarios of the catalogue whose trace or verdicts changed. Absent: any that a correction concerns.
   */
  readonly changed?: readonly string[];
  /** Corrections that can change a run. */
  readonly corrected: readonly Correction[];
}

interface Correction {
  /** Ends the sentence "Corrected since then: …". */
  readonly what: string;
  /** Whether the correction can change this run. The run has the commands of the scenario and the session. */
  readonly concerns: (run: Scenario) => boolean;
}

export const CLASSICS: readonly string[] = ['generals', 'dolev-strong', 'bracha', 'ben-or'];

/** Whether there can be more than one request. */
export function hasQueue({ workload: { source, commands } }: Scenario): boolean {
  return source !== 'inline' || commands.length > 1;
}

export function canLoseLeader(run: Scenario): boolean {
  return (
    run.commands.some(({ do: verb }) => verb !== 'submit') || run.hidden !== undefined || hasBadLinks(run)
  );
}

export function hasBadLinks({ network: { lossRate, links, topology }, commands }: Scenario): boolean {
  const isChanged = commands.some(isCommand('partition', 'cut', 'link', 'drop'));
  return isChanged || lossRate > 0 || links.length > 0 || topology !== undefined;
}

/** Whether messages can overtake each other. */
export function hasJitter({ network: { delayMs, regions } }: Scenario): boolean {
  return delayMs.min < delayMs.max || regions !== undefined;
}

export function isCommand(...verbs: readonly ScenarioCommand['do'][]): (command: ScenarioCommand) => boolean {
  return (command) => verbs.includes(command.do);
}

export function isLie(...lies: readonly string[]): (command: ScenarioCommand) => boolean {
  return (command) => {
    const act = command.do === 'operator' ? command.each : command;
    return act.do === 'behave' && lies.includes(act.as);
  };
}

export function namesSides(command: ScenarioCommand): boolean {
  const act = command.do === 'operator' ? command.each : command;
  return Object.entries(act).some(
    ([key, side]) => ['a', 'b'].includes(key) && Array.isArray(side) && side.length > 0,
  );
}

/** Whether something fails, or a message can take a whole round. */
export function canBreakAssumption(run: Scenario): boolean {
  const round = Number(run.protocol.options.own?.roundMs ?? Number.POSITIVE_INFINITY);
  return canLoseLeader(run) || run.network.delayMs.max >= round;
}

/** Whether options can change hands. The rows of a file are not known here. */
export function mayTrade(run: Scenario): boolean {
  return /^(builtin:(trading-day|one-trade)|file:)/.test(run.workload.source) || hasRow(run, 'trade');
}

export function hasRollup(run: Scenario): boolean {
  return run.workload.source.startsWith('builtin:rollup') || hasRow(run, 'rollup');
}

function hasRow({ workload, commands }: Scenario, kind: string): boolean {
  const submitted = commands.flatMap((command) => (command.do === 'submit' ? command.row : []));
  return [...workload.commands, ...submitted].some((row) => row.kind === kind);
}

/** Only a liar can fill a slot of Gasper. In the other two, a laggard can fill its room for blocks too. */
export function canFillBounds(run: Scenario): boolean {
  if (run.protocol.id === 'gasper') return run.commands.some(isCommand('say', 'alter', 'behave'));
  return ['streamlet', 'mysticeti'].includes(run.protocol.id) && canLoseLeader(run);
}

/** Four of Google's codes were taken for Amazon's, and names of JavaScript's objects were dropped. */
export function hasMisreadRegion({ network: { regions = [] } }: Scenario): boolean {
  return regions.some(
    ({ name, city = '' }) => name in Object || /^(us[-_ ](east1|west[12])|me[-_ ]central1)$/i.test(city),
  );
}

/** By protocol: the types that its wrappers passed on when rules began to catch them there. */
const RELAYED: Readonly<Record<string, readonly string[]>> = {
  pbft: ['COMMIT', 'CHECKPOINT', 'REQUEST'],
  tendermint: ['PROPOSAL', 'PREVOTE', 'PRECOMMIT'],
  streamlet: ['PROPOSE', 'VOTE'],
  hotstuff: ['PROPOSE', 'VOTE'],
  jolteon: ['PROPOSE', 'VOTE'],
  simplex: ['FINALIZE'],
  mysticeti: ['BLOCK'],
  gasper: ['BLOCK'],
};

export function keepsBackRelayed({ protocol, commands }: Scenario): boolean {
  return (RELAYED[protocol.id] ?? []).some((type) =>
    commands.some((command) => {
      const act = command.do === 'operator' ? command.each : command;
      if (act.do === 'behave')
        return isLie('withhold', 'delay', 'puppet')(command) && [act.types].flat().includes(type);
      if (act.do !== 'drop-all' && act.do !== 'delay-all') return false;
      return act.type === undefined ? act.view !== undefined : act.type === type;
    }),
  );
}

export function hasRuleForPreVotes({ protocol, commands }: Scenario): boolean {
  const hasRule = commands.some((command) => 'type' in command && String(command.type).endsWith('VOTE'));
  return hasRule && protocol.options.own?.preVote === true;
}

export function hasBandwidth({ network }: Scenario): boolean {
  return [network, ...network.links].some(({ bandwidthMbps }) => bandwidthMbps !== undefined);
}

export function hasQueuesAndGst(run: Scenario): boolean {
  return hasBandwidth(run) && run.network.gst !== undefined;
}

/**
 * Whether a lie may name a value, or be refused for a new reason. That of an `alter` is in the trace hash.
 */
export function hasLieInWords({ protocol, commands }: Scenario): boolean {
  return commands.some((command) => {
    const text = JSON.stringify(command);
    if (command.do === 'alter' && /:"(other|[+-]\d+)"/.test(text)) return true;
    return CLASSICS.includes(protocol.id) && /"(order|value)":"[^+-]/.test(text);
  });
}

/** A single partition brings nobody back. */
export function canMissView({ protocol, commands }: Scenario): boolean {
  const repairs = commands.filter((command) => hasTrait(command, 'mayRepair'));
  if (repairs.length === 1 && repairs[0]?.do === 'partition') return false;
  return !CLASSICS.includes(protocol.id) && repairs.some(({ atMs }) => atMs > 0);
}
