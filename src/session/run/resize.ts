/** Fits a scenario to a user who asks for more requests or fewer replicas than it has. */

import type { OperationRow, Scenario, ScenarioOptions, ScenarioWorkload } from '../../core/scenario/types.ts';
import { limits } from '../limits.ts';
import type { RestartWith } from './sources.ts';

/** The added payments are of 1, 2, … up to this amount, so that neighbours in the log differ. */
const MAX_AMOUNT = 9;

/**
 * The rows are followed by payments between new accounts, one payer for each client. These have their own
 * money, so no row of the scenario changes its outcome. A link would have to list a very long load, so the
 * built-in transfers take its place.
 * @param accounts the accounts that the run has so far
 */
export function longerLoad(
  workload: ScenarioWorkload,
  accounts: readonly number[],
  count: number,
): Partial<ScenarioWorkload> {
  const { source, commands, opening, clients } = workload;
  const missing = count - commands.length;
  if (source !== 'inline' || missing <= 0) return {};
  if (missing > limits.addedRows) return { source: 'builtin:transfers', commands: [] };
  const first = accounts.reduce((max, account) => Math.max(max, account), 0) + 1;
  const payers = Array.from({ length: Math.min(clients, missing) }, (_, client) => first + client);
  const asset = opening[0]?.asset ?? 'USD';
  const added = Array.from({ length: missing }, (_, index): OperationRow => {
    const [account, to] = [first + (index % payers.length), first + payers.length];
    return { kind: 'transfer', account, to, asset, amount: String(1 + (index % MAX_AMOUNT)) };
  });
  const amount = String(MAX_AMOUNT * missing);
  return {
    commands: [...commands, ...added],
    opening: [...opening, ...payers.map((account) => ({ account, asset, amount }))],
  };
}

/** The fields of commands and links that name replicas. Each holds one, a list, or a list of lists. */
const NAMING = ['replica', 'from', 'to', 'a', 'b', 'with', 'for', 'groups', 'nothing'];

/**
 * Takes the missing replicas out of the commands and links. One is left out if it is about nobody who
 * remains.
 */
export function withFewerReplicas({ commands, network }: Scenario, replicas: number) {
  const isGone = (value: unknown): boolean => typeof value === 'number' && value >= replicas;
  const isEmptied = (value: unknown): boolean =>
    isGone(value) || (Array.isArray(value) && value.length > 0 && value.every(isEmptied));
  const remaining = (value: unknown): unknown =>
    Array.isArray(value) ? value.filter((member) => !isEmptied(member)).map(remaining) : value;
  const withoutMissingReplicas = (entry: object): readonly object[] => {
    const named = Object.entries(entry).filter(([name]) => NAMING.includes(name));
    if (named.some(([name, value]) => ['replica', 'from', 'to', 'for'].includes(name) && isEmptied(value)))
      return [];
    return [{ ...entry, ...Object.fromEntries(named.map(([name, value]) => [name, remaining(value)])) }];
  };
  const resized = commands.map((command) =>
    command.do === 'choose'
      ? { ...command, versions: command.versions.flatMap(withoutMissingReplicas) }
      : command,
  );
  return {
    commands: resized.flatMap(withoutMissingReplicas),
    links: network.links.flatMap(withoutMissingReplicas),
  };
}

/**
 * The options after a restart. A list of timeouts loses the entries of replicas that are gone. With another
 * checkpoint interval, the window returns to its default, which follows the interval.
 */
export function changeOptions(
  { own: before, windowSlots, ...shared }: ScenarioOptions,
  { own, options, inputs, replicas }: RestartWith,
): object {
  const resized = (values: object): object =>
    Object.fromEntries(
      Object.entries(values).map(([name, value]) => [
        name,
        Array.isArray(value) ? value.slice(0, replicas) : value,
      ]),
    );
  const allOwn = { ...before, ...own, ...(inputs && { inputs: inputs.join() }) };
  const kept = Object.entries(allOwn).filter(([, value]) => value !== null);
  // A scenario that was written with an empty `own` would differ without it.
  const hasOwn = kept.length > 0 || (before !== undefined && own === undefined);
  const { checkpointInterval = shared.checkpointInterval } = options ?? {};
  const keepsWindow = checkpointInterval === shared.checkpointInterval;
  return {
    ...resized({ ...shared, ...(keepsWindow && { windowSlots }), ...options }),
    ...(hasOwn && { own: resized(Object.fromEntries(kept)) }),
  };
}
