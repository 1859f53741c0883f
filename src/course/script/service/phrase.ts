/**
 * A phrase is a form of words with slots, such as `<replica> sends <type>[ to <to>]`. The tables of claims,
 * values and acts are lists of phrases. This file finds the phrase that a text has, and reads its slots.
 */
import { known } from '../../../assembly/on-demand/known.ts';
import type { ClientId, Endpoint, ReplicaId } from '../../../core/kernel/ids.ts';
import { readJson } from '../../../core/scenario/formats/json.ts';
import { readNumber } from '../../../core/scenario/formats/numbers.ts';
import type { PageRun } from '../../../session/run/page-run.ts';
import { limits } from '../model/limits.ts';
import { expected, Mistake, nearest, oneOf } from '../model/mistake.ts';
import { checkNeeds, type Need } from './needs.ts';

export interface Phrase {
  readonly form: string;
  /** For the manual. */
  readonly example: string;
  readonly means: string;
  readonly needs?: readonly Need[];
}

/** A slot that is left out is empty: no endpoints, no text, or 0. */
export interface Slots {
  readonly replica: ReplicaId;
  readonly replicas: readonly ReplicaId[];
  readonly groups: readonly (readonly ReplicaId[])[];
  readonly from: readonly Endpoint[];
  readonly to: readonly Endpoint[];
  readonly client: string;
  readonly type: string;
  readonly rule: string;
  readonly number: number;
  readonly account: number;
  readonly payee: number;
  readonly letter: string;
  /** The name of an input. */
  readonly value: string;
  /** One word, or any text in quotes. */
  readonly word: string;
  readonly table: string;
  readonly id: string;
  readonly json: object;
}

type Kind<T> = readonly [pattern: string, read: (text: string, run: PageRun) => T];

const REPLICAS = 'R\\d+(?:, R\\d+)*';
const ENDS: Kind<readonly Endpoint[]> = ['[Rc]\\d+(?:, [Rc]\\d+)*', (text, run) => listIn(text, run, endIn)];
const NUMBER: Kind<number> = ['\\d[\\d.]*', (text) => (text === '' ? 0 : numberIn(text))];
const WORD: Kind<string> = ['[\\w./-]+|"[^"]*"', (text) => text.replaceAll('"', '')];

const kinds: { readonly [Name in keyof Slots]: Kind<Slots[Name]> } = {
  replica: ['R\\d+', (text, run) => (text === '' ? 0 : replicaIn(text, run))],
  replicas: [REPLICAS, (text, run) => listIn(text, run, replicaIn)],
  groups: [
    `${REPLICAS}(?: \\| ${REPLICAS})+`,
    (text, run) => text.split(' | ').map((group) => listIn(group, run, replicaIn)),
  ],
  from: ENDS,
  to: ENDS,
  client: ['c\\d+', (text, run) => text && clientIn(text, run)],
  type: ['[A-Z][\\w-]*', (text, run) => text && oneOf('a type of message', typesOf(run), text)],
  rule: ['[\\w./-]+', (text, run) => text && oneOf('a rule', Object.keys(run.assembly.manifest.rules), text)],
  number: NUMBER,
  account: NUMBER,
  payee: NUMBER,
  letter: ['[A-Z]{1,2}|no-op', (text) => text],
  value: [WORD[0], (text, run) => text && oneOf('a value', inputsOf(run), WORD[1](text, run))],
  word: WORD,
  table: WORD,
  id: WORD,
  json: ['\\{.*', (text) => (text === '' ? {} : objectIn(text))],
};

/** The words of phrases that need clients, a ledger or a log. */
const OF_LOG = /\b(c\d+|client|witnesses|pay|payment|account|slots?|hash|differs|blocks?)\b/;

const patterns = new Map<string, RegExp>();

/** The first phrase that fits the text; null for none. */
export function match<P extends Phrase>(
  phrases: readonly P[],
  text: string,
  run: PageRun,
): { readonly phrase: P; readonly slots: Slots } | null {
  for (const phrase of phrases) {
    const found = patternOf(phrase.form).exec(text);
    if (found === null) continue;
    const { spec, title } = run.assembly.manifest;
    if (spec?.values && OF_LOG.test(text.replace(/"[^"]*"|\{.*/g, '')))
      throw new Mistake(
        `expected a protocol with clients and a log for '${text}', found ${title}, which has inputs`,
      );
    if (phrase.needs) checkNeeds(phrase.needs, text, run.assembly.manifest);
    const slots = Object.entries(kinds).map(([name, [, read]]) => [
      name,
      read(found.groups?.[name] ?? '', run),
    ]);
    // The cast holds because `kinds` has a reader for each slot.
    return { phrase, slots: Object.fromEntries(slots) as Slots };
  }
  return null;
}

export function unknown(what: string, phrases: readonly Phrase[], text: string): Mistake {
  const examples = phrases.map(({ example }) => example);
  return expected(`${what} such as '${nearest(examples, text)[0]}'`, text);
}

export function numberIn(text: string): number {
  const read = readNumber(text);
  if (read.ok) return read.value;
  throw new Mistake(read.problem);
}

export function objectIn(text: string): object {
  const read = readJson(text, limits.fileCharacters);
  if (!read.ok) throw new Mistake(read.problem.replace(/line \d+, (column \d+)/, '$1 of the JSON'));
  const { value } = read.value;
  if (typeof value === 'object' && value !== null) return value;
  throw expected('an object in JSON', value);
}

export function replicaIn(text: string, { assembly: { plan } }: PageRun): ReplicaId {
  const id = /^R\d+$/.test(text) ? numberIn(text.slice(1)) : plan.replicas;
  if (id < plan.replicas) return id;
  throw expected(`a replica from R0 to R${plan.replicas - 1}`, text);
}

export function listIn<T>(text: string, run: PageRun, read: (one: string, run: PageRun) => T): readonly T[] {
  return text === '' ? [] : [...new Set(text.split(',').map((one) => read(one.trim(), run)))];
}

/** The names of the values. A protocol that takes requests has none. */
export function inputsOf({ assembly: { manifest } }: PageRun): readonly string[] {
  const values = manifest.spec?.values;
  if (values) return values;
  throw new Mistake(`expected a protocol with inputs, found ${manifest.title}, which takes requests`);
}

function endIn(text: string, run: PageRun): Endpoint {
  return text.startsWith('R') ? replicaIn(text, run) : clientIn(text, run);
}

function clientIn(text: string, run: PageRun): ClientId {
  const ids = run.assembly.plan.clients.map(({ id }) => id);
  // The cast holds because the text is one of the ids.
  return oneOf('a client', ids, text) as ClientId;
}

function typesOf({ session }: PageRun): readonly string[] {
  return known.protocols[session.scenario.protocol.id]?.types ?? [];
}

function patternOf(form: string): RegExp {
  const kept = patterns.get(form);
  if (kept !== undefined) return kept;
  const source = form
    .replace(/\[(.*?)\]/g, '(?:$1)?')
    .replace(/<(\w+)>/g, (_, name: keyof Slots) => `(?<${name}>${kinds[name][0]})`);
  const pattern = new RegExp(`^${source}$`);
  patterns.set(form, pattern);
  return pattern;
}
