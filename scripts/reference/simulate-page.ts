/**
 * The reference of `simulate()`: the scenario from its schema, the report and the events from their types.
 */
import ts from 'typescript';
import { createDeclaration } from '../../src/core/ledger/modules.ts';
import { formatMemberName, type Module, readDocComment, symbolAt } from './declarations.ts';
import { formatKeys, type Row } from './key-table.ts';
import { code, notice, page, paragraph } from './markdown.ts';
import {
  expandType,
  formatType,
  listMembers,
  listUnionOptions,
  type Named,
  namedSchemas,
  type Schema,
  unwrapSchema,
} from './schema-types.ts';

const example = `\`\`\`ts
import { simulate } from 'quorumscope';

const run = simulate({ version: 1, id: 'mine', protocol: { id: 'pbft', replicas: 4 } });
for await (const event of run) console.log(event.at, event.kind);
const { verdicts, clients } = await run;
\`\`\``;

export function simulatePage(module: Module): string {
  const { checker, file } = module;
  const declared = file.statements.flatMap((node) => {
    const isType = ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node);
    return (isType && symbolAt(checker, node.name)) || [];
  });
  const find = (name: string) => declared.filter((symbol) => symbol.name === name);
  const intro = (symbol: ts.Symbol) => paragraph(readDocComment(checker, symbol));
  const typeNamed = (symbol: ts.Symbol) => checker.getDeclaredTypeOfSymbol(symbol);
  const section = (symbol: ts.Symbol) => [
    `## ${symbol.name}`,
    intro(symbol),
    formatKeys(rowsOfType(checker, typeNamed(symbol))),
  ];
  return page([
    '# simulate()',
    paragraph('`simulate(scenario: Scenario): Simulation` runs a scenario in your own program.'),
    example,
    ...find('Simulation').map(intro),
    paragraph(`The package exports each type below. \`?\` marks a key that may be absent, and \`[]\` the
      members of a list. A key that recurs with the same meaning is explained once. Keys
      may be added, but none is renamed or removed. ${notice}`),
    ...scenarioSections(),
    ...find('Report').flatMap(section),
    ...find('TraceEvent').flatMap((symbol) => [
      `## ${symbol.name}`,
      intro(symbol),
      ...eventKinds(checker, typeNamed(symbol)),
    ]),
    ...[...find('Envelope'), ...find('Message')].flatMap(section),
  ]);
}

/** The page must not change with the labs, so it has only the rows of payments. */
function scenarioSections(): readonly string[] {
  const named = namedSchemas(createDeclaration([]));
  return [...named].flatMap(([schema, [name, doc]]) => {
    const more =
      name === 'Row' ? ' Labs add further kinds, which your editor and the [schema](files.md) list.' : '';
    const [first, ...others] = listUnionOptions(schema);
    const intro = [`## ${name}`, paragraph(doc + more)];
    if (name === 'Endpoint') return intro;
    if (first === undefined) return [...intro, formatKeys(rowsOfSchema(schema, named))];
    if (!first.entries) return [...intro, code(expandType(schema, named, inline))];
    return [...intro, ...formatVariants([first, ...others].map((option) => rowsOfSchema(option, named)))];
  });
}

function inline(object: Schema, named: Named): string {
  const members = listMembers(object).map(
    ({ name, isOptional, schema }) => `${name}${isOptional ? '?' : ''}: ${formatType(schema, named, inline)}`,
  );
  return `{ ${members.join(', ')} }`;
}

/** An object inside another one continues the table with longer keys. */
function rowsOfSchema(object: Schema, named: Named, prefix = ''): readonly Row[] {
  const rows = listMembers(object).flatMap(({ name, isOptional, schema, doc }): Row[] => {
    const inner = schema.item ?? schema;
    const key = `${prefix}${name}${isOptional ? '?' : ''}`;
    if (!unwrapSchema(inner).entries) return [[key, formatType(schema, named, inline), doc]];
    const [type, path] = schema.item ? ['list', '[].'] : ['object', '.'];
    return [[key, type, doc], ...rowsOfSchema(inner, named, prefix + name + path)];
  });
  const open: Row = [`${prefix}…`, 'unknown', prefix === '' ? 'The parameters of the [lie](lies.md).' : ''];
  return object.type === 'object_with_rest' ? [...rows, open] : rows;
}

/** The keys that all variants have, and then a table for each. Its first key tells it from the others. */
function formatVariants(
  variants: readonly (readonly Row[])[],
  intros: readonly string[] = [],
): readonly string[] {
  const isShared = (row: Row) =>
    variants.every((rows) => rows.some((other) => String(other) === String(row)));
  const meanings = new Map<string, string>();
  const own = variants.flatMap((rows, i) => {
    const [[key, values] = [], ...rest] = rows
      .filter((row) => !isShared(row))
      .toSorted((a, b) => rank(a) - rank(b));
    return [
      `### ${code(`${key}: ${values}`)}`,
      paragraph(intros[i] ?? rows.find(([name]) => name === key)?.[2] ?? ''),
      formatKeys(rest, meanings),
    ];
  });
  return [formatKeys(variants[0]?.filter(isShared) ?? []), ...own];
}

const rank = ([key]: Row) => (key === 'kind' || key === 'do' ? 0 : 1);

function eventKinds(checker: ts.TypeChecker, event: ts.Type): readonly string[] {
  const kinds = event.isUnion() ? event.types : [];
  return formatVariants(
    kinds.map((kind) => rowsOfType(checker, kind)),
    kinds.map(({ symbol }) => readDocComment(checker, symbol)),
  );
}

/** These have sections of their own. */
const linked = ['Envelope', 'Message'];

function rowsOfType(checker: ts.TypeChecker, object: ts.Type, prefix = ''): readonly Row[] {
  // The compiler lists a type's own members before those that it inherits.
  const isOwn = ({ name }: ts.Symbol) =>
    Number(object.symbol?.members?.has(ts.escapeLeadingUnderscores(name)));
  const members = object.getProperties().toSorted((a, b) => isOwn(a) - isOwn(b));
  return members.flatMap((member): Row[] => {
    const whole = checker.getTypeOfSymbol(member);
    const type = checker.getNonNullableType(whole);
    const item = checker.isArrayType(type) ? type.getNumberIndexType() : undefined;
    const inner = item ?? type;
    const [key, doc] = [prefix + formatMemberName(member), readDocComment(checker, member)];
    const isObject = inner.flags & ts.TypeFlags.Object || inner.isIntersection();
    if (!isObject || inner.getProperties().length === 0 || linked.includes(inner.symbol?.name))
      return [[key, typeText(checker, whole), doc]];
    const [name, path] = item ? ['list', '[].'] : ['object', '.'];
    return [[key, name, doc], ...rowsOfType(checker, inner, prefix + member.name + path)];
  });
}

/** Words are sorted, because the compiler's order depends on all that it has read. */
function typeText(checker: ts.TypeChecker, type: ts.Type): string {
  const { NoTruncation, InTypeAlias } = ts.TypeFormatFlags;
  const text = checker.typeToString(type, undefined, NoTruncation | InTypeAlias).replace(' | undefined', '');
  return text.startsWith('"') ? text.split(' | ').sort().join(' | ') : text;
}
