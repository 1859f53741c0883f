/** The reference of `simulate()`: the report and the events, from their types. */
import ts from 'typescript';
import { formatMemberName, type Module, readDocComment, symbolAt } from './declarations.ts';
import { formatKeys, type Row } from './key-table.ts';
import { code, notice, page, paragraph } from './markdown.ts';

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
    '## Scenario',
    paragraph(`A [scenario file](files.md#scenario) as an object. The package declares \`Scenario\`,
      \`Command\`, \`Row\` and \`Delay\` in \`lib/index.d.ts\`, with the meaning and default of each key.
      An \`Endpoint\` is the number of a replica, from 0, or the name of a client, such as \`c0\`.`),
    ...find('Report').flatMap(section),
    ...find('TraceEvent').flatMap((symbol) => [
      `## ${symbol.name}`,
      intro(symbol),
      ...eventKinds(checker, typeNamed(symbol)),
    ]),
    ...[...find('Envelope'), ...find('Message')].flatMap(section),
  ]);
}

/** The keys that all variants have, and then a table for each. Its first key tells it from the others. */
function formatVariants(variants: readonly (readonly Row[])[], intros: readonly string[]): readonly string[] {
  const isShared = (row: Row) =>
    variants.every((rows) => rows.some((other) => String(other) === String(row)));
  const meanings = new Map<string, string>();
  const own = variants.flatMap((rows, i) => {
    const [[key, values] = [], ...rest] = rows
      .filter((row) => !isShared(row))
      .toSorted((a, b) => rank(a) - rank(b));
    return [`### ${code(`${key}: ${values}`)}`, paragraph(intros[i] ?? ''), formatKeys(rest, meanings)];
  });
  return [formatKeys(variants[0]?.filter(isShared) ?? []), ...own];
}

const rank = ([key]: Row) => (key === 'kind' ? 0 : 1);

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
