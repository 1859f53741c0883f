/** Finds the probable mistakes in a scenario's display names. None of them keeps it from running. */
import type { Scenario } from '../core/scenario/types.ts';
import { replicaName } from '../core/text/display-names.ts';
import { joinWithAnd } from '../core/text/names.ts';

const MAX_LISTED = 3;

/** The sentences quote the user, so no display names may be put into them. */
export function listNameWarnings(scenario: Scenario): readonly string[] {
  if (scenario.names === undefined) return [];
  return [...warnOfUnusedNames(scenario), ...warnOfSharedNames(scenario)];
}

function warnOfUnusedNames({ names, protocol }: Scenario): readonly string[] {
  const unused = Object.entries(names?.replicas ?? {}).filter(([id]) => Number(id) >= protocol.replicas);
  if (unused.length === 0) return [];
  const quoted = unused.slice(0, MAX_LISTED).map(([, name]) => `“${name}”`);
  if (unused.length > quoted.length) quoted.push(`${unused.length - quoted.length} more`);
  const subject = unused.length === 1 ? `name ${quoted[0]} belongs` : `names ${joinWithAnd(quoted)} belong`;
  return [
    `The ${subject} to no replica, because the replicas are numbered from 0 to ${protocol.replicas - 1}.`,
  ];
}

function warnOfSharedNames({ names, protocol }: Scenario): readonly string[] {
  const replicas = Array.from({ length: protocol.replicas }, (_, id) => ({
    owner: `replica ${id}`,
    name: replicaName(id, names),
  }));
  const accounts = Object.entries(names?.accounts ?? {}).map(([id, name]) => ({
    owner: `account ${id}`,
    name,
  }));
  const firstOwners = new Map<string, string>();
  const warnings: string[] = [];
  for (const { owner, name } of [...replicas, ...accounts]) {
    const shown = name.normalize().trim();
    const first = firstOwners.get(shown);
    if (first === undefined) firstOwners.set(shown, owner);
    else warnings.push(`Both ${first} and ${owner} are called “${shown}”.`);
  }
  return warnings.slice(0, MAX_LISTED);
}
