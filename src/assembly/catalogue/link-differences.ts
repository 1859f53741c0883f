/**
 * Shortens links to changed scenarios of the catalogue. Every reader of a link has the catalogue, so the link
 * contains only the differences: `"scenario":{"like":"primary-crash","but":{…}}`. They refer to the scenario
 * as it was in the session's edition. Links of kinds 1 and 2 leave out only title and story.
 */

import { applyPatch, diffAsPatch } from '../../core/scenario/links/differences.ts';
import { asOfEdition } from '../migrations/editions.ts';

/** A scenario of the catalogue to which a link can refer. */
export interface LinkBase {
  readonly id: string;
  readonly title?: string | undefined;
  readonly story?: readonly string[] | undefined;
  /** The scenario with all defaults. Without it, links contain whole scenarios. */
  readonly scenario?: { readonly id: string };
}

/** Finds a scenario of the catalogue. Undefined if the id is unknown. */
export type FindBase = (id: unknown) => LinkBase | undefined;

/** Shortens a session for a link. Any other value is returned unchanged. */
export function withoutTexts(session: unknown, find: FindBase): unknown {
  return updateScenario(session, (scenario, edition) => {
    const base = findBaseScenario(find(scenario.id), edition);
    const but = base === undefined ? null : diffAsPatch(base, scenario);
    return but === null ? withoutStory(scenario, find) : { like: scenario.id, but };
  });
}

/** Restores what {@link withoutTexts} left out. Any other value is returned unchanged. */
export function withTexts(session: unknown, find: FindBase): unknown {
  return updateScenario(session, (scenario, edition) => {
    if ('like' in scenario) {
      const { like, but, ...others } = scenario;
      const base = findBaseScenario(find(like), edition);
      // An unknown id or key is refused later, with a list of the known ones.
      return base === undefined ? like : applyPatch(applyPatch(base, others), but);
    }
    if ('title' in scenario || 'story' in scenario) return scenario;
    const known = find(scenario.id);
    return known === undefined ? scenario : { ...scenario, title: known.title, story: known.story };
  });
}

/** The id for which {@link withTexts} asks the catalogue. Null if it does not ask. */
export function baseIdOf(session: unknown): string | null {
  let asked: unknown = null;
  withTexts(session, (id) => {
    asked = id;
    return undefined;
  });
  return typeof asked === 'string' ? asked : null;
}

/** The scenario to which the differences in a link refer. Undefined if the catalogue lacks it. */
function findBaseScenario(known: LinkBase | undefined, edition: unknown): unknown {
  if (known?.scenario === undefined) return undefined;
  return asOfEdition(known.scenario, Number.isInteger(edition) ? Number(edition) : 1);
}

function withoutStory(scenario: Members, find: FindBase): Members {
  const known = find(scenario.id);
  if (known === undefined || known.title !== scenario.title) return scenario;
  if (JSON.stringify(known.story) !== JSON.stringify(scenario.story)) return scenario;
  const { title: _title, story: _story, ...rest } = scenario;
  return rest;
}

interface Members {
  readonly id?: unknown;
  readonly title?: unknown;
  readonly story?: unknown;
  readonly like?: unknown;
  readonly but?: unknown;
  readonly session?: unknown;
  readonly scenario?: unknown;
  readonly edition?: unknown;
}

function updateScenario(file: unknown, change: (scenario: Members, edition: unknown) => unknown): unknown {
  if (!isMembers(file) || !isMembers(file.session)) return file;
  const { session } = file;
  if (!isMembers(session.scenario)) return file;
  return { ...file, session: { ...session, scenario: change(session.scenario, session.edition) } };
}

function isMembers(value: unknown): value is Members {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
