/** Makes a session of the lines `scenario:` and `with:`. */

import { findSource, loadedIds } from '../../../../assembly/on-demand/catalogue.ts';
import { known } from '../../../../assembly/on-demand/known.ts';
import { loadCatalogued, loadPackFor } from '../../../../assembly/on-demand/load.ts';
import { isRecord } from '../../../../core/kernel/form.ts';
import { normaliseId } from '../../../../core/scenario/ids.ts';
import { loadSession } from '../../../../session/loading/load-session.ts';
import { type PageSession, withInterventions } from '../../../../session/run/page-session.ts';
import type { ScriptLine } from '../model/lines.ts';
import { expectedError, Mistake, requireOneOf } from '../model/mistake.ts';
import { atLine } from './at-line.ts';
import { parseNumber, parseObject } from './phrase.ts';

/** What an address changes in every scenario of a file. The file's own `with:` wins. */
export interface Variation {
  readonly replicas?: number | undefined;
  readonly seed?: number | undefined;
  /** The file itself sets these two. */
  readonly language?: string | undefined;
  readonly keepClientIds?: boolean;
}

const changes: readonly (readonly [RegExp, (text: string, before: unknown) => object])[] = [
  [/^(\d+) replicas$/, (text) => ({ protocol: { replicas: parseNumber(text) } })],
  [/^f = (\d+)$/, (text) => ({ protocol: { faults: parseNumber(text) } })],
  [/^quorum (\d+)$/, (text) => ({ protocol: { options: { own: { quorum: parseNumber(text) } } } })],
  [/^seed (\d+)$/, (text) => ({ seed: parseNumber(text) })],
  [/^bugs? (.*)$/, (text) => ({ protocol: { bugs: text.split(',').map((bug) => bug.trim()) } })],
  [/^no bugs?()$/, () => ({ protocol: { bugs: [] } })],
  [/^no script()$/, () => ({ commands: [] })],
  [/^no load()$/, () => ({ workload: { count: 0 } })],
  [/^delays ([\d.]+ to [\d.]+) ms$/, parseDelays],
  [/^GST at ([\d.]+(?: ms, (?:delta|Δ) [\d.]+)?) ms$/, parseGst],
  [/^no GST()$/, () => ({ network: { gst: null } })],
  [/^inputs? (.*)$/, parseInputs],
  [/^(\{.*)$/, parseObject],
];

/** What a scenario says of its own run is not true of a changed one, and a lesson gives its own names. */
const UNTOLD = { story: null, names: null, captions: null, conclusion: null, expect: null };

/** `scenario: bank` is a run of PBFT in which only account 1 has money, and nothing happens yet. */
const BANK = {
  base: 'fork-two-colluders',
  patch: {
    title: 'Alice’s bank',
    protocol: { replicas: 4 },
    commands: [],
    workload: { count: 0, opening: [{ account: 1, asset: 'USD', amount: '100' }] },
  },
};

export async function loadScenarioSession(
  scenario: ScriptLine,
  withs: readonly ScriptLine[],
  variation: Variation,
): Promise<PageSession> {
  const isOwn = scenario.text.startsWith('{');
  const id = normaliseId(scenario.text);
  const { base, patch } = id === 'bank' ? BANK : { base: id, patch: {} };
  if (!isOwn) await loadCatalogued(base);
  const source = await atLine(scenario, () =>
    isOwn ? parseObject(scenario.text) : findSource(requireOneOf('a scenario', loadedIds(), base), known),
  );
  const { replicas, seed } = variation;
  const varied = applyMergePatch(source, { ...(!isOwn && UNTOLD), seed, protocol: { replicas } });
  return loadWithChanges(applyMergePatch(varied, patch), scenario, withs, variation);
}

/** The same for the session of a link, which keeps its names and its actions. */
export async function varySession(
  linked: PageSession,
  scenario: ScriptLine,
  withs: readonly ScriptLine[],
  variation: Variation,
): Promise<PageSession> {
  const { replicas, seed = linked.seed } = variation;
  const patch = { ...UNTOLD, names: undefined, seed, protocol: { replicas } };
  const session = await loadWithChanges(applyMergePatch(linked.scenario, patch), scenario, withs, variation);
  const acted = withInterventions(session, linked.interventions);
  if (!('problem' in acted)) return acted;
  throw new Mistake(`${acted.problem} of the link`, (withs.at(-1) ?? scenario).line);
}

async function loadWithChanges(
  source: unknown,
  scenario: ScriptLine,
  withs: readonly ScriptLine[],
  { keepClientIds }: Variation,
): Promise<PageSession> {
  let value = source;
  for (const line of withs) {
    await loadPackFor(value);
    value = applyMergePatch(value, await atLine(line, () => parseChange(line.text, value)));
  }
  if (keepClientIds && isRecord(value) && isRecord(value['names']))
    value = applyMergePatch(value, { names: { keepClientIds } });
  const session = await loadSession({ kind: 'json', value });
  if (!('problem' in session)) return session;
  throw new Mistake(`${session.problem} of the scenario`, (withs.at(-1) ?? scenario).line);
}

function parseChange(text: string, before: unknown): object {
  for (const [form, change] of changes) {
    const found = form.exec(text)?.[1];
    if (found !== undefined) return change(found, before);
  }
  if (/^gst/i.test(text)) throw expectedError(`a change such as 'GST at 3000 ms, delta 25 ms'`, text);
  throw expectedError(`a change such as '3 replicas', 'seed 7', 'no script', or JSON`, text);
}

function parseDelays(text: string): object {
  const [min, max] = text.split(' to ').map(parseNumber);
  return { network: { delayMs: { min, max } } };
}

function parseGst(text: string): object {
  const [atMs, deltaMs] = text.split(/ ms, \S+ /).map(parseNumber);
  return { network: { gst: { atMs, ...(deltaMs !== undefined && { deltaMs }) } } };
}

/** "attack, retreat" as the option `inputs` of the scenario so far. */
function parseInputs(text: string, before: unknown): object {
  const { id } = (before as { readonly protocol?: { readonly id?: unknown } }).protocol ?? {};
  const names = known.protocols[normaliseId(String(id))]?.spec?.values;
  if (!names) throw expectedError('a protocol with inputs', id);
  const inputs = text.split(',').map((name) => names.indexOf(requireOneOf('a value', names, name.trim())));
  return { protocol: { options: { own: { inputs: inputs.join() } } } };
}

/** A JSON merge patch (RFC 7386): objects are merged, `null` removes, and anything else replaces. */
function applyMergePatch(target: unknown, patch: unknown): unknown {
  if (!isRecord(patch)) return patch;
  const all = new Map(Object.entries(isRecord(target) ? target : {}));
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) all.delete(key);
    else if (value !== undefined) all.set(key, applyMergePatch(all.get(key), value));
  }
  return Object.fromEntries(all);
}
