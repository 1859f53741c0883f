/** Gives the run behind an answer the user's names and numbers. */
import {
  type DisplayNames,
  MAX_NAME_LENGTH,
  MAX_REPLICA_NAME_LENGTH,
  SPELLING_CONTROLS,
} from '../../../core/kernel/ids.ts';
import { limits } from '../../../core/scenario/limits.ts';
import type { Scenario } from '../../../core/scenario/types.ts';
import { applyNames, shortenName } from '../../../core/text/display-names.ts';
import { letterOfNumber } from '../../../core/text/letters.ts';
import type { Situation } from '../model/situation.ts';
import type { RunNames } from '../model/solver.ts';

/** Returns the scenario's key `names`, or no key if the user counts as the simulator does. */
export function nameRun(situation: Situation, given: RunNames = {}): { readonly names?: DisplayNames } {
  const { replicas = situation.names ?? [], ...numbers } = given;
  const hasNames = replicas.some((name, id) => name !== `R${id}`);
  const names: DisplayNames = {
    ...(hasNames && { replicas: Object.fromEntries(replicas.map(toDisplayName).entries()) }),
    ...Object.fromEntries(Object.entries(numbers).filter(([, number]) => number)),
  };
  return Object.keys(names).length > 0 ? { names } : {};
}

/** Keeps the values of a run from being mistaken for its replicas. */
export function distinguishValues(scenario: Scenario): Scenario {
  const { names, workload } = scenario;
  const given = workload.names ?? [];
  // The page would rename a value "R1". An invisible joiner prevents that, but the script's captions have
  // none.
  if (given.some((value) => applyNames(value, names) !== value)) {
    const joined = given.map((value) => value.replace(/\bR(?=\d)/, 'R\u2060').slice(0, MAX_NAME_LENGTH));
    return { ...scenario, captions: [], workload: { ...workload, names: joined } };
  }
  const taken = Object.values(names?.replicas ?? {}).filter((name) => /^[A-Z]$/.test(name));
  if (given.length > 0 || taken.length === 0) return scenario;
  // A letter that is listed after those of the clients goes to no value.
  const free = Array.from({ length: workload.clients }, (_, at) => letterOfNumber(taken.length + at, taken));
  return { ...scenario, workload: { ...workload, names: [...free, ...taken].slice(0, limits.valueNames) } };
}

const REFUSED = new RegExp(String.raw`^[\s\p{C}{}]+|(?![${SPELLING_CONTROLS}])[\p{C}{}]`, 'gu');

/** A name that a scenario would refuse must not cost the user the answer. */
function toDisplayName(written: string, id: number): string {
  const name = written.replace(REFUSED, '').trim() || `R${id}`;
  // In a sentence, a bare number would read as a count, and a bare "a" as a word.
  if (/^\d{1,3}$/.test(name)) return `#${name}`;
  return /^\p{Ll}$/u.test(name) ? `(${name})` : shortenName(name, MAX_REPLICA_NAME_LENGTH);
}
