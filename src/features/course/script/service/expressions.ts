/**
 * Reads claims and values: the words that join phrases, from the loosest to the tightest. Both are read once
 * and can then be asked at many moments. Every part is always evaluated, so that a mistake in it shows.
 */

import type { PageRun } from '../../../../session/run/page-run.ts';
import { limits } from '../model/limits.ts';
import { expectedError } from '../model/mistake.ts';
import { events } from './events.ts';
import { labStates, labValues } from './labs.ts';
import { matchPhrase, parseList, parseNumber, parseReplica, unknownPhraseError } from './phrase.ts';
import { type EventRange, frameAt, replicaIds, type ScriptValue } from './reading.ts';
import { states } from './states.ts';
import { values } from './values.ts';

export interface ExpressionContext {
  readonly run: PageRun;
  /** From `let:`. */
  readonly names: ReadonlyMap<string, ScriptValue>;
  /** That of the file's words. Absent: English. */
  readonly language?: string | undefined;
}

export type ClaimExpression = (at: EventRange) => boolean;
export type ValueExpression = (at: EventRange) => ScriptValue;

export const comparisons: Readonly<Record<string, (a: ScriptValue, b: ScriptValue) => boolean>> = {
  '=': (a, b) => String(a) === String(b),
  '!=': (a, b) => String(a) !== String(b),
  '<': (a, b) => numeric(a) < numeric(b),
  '<=': (a, b) => numeric(a) <= numeric(b),
  '>': (a, b) => numeric(a) > numeric(b),
  '>=': (a, b) => numeric(a) >= numeric(b),
};

const sums: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
};

export function parseClaim(text: string, context: ExpressionContext): ClaimExpression {
  const joined = cut(text, ['or']) ?? cut(text, ['and']);
  if (joined !== null) {
    const [first, second] = [parseClaim(joined.left, context), parseClaim(joined.right, context)];
    return (at) => [first(at), second(at)][joined.word === 'or' ? 'some' : 'every'](Boolean);
  }
  const [, word, rest = ''] = /^(not|so far|somebody|nobody|everybody) (.*)/.exec(text) ?? [];
  if (word === 'not' || word === 'so far') {
    const claim = parseClaim(rest, context);
    return word === 'not' ? (at) => !claim(at) : (at) => claim({ ...at, from: 0 });
  }
  const compared = cut(text, Object.keys(comparisons));
  if (compared !== null) {
    const [left, right] = [parseMeasure(compared.left, context), parseMeasure(compared.right, context)];
    return (at) => comparisons[compared.word]?.(left(at), right(at)) === true;
  }
  return word === undefined ? simpleClaim(text, context.run) : quantify(word, parseWho(rest, context));
}

export function parseMeasure(text: string, context: ExpressionContext): ValueExpression {
  const sum = cut(text, ['+', '-']) ?? cut(text, ['*']);
  if (sum !== null) {
    const [left, right] = [parseMeasure(sum.left, context), parseMeasure(sum.right, context)];
    return (at) => exact(sums[sum.word]?.(numeric(left(at)), numeric(right(at))) ?? Number.NaN);
  }
  const [, word, rest = ''] = /^(so far|number of|who|times) (.*)/.exec(text) ?? [];
  if (word === undefined) return simpleMeasure(text, context);
  if (word === 'who') return parseWho(rest, context);
  if (word === 'times') return parseTimes(rest, context);
  const measure = parseMeasure(rest, context);
  return word === 'so far' ? (at) => measure({ ...at, from: 0 }) : (at) => lengthOf(measure(at));
}

function simpleClaim(text: string, run: PageRun): ClaimExpression {
  const count = parseCounter(text, run);
  if (count !== null) return (at) => count(at) > 0;
  const all = [...labStates(run), ...states];
  const state = matchPhrase(all, text, run);
  if (state === null) throw unknownPhraseError('a claim', [...events, ...all], text);
  return (at) => state.phrase.holds(state.slots, at);
}

function simpleMeasure(text: string, { run, names }: ExpressionContext): ValueExpression {
  const fixed = names.has(text) ? names.get(text) : literal(text, run);
  if (fixed !== undefined) return () => fixed;
  const all = [...labValues(run), ...values];
  const value = matchPhrase(all, text, run) ?? matchPhrase(all, withReplicas(text, names), run);
  if (value === null) throw unknownPhraseError('a value', all, text);
  return (at) => value.phrase.read(value.slots, at);
}

/** `role of old` becomes `role of R2`, if `let:` has given that replica this name. */
function withReplicas(text: string, names: ExpressionContext['names']): string {
  return text.replace(/(?<=\b(?:of|at|what) )[a-z][a-z-]*/g, (name) => {
    const value = names.get(name);
    return Array.isArray(value) && value.length > 0 ? value.map((id) => `R${id}`).join(', ') : name;
  });
}

function literal(text: string, run: PageRun): ScriptValue | undefined {
  if (/^-?\d[\d.]*$/.test(text)) return parseNumber(text);
  if (/^"[^"]*"$/.test(text)) return text.slice(1, -1);
  if (/^R\d+(, R\d+)*$/.test(text)) return parseList(text, run, parseReplica);
  if (text === 'nobody') return [];
  return text === 'nothing' ? null : undefined;
}

/** Counts the events of a phrase; null if it is none. A stretch that has grown is not read twice. */
function parseCounter(text: string, run: PageRun): ((at: EventRange) => number) | null {
  const found = matchPhrase(events, text, run);
  if (found === null) return null;
  let last = { run, from: 0, to: 0, count: 0 };
  return (at) => {
    const { to, count } =
      last.run === at.run && last.from === at.from && last.to <= at.to ? last : { to: at.from, count: 0 };
    const more = at.run.recording
      .slice(to, at.to)
      .filter((event) => found.phrase.happens(found.slots, event, at.run));
    last = { ...at, count: count + more.length };
    return last.count;
  };
}

function parseTimes(text: string, { run }: ExpressionContext): ValueExpression {
  const subjects = text.startsWith('somebody ')
    ? replicaIds(run).map((id) => text.replace('somebody', `R${id}`))
    : [text];
  const counters = subjects.flatMap((subject) => parseCounter(subject, run) ?? []);
  if (counters.length === 0) throw unknownPhraseError('an event', events, text);
  return (at) => counters.reduce((sum, count) => sum + count(at), 0);
}

/** `is up and not leads` is asked of each replica. */
function parseWho(text: string, context: ExpressionContext): (at: EventRange) => readonly number[] {
  const claims = replicaIds(context.run).map((id) =>
    parseClaim(text.replace(/(?:^| and | or )(?:not |so far )*/g, `$&R${id} `), context),
  );
  return (at) => claims.flatMap((claim, id) => (claim(at) ? [id] : []));
}

function quantify(word: string, who: (at: EventRange) => readonly number[]): ClaimExpression {
  if (word !== 'everybody') return (at) => who(at).length > 0 === (word === 'somebody');
  return (at) => {
    const found = who(at);
    return frameAt(at).replicas.every(
      ({ id, status, behaviour }) => found.includes(id) || status !== 'up' || behaviour !== 'honest',
    );
  };
}

/** Cuts a text at the last of these words that is not in quotes. */
function cut(text: string, words: readonly string[]) {
  if (text.length > limits.phraseCharacters)
    throw expectedError(`at most ${limits.phraseCharacters} characters`, text.length);
  const parts = text.match(/"[^"]*"|[^ ]+/g) ?? [];
  const at = parts.findLastIndex((part) => words.includes(part));
  if (at < 0) return null;
  return { left: parts.slice(0, at).join(' '), word: parts[at] ?? '', right: parts.slice(at + 1).join(' ') };
}

/** NaN if there is nothing to read, so that no comparison holds. */
function numeric(value: ScriptValue): number {
  if (value === null || typeof value === 'number') return value ?? Number.NaN;
  throw expectedError('a number', value);
}

function lengthOf(value: ScriptValue): ScriptValue {
  if (typeof value === 'object') return value?.length ?? null;
  throw expectedError('a list of replicas after "number of"', value);
}

/** Amounts have at most eight decimals. */
function exact(value: number): ScriptValue {
  return Number.isFinite(value) ? Math.round(value * 1e8) / 1e8 : null;
}
