/** An independent validator reads the published JSON Schema, and judges changed files as the parser does. */
import { readFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fromRoot } from '../../../scripts/run.mjs';
import { catalogue } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { isRecord } from '../../../src/core/kernel/crypto/signed.ts';
import { check } from '../../../src/core/scenario/fields.ts';
import { normaliseId } from '../../../src/core/scenario/ids.ts';
import { scenarioJsonSchema } from '../../../src/core/scenario/json-schema.ts';
import { getSchemas } from '../../../src/core/scenario/schema.ts';
import { isSession, validateScenario, validateSession } from '../../../src/core/scenario/validate.ts';
import { changesOf, listPlaces, samples, weighted, withValue } from '../../support/mutations.ts';

// json-schema-file.test.ts compares it with the published file.
const schema = scenarioJsonSchema(known);
const isValid = new Ajv2020({ strictTypes: false }).compile(schema);
const inSchema = listPlaces(schema);
const bounds = inSchema.flatMap(([path, value]) => (/imum$/.test(`${path.at(-1)}`) ? [Number(value)] : []));
const numbers = [...new Set(bounds.flatMap((bound) => [bound - 1, bound, bound + 1]))];

/**
 * The rows of docs/reference/files.md for checks across fields. Each knows its refusals by their words or
 * place.
 */
const across: Readonly<Record<string, RegExp>> = {
  protocol:
    /^expected (at least \d+ replicas|a (bug|behaviour|type of message) |no (bugs|weights))|at \/protocol\/options\/own/,
  lies: /^expected (no parameters|one of the keys|a list of replicas)/,
  references:
    /^expected (a (replica|client|number) from 0|an operator|another (region|replica)|the delay|a message between)/,
  repetitions: /^expected (each|an end other|two ends|a replica, because|a receiver other)/,
  order: /^expected (at least (min|checkpointInterval)|fewer faults|at most the \d+ rows|no rows here)/,
  weights: /^expected (one weight|no f,|.* sum)/,
  timeouts: /^expected from 1 to \d+ timeouts/,
  amounts: /^expected (a decimal number with at most|less than 2\^96)/,
  captions: /^expected (something that can happen|"start" only|a slot only)/,
  cities: /at \/network\/regions\/\d+\/city$/,
};
const beyond = [...Object.keys(across), 'microseconds', 'numbers in quotes'];

function withExactNames(file: unknown): unknown {
  const respell = (key: string, value: unknown) =>
    key === 'scenario' && typeof value === 'string' ? normaliseId(value) : value;
  return JSON.parse(JSON.stringify(file), respell);
}

/** Null if both agree; else the row of the manual, or the difference. */
function differenceOf(file: unknown): string | null {
  const read = (isSession(file) ? validateSession : validateScenario)(file, known);
  if (read.ok === isValid(file)) return null;
  // The schema knows only the exact spelling of an id.
  if (read.ok && isSession(file) && isValid(withExactNames(file))) return null;
  if (read.ok) return `only the parser accepts ${JSON.stringify(file)}`;
  const unnamed = `only the schema accepts: ${read.problem}`;
  const { scenario, session } = getSchemas(known.application);
  const inner = listPlaces(file, ['session', 'scenario'])[0]?.[1];
  const parts = [
    [file, isSession(file) ? session : scenario],
    ...(isRecord(inner) ? [[inner, scenario] as const] : []),
  ] as const;
  for (const [part, shape] of parts) {
    const checked = check(shape, part);
    if ('value' in checked) continue;
    // A single value is wrong, which the schema should know.
    const { path } = checked.fault;
    const value = listPlaces(part, path.map(String))[0]?.[1];
    const isTime = /(ms|min|max)$|,to,/i.test(`${path}`);
    if (isTime && Number(Number(value).toFixed(3)) !== Number(value)) return 'microseconds';
    const isQuoted = typeof value === 'string' && /\d/.test(value) && Number.isFinite(Number(value));
    return isQuoted && !isValid(withValue(part, path, Number(value))) ? 'numbers in quotes' : unnamed;
  }
  return Object.entries(across).find(([, words]) => words.test(read.problem))?.[0] ?? unnamed;
}

it('accepts the catalogue, and samples that use every key', () => {
  const withThresholds = Object.entries(known.protocols).flatMap(([id, { options = {} }]) =>
    Object.keys(options)
      .filter((name) => options[name].threshold)
      .map((name) => ({ version: 1, id, protocol: { id, replicas: 4, options: { own: { [name]: 2 } } } })),
  );
  const sampled = [...samples.map(({ file }) => file), ...withThresholds];
  const files = [...catalogue, ...sampled];
  expect(files.filter((file) => !isValid(file) || differenceOf(file) !== null)).toEqual([]);
  const used = new Set(sampled.flatMap((file) => listPlaces(file).map(([path]) => path.at(-1))));
  const keys = inSchema.flatMap(([path]) => (path.at(-2) === 'properties' ? path.slice(-1) : []));
  // Without a ledger module there is no mistake to name.
  if (known.application.bugs?.length === 0) used.add('bug');
  expect(keys.filter((key) => !used.has(key))).toEqual(weighted ? [] : ['weights', 'set', 'weight']);
});

it('differs after one change only by the checks that the manual names', () => {
  const found = new Set<string | null>();
  for (const { file, at } of samples)
    for (const place of listPlaces(file, at))
      for (const change of changesOf(place, numbers)) found.add(differenceOf(withValue(file, ...change)));
  expect(found).toEqual(new Set([null, ...beyond.filter((name) => weighted || name !== 'weights')]));
  const manual = readFileSync(fromRoot('docs/reference/files.md'), 'utf8');
  for (const name of beyond) expect(manual).toContain(`| ${name} |`);
}, 120_000);

it('differs in nothing else after several changes', async () => {
  const steps = fc.array(fc.tuple(fc.nat(), fc.nat()), { minLength: 2, maxLength: 4 });
  const property = fc.property(fc.constantFrom(...samples), steps, ({ file }, drawn) => {
    let changed: unknown = file;
    for (const [where, what] of drawn) {
      const places = listPlaces(changed);
      const changes = changesOf(places[where % places.length] ?? [[], changed]);
      const next = withValue(changed, ...(changes[what % changes.length] ?? [[], changed]));
      expect([null, ...beyond]).toContain(differenceOf(next));
      if (isValid(next) && differenceOf(next) === null) changed = next;
    }
  });
  await fc.assert(property, { numRuns: 1_000, seed: 1 });
}, 120_000);
