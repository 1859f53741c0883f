/** Gives the run behind an answer the user's names and numbers. */
import { type DisplayNames, MAX_REPLICA_NAME_LENGTH } from '../../core/kernel/ids.ts';
import type { Situation } from '../../core/situation/situation.ts';
import type { RunNames } from '../../core/situation/solver.ts';
import { shortenName } from '../../core/text/display-names.ts';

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

/** A name that a scenario would refuse must not cost the user the answer. */
function toDisplayName(written: string, id: number): string {
  const name = written.replace(/[\p{C}{}]/gu, '').trim() || `R${id}`;
  // In a sentence, a bare number would read as a count, and a bare "a" as a word.
  if (/^\d{1,3}$/.test(name)) return `#${name}`;
  return /^\p{Ll}$/u.test(name) ? `(${name})` : shortenName(name, MAX_REPLICA_NAME_LENGTH);
}
