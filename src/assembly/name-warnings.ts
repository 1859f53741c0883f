/** Finds the probable mistakes in a scenario's display names. None of them keeps it from running. */
import { listTexts } from '../core/scenario/texts.ts';
import type { Scenario } from '../core/scenario/types.ts';
import { applyNames, replicaName } from '../core/text/display-names.ts';
import { joinWithAnd } from '../core/text/names.ts';
import { loaded } from './loaded.ts';
import { findScenario } from './on-demand/catalogue.ts';
import { known } from './on-demand/known.ts';

const MAX_LISTED = 3;

/** The sentences quote the user, so no display names may be put into them. */
export function listNameWarnings(scenario: Scenario): readonly string[] {
  if (scenario.names === undefined) return [];
  return [...warnOfUnusedNames(scenario), ...warnOfSharedNames(scenario), ...warnOfRenamedText(scenario)];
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

/** If replica 0 is called "R1", an author who writes "R1" may mean it, but the page reads replica 1. */
function warnOfRenamedText(scenario: Scenario): readonly string[] {
  const { names } = scenario;
  const given = [...Object.values(names?.replicas ?? {}), ...Object.values(names?.accounts ?? {})];
  const mentions: readonly string[] =
    listOwnTexts(scenario)
      .join('\n')
      .match(/\b(?:R|[Aa]ccount )\d+\b/g) ?? [];
  const renamed = mentions.filter((mention) => applyNames(mention, names) !== mention);
  const ambiguous = renamed.find((mention) => given.includes(mention));
  // An author who writes "R0" although nobody is called so already counts as the simulator does.
  if (ambiguous === undefined || (renamed.includes('R0') && !given.includes('R0'))) return [];
  return [
    `This scenario’s text says “${ambiguous}”, which the page shows as “${applyNames(ambiguous, names)}”. ` +
      'Titles and captions must use the simulator’s numbers, which begin with R0, because the page puts in ' +
      'your names and numbers.',
  ];
}

function listOwnTexts(scenario: Scenario): readonly string[] {
  if (loaded.generated.some(({ id }) => id === scenario.id)) return [];
  const ours = listTexts(findScenario(scenario.id, known) ?? {});
  return listTexts(scenario).filter((text) => !ours.includes(text));
}
