/** Makes a session of the lines `scenario:` and `with:`. */
import { findSource, loadedIds } from '../../../assembly/on-demand/catalogue.ts';
import { known } from '../../../assembly/on-demand/known.ts';
import { loadCatalogued } from '../../../assembly/on-demand/load.ts';
import { loadNamedIn, loadSession } from '../../../session/loading/load-session.ts';
import type { PageSession } from '../../../session/run/page-session.ts';
import type { Line } from '../model/lines.ts';
import { expected, Mistake, oneOf } from '../model/mistake.ts';
import { atLine } from './at-line.ts';
import { numberIn, objectIn } from './phrase.ts';

/** What an address changes in every scenario of a file. The file's own `with:` wins. */
export interface Variation {
  readonly replicas?: number | undefined;
  readonly seed?: number | undefined;
  /** The file itself sets this one. */
  readonly language?: string | undefined;
}

const changes: readonly (readonly [RegExp, (text: string, before: unknown) => object])[] = [
  [/^(\d+) replicas$/, (text) => ({ protocol: { replicas: numberIn(text) } })],
  [/^f = (\d+)$/, (text) => ({ protocol: { faults: numberIn(text) } })],
  [/^seed (\d+)$/, (text) => ({ seed: numberIn(text) })],
  [/^bugs? (.*)$/, (text) => ({ protocol: { bugs: text.split(',').map((bug) => bug.trim()) } })],
  [/^no bugs?()$/, () => ({ protocol: { bugs: [] } })],
  [/^no script()$/, () => ({ commands: [] })],
  [/^no load()$/, () => ({ workload: { count: 0 } })],
  [/^inputs? (.*)$/, inputsIn],
  [/^(\{.*)$/, objectIn],
];

/** What a scenario says of its own run is not true of a changed one. */
export const UNTOLD = { story: null, captions: null, conclusion: null, expect: null };

export async function sessionOf(
  scenario: Line,
  withs: readonly Line[],
  { replicas, seed }: Variation,
): Promise<PageSession> {
  const isOwn = scenario.text.startsWith('{');
  if (!isOwn) await loadCatalogued(scenario.text);
  const source = await atLine(scenario, () =>
    isOwn ? objectIn(scenario.text) : findSource(oneOf('a scenario', loadedIds(), scenario.text), known),
  );
  let value = merged(source, { ...(!isOwn && UNTOLD), seed, protocol: { replicas } });
  for (const line of withs) {
    await loadNamedIn(value);
    value = merged(value, await atLine(line, () => changeIn(line.text, value)));
  }
  const session = await loadSession({ kind: 'json', value });
  if (!('problem' in session)) return session;
  throw new Mistake(`${session.problem} of the scenario`, (withs.at(-1) ?? scenario).line);
}

function changeIn(text: string, before: unknown): object {
  for (const [form, change] of changes) {
    const found = form.exec(text)?.[1];
    if (found !== undefined) return change(found, before);
  }
  throw expected(`a change such as '3 replicas', 'seed 7', 'no script', or JSON`, text);
}

/** "attack, retreat" as the option `inputs` of the scenario so far. */
function inputsIn(text: string, before: unknown): object {
  const { id } = (before as { readonly protocol?: { readonly id?: unknown } }).protocol ?? {};
  const names = known.protocols[String(id)]?.spec?.values;
  if (!names) throw expected('a protocol with inputs', id);
  const inputs = text.split(',').map((one) => names.indexOf(oneOf('a value', names, one.trim())));
  return { protocol: { options: { own: { inputs: inputs.join() } } } };
}

/** A JSON merge patch (RFC 7386): objects are merged, `null` removes, and anything else replaces. */
function merged(target: unknown, patch: unknown): unknown {
  if (!isObject(patch)) return patch;
  const all = new Map(Object.entries(isObject(target) ? target : {}));
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) all.delete(key);
    else if (value !== undefined) all.set(key, merged(all.get(key), value));
  }
  return Object.fromEntries(all);
}

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
