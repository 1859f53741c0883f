/** The lines `scenario:` and `with:` that open the run of a session. */
import { findScenario } from '../../../../assembly/catalogue/catalogue.ts';
import { known } from '../../../../assembly/known.ts';
import { isRecord } from '../../../../core/kernel/form.ts';
import type { Scenario } from '../../../../core/scenario/types.ts';
import type { PageSession } from '../../../../session/run/page-session.ts';
import { readScript } from '../../../course/script/model/lines.ts';
import { toProblem } from '../../../course/script/model/mistake.ts';
import { loadScenarioSession, UNTOLD } from '../../../course/script/service/scenario.ts';

/** A changed scenario of the catalogue is named with its changes, if that gives the same one. */
export async function openingLines({ scenario, seed }: PageSession): Promise<readonly string[]> {
  const wanted = bare({ ...scenario, seed });
  const base = findScenario(scenario.id, known);
  if (base !== null) {
    const lines = [`scenario: ${scenario.id}`, ...changeLines(bare(base), wanted)];
    const [first, ...withs] = readScript(['# Draft', ...lines].join('\n')).head.lines;
    const made = first && (await loadScenarioSession(first, withs, {}).catch(toProblem));
    if (made && 'scenario' in made && createMergePatch(bare(made.scenario), wanted) === undefined)
      return lines;
  }
  return [`scenario: ${formatJson(wanted)}`];
}

export function formatJson(value: unknown): string {
  return JSON.stringify(value, null, 1).replace(/,\n */g, ', ').replace(/\n */g, '');
}

/** The JSON merge patch (RFC 7386) from one value to another; undefined if they are equal. */
export function createMergePatch(from: unknown, to: unknown): unknown {
  if (Array.isArray(from) && Array.isArray(to))
    return from.length === to.length && to.every((item, at) => createMergePatch(from[at], item) === undefined)
      ? undefined
      : to;
  if (!isRecord(from) || !isRecord(to)) return from === to ? undefined : (to ?? null);
  const [old, next] = [new Map(Object.entries(from)), new Map(Object.entries(to))];
  const changes = [...new Set([...old.keys(), ...next.keys()])]
    .map((key) => [key, createMergePatch(old.get(key), next.get(key))])
    .filter(([, change]) => change !== undefined);
  return changes.length === 0 ? undefined : Object.fromEntries(changes);
}

function changeLines(base: Scenario, wanted: Scenario): readonly string[] {
  const { seed, protocol } = wanted;
  const { replicas, bugs } = protocol;
  const rest = createMergePatch({ ...base, seed, protocol: { ...base.protocol, replicas, bugs } }, wanted);
  return [
    replicas === base.protocol.replicas ? [] : `${replicas} replicas`,
    seed === base.seed ? [] : `seed ${seed}`,
    bugs.join() === base.protocol.bugs.join() ? [] : bugs.length === 0 ? 'no bugs' : `bug ${bugs.join(', ')}`,
    rest === undefined ? [] : formatJson(rest),
  ]
    .flat()
    .map((change) => `with: ${change}`);
}

function bare(scenario: Scenario): Scenario {
  // The cast holds because a scenario needs none of these keys.
  return Object.fromEntries(Object.entries(scenario).filter(([key]) => !(key in UNTOLD))) as Scenario;
}
