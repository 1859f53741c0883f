/**
 * Building blocks of the schemas. The message of each one completes the sentence "expected …" of a refusal.
 * The description goes into the JSON Schema.
 */

import * as v from 'valibot';
import { isRecord } from '../kernel/crypto/signed.ts';
import { matchId } from './ids.ts';
import { limits } from './limits.ts';
import { formatList, type InputError, show } from './problem.ts';

/** Checks a value. Returns it with its defaults, or the first fault. */
export function check<S extends v.GenericSchema>(
  schema: S,
  value: unknown,
): { readonly value: v.InferOutput<S> } | { readonly fault: InputError } {
  const result = v.safeParse(schema, value, { abortEarly: true });
  if (result.success) return { value: result.output };
  const issue: v.BaseIssue<unknown> = result.issues[0];
  const path = (issue.path ?? []).map(({ key }) => (typeof key === 'number' ? key : String(key)));
  return { fault: { path, expected: issue.message, found: show(issue.input) } };
}

type Words = (issue: v.BaseIssue<unknown>) => string;
type ObjectOf<E extends v.ObjectEntries> = v.StrictObjectSchema<E, Words>;

function createIssueFormatter(entries: v.ObjectEntries): Words {
  return (issue) => {
    if (issue.expected === 'Object') return 'an object';
    if (issue.expected === 'never') return `one of the keys ${formatList(Object.keys(entries))}`;
    return `the key ${issue.expected}`;
  };
}

/** An object with exactly these keys. The options of a variant need this form, without a pipe. */
export function bareObject<const E extends v.ObjectEntries>(entries: E): ObjectOf<E> {
  return v.strictObject(entries, createIssueFormatter(entries));
}

/** An object with these keys and any others. The library alone would drop `constructor` and `prototype`. */
export function openObject<const E extends v.ObjectEntries>(
  entries: E,
): v.ObjectWithRestSchema<E, v.UnknownSchema, Words> {
  const schema = v.objectWithRest(entries, v.unknown(), createIssueFormatter(entries));
  const validate: (typeof schema)['~run'] = (dataset, config) => {
    const given = dataset.value;
    const read = schema['~run'](dataset, config);
    // The keys keep the order of the schema.
    if (read.typed && isRecord(given)) read.value = { ...read.value, ...given, ...read.value };
    return read;
  };
  return { ...schema, '~run': validate };
}

/**
 * An object whose keys are names, `constructor` and `prototype` too. An empty list counts as an empty object,
 * because some languages write both alike.
 */
export function record<K extends v.GenericSchema<string>, S extends v.GenericSchema>(
  key: K,
  value: S,
  words = 'an object',
): v.RecordSchema<K, S, string> {
  const schema = v.record(key, value, words);
  const entries = v.map(key, value, words);
  const validate: (typeof schema)['~run'] = (dataset, config) => {
    const given = dataset.value;
    const isObject = isRecord(given) || (Array.isArray(given) && given.length === 0);
    const read = entries['~run']({ value: isObject ? new Map(Object.entries(given)) : given }, config);
    if (read.typed && isObject && read.value.size < Object.keys(given).length)
      return v.never('each key in only one spelling')['~run']({ value: given }, config);
    // The cast is safe: the object has the keys and values of the map.
    return { ...read, value: read.typed ? Object.fromEntries(read.value) : given } as ReturnType<
      typeof validate
    >;
  };
  return { ...schema, '~run': validate };
}

/** An object with exactly these keys. */
export function object<const E extends v.ObjectEntries>(entries: E, description = ''): ObjectOf<E> {
  // The cast is safe: the pipe behaves like the bare object, but also refuses [], which the library accepts.
  return v.pipe(
    v.unknown(),
    v.check(isRecord, 'an object'),
    bareObject(entries),
    v.description(description),
  ) as unknown as ObjectOf<E>;
}

const quotedFlag = /^\s*(true|false)\s*$/;
const quotedNumber = /^\s*-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?\s*$/;

/** Also accepts the value in quotes, as forms and spreadsheets write it. */
export function orQuoted<S extends v.GenericSchema>(schema: S): S {
  const inQuotes = schema.type === 'boolean' ? quotedFlag : quotedNumber;
  const validate: S['~run'] = (dataset, config) => {
    const { value } = dataset;
    const isQuoted = typeof value === 'string' && inQuotes.test(value);
    return schema['~run'](isQuoted ? { ...dataset, value: JSON.parse(value) } : dataset, config);
  };
  return { ...schema, inQuotes, '~run': validate };
}

export function integer(min: number, max: number, description = '') {
  const words = `a whole number from ${min} to ${max}`;
  return v.pipe(
    orQuoted(v.number(words)),
    v.integer(words),
    v.minValue(min, words),
    v.maxValue(max, words),
    v.transform(positiveZero),
    v.description(description),
  );
}

/** Milliseconds that are a whole number of microseconds. */
export function milliseconds(min: number, max: number, description = '') {
  const words = `a number of milliseconds from ${min} to ${max} with at most 3 decimals`;
  return v.pipe(
    orQuoted(v.number(words)),
    v.minValue(min, words),
    v.maxValue(max, words),
    v.check(isMicroseconds, words),
    v.transform(positiveZero),
    v.description(description),
  );
}

export function rate(description = '') {
  const words = 'a number from 0 to 1';
  return v.pipe(
    orQuoted(v.number(words)),
    v.minValue(0, words),
    v.maxValue(1, words),
    v.transform(positiveZero),
    v.description(description),
  );
}

/** Characters are code points, as in JSON Schema. */
export function text(max: number, description = '') {
  const words = `a text of at most ${max} characters`;
  return v.pipe(v.string(words), v.maxCodePoints(max, words), v.metadata({ maxLength: max, description }));
}

export function matching(pattern: RegExp, words: string, description = '') {
  return v.pipe(v.string(words), v.regex(new RegExp(pattern, 'u'), words), v.description(description));
}

export function list<S extends v.GenericSchema>(item: S, max: number, description = '') {
  const words = `a list of at most ${max}`;
  return v.pipe(v.array(item, words), v.maxLength(max, words), v.description(description));
}

/** The same schema with a sentence for editors and for the reference. */
export function withDescription<S extends v.GenericSchema>(schema: S, description: string): S {
  // The cast is safe: a description changes no value.
  return v.pipe(schema, v.description(description)) as unknown as S;
}

export function choice<const T extends readonly string[]>(options: T) {
  const words = options.length === 1 ? show(options[0]) : `one of ${formatList(options)}`;
  return respelled(v.picklist(options, words), (typed) => matchId(typed, options));
}

/** Corrects the spelling of an id before the schema checks it. */
export function respelled<S extends v.GenericSchema>(schema: S, respell: (typed: string) => string): S {
  const validate: S['~run'] = (dataset, config) => {
    const { value } = dataset;
    return schema['~run'](
      typeof value === 'string' ? { ...dataset, value: respell(value) } : dataset,
      config,
    );
  };
  return { ...schema, '~run': validate };
}

/** A plain value, or an object or list in its place. The refusal speaks only about the one that was given. */
export function plainOr<P extends v.GenericSchema, M extends v.GenericSchema>(plain: P, more: M) {
  const union = v.union([plain, more]);
  const validate: (typeof union)['~run'] = (dataset, config) =>
    (typeof dataset.value === 'object' ? more : plain)['~run'](dataset, config);
  return { ...union, '~run': validate };
}

export function flag(description = '') {
  return v.pipe(orQuoted(v.boolean('true or false')), v.description(description));
}

/** The number of a replica. Later checks compare it with n. */
export const replica = integer(0, limits.maxReplicas - 1, 'A replica, from 0 to n − 1.');

export const weight = integer(0, limits.weight, 'The number of votes of a replica. With 0 it is no member.');

export const operatorName = v.pipe(
  text(limits.nameCharacters, 'The name of an operator.'),
  v.minLength(1, 'a name'),
);

const endWords = 'a replica number or a client such as "c0"';

/** The number of a replica or the name of a client. */
export const endpoint = v.union([replica, matching(/^c(0|[1-9][0-9]{0,2})$/, endWords)], endWords);

export const endpoints = plainOr(
  endpoint,
  list(endpoint, limits.maxReplicas + limits.clients, 'Each of them.'),
);

/** Whether the number has at most three decimals. */
function isMicroseconds(ms: number): boolean {
  return Math.round(ms * 1000) / 1000 === ms;
}

/** JSON can contain −0, which the canonical encoding distinguishes from 0. */
function positiveZero(value: number): number {
  return value === 0 ? 0 : value;
}
