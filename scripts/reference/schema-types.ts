/**
 * The types of a scenario, read from the schema that checks it. The compiler cannot infer them, because the
 * operations of the ledger are data, and so are the descriptions.
 */
import type { Declaration } from '../../src/core/kernel/operation.ts';
import { delaySchema } from '../../src/core/scenario/command-schema.ts';
import { endpoint } from '../../src/core/scenario/fields.ts';
import { getSchemas } from '../../src/core/scenario/schema.ts';

/** What this file reads of valibot's schemas and actions. */
interface Schema {
  readonly type: string;
  readonly pipe?: readonly Schema[];
  readonly entries?: Readonly<Record<string, Schema>>;
  readonly wrapped?: Schema;
  readonly default?: unknown;
  readonly item?: Schema;
  readonly value?: Schema;
  readonly options?: readonly (Schema | string)[];
  readonly literal?: unknown;
  readonly description?: string;
  readonly metadata?: { readonly description?: string };
}

/** The schemas that have a name in the package, with its sentence. */
type Named = ReadonlyMap<Schema, readonly [name: string, doc: string]>;

function namedSchemas(application: Declaration): Named {
  const { scenario, command, row } = getSchemas(application);
  const named: readonly [object, [string, string]][] = [
    [scenario, ['Scenario', 'A scenario file as an object.']],
    [command, ['Command', 'A fault or another act on the run, with its time.']],
    [row, ['Row', 'One request to the ledger. Amounts are decimal numbers in quotes, in whole units.']],
    [delaySchema, ['Delay', 'Milliseconds: the same for every message, or random between `min` and `max`.']],
    [endpoint, ['Endpoint', 'The number of a replica, from 0, or the name of a client, such as `c0`.']],
  ];
  return new Map(named as readonly [Schema, [string, string]][]);
}

/** The declarations of `Scenario` and of the types in it. */
export function scenarioDeclarations(application: Declaration): string {
  const named = namedSchemas(application);
  const types = [...named]
    .filter(([, [name]]) => name !== 'Endpoint')
    .map(([schema, [name, doc]]) => `/** ${doc} */\nexport type ${name} = ${expandType(schema, named)};\n`);
  return `${types.join('\n')}
export type Asset = ${application.assets.map(({ name }) => `'${name}'`).join(' | ')};

export type LinkQuality = Pick<NonNullable<Scenario['network']>, 'delayMs' | 'lossRate' | 'duplicateRate'>;
`;
}

/** The schema that says what kind of value it is, without the checks around it. */
function unwrapSchema(schema: Schema): Schema {
  if (schema.wrapped) return unwrapSchema(schema.wrapped);
  return schema.type === 'unknown' ? (schema.pipe?.find(({ entries }) => entries) ?? schema) : schema;
}

interface Member {
  readonly name: string;
  readonly isOptional: boolean;
  readonly schema: Schema;
  readonly doc: string;
}

function listMembers(object: Schema): readonly Member[] {
  return Object.entries(unwrapSchema(object).entries ?? {}).map(([name, entry]) => {
    const isPlain = entry.default !== undefined && typeof entry.default !== 'object' && entry.default !== '';
    const usual = isPlain ? `Default: ${JSON.stringify(entry.default)}.` : '';
    const schema = entry.wrapped ?? entry;
    return { name, isOptional: schema !== entry, schema, doc: `${findDescription(schema)} ${usual}`.trim() };
  });
}

/** The last description in a pipe. A list without one has that of its items. */
function findDescription({ pipe = [], item, description, metadata }: Schema): string {
  const own = description || metadata?.description || pipe.map(findDescription).findLast(Boolean);
  return own || (item ? findDescription(item) : '');
}

/** The options of a union. Types leave out a form that the schema only converts, such as 1.5 for "1.5". */
function listUnionOptions({ options = [] }: Schema): readonly Schema[] {
  const isConverted = ({ pipe = [] }: Schema) =>
    pipe.at(-1)?.type === 'transform' && !pipe[0]?.pipe?.some(({ type }) => type === 'integer');
  return options
    .map((option): Schema => (typeof option === 'string' ? { type: 'literal', literal: option } : option))
    .filter((schema) => !isConverted(schema));
}

function formatType(schema: Schema, named: Named): string {
  return named.get(schema)?.[0] ?? expandType(schema, named);
}

function expandType(schema: Schema, named: Named): string {
  const core = unwrapSchema(schema);
  const { type, entries, item, value, options, literal } = core;
  const inner = (child: Schema) => formatType(child, named);
  if (entries) return objectType(core, named);
  if (item)
    return (item.options || item.item) && !named.has(item)
      ? `readonly (${inner(item)})[]`
      : `readonly ${inner(item)}[]`;
  if (value) return `Readonly<Record<string, ${inner(value)}>>`;
  if (options) return [...new Set(listUnionOptions(core).map(inner))].join(' | ');
  if (type === 'literal') return typeof literal === 'string' ? `'${literal}'` : String(literal);
  if (['string', 'number', 'boolean', 'unknown'].includes(type)) return type;
  throw new Error(`expected a schema that has a type in TypeScript, found ${type}`);
}

function objectType(object: Schema, named: Named): string {
  const lines = listMembers(object).flatMap(({ name, isOptional, schema, doc }) => [
    ...(doc ? [`/** ${doc} */`] : []),
    `readonly ${name}${isOptional ? '?' : ''}: ${formatType(schema, named)};`,
  ]);
  if (object.type === 'object_with_rest') lines.push('readonly [parameter: string]: unknown;');
  return `{\n${lines.join('\n').replace(/^/gm, '  ')}\n}`;
}
