/**
 * The reference of `quorumscope/protocol`. Each comment between the exports of its entry begins a section.
 */
import { relative, sep } from 'node:path';
import ts from 'typescript';
import { fromRoot } from '../run.mjs';
import { formatMemberName, type Module, readDocComment, symbolAt } from './declarations.ts';
import { code, definitions, notice, page, paragraph, table } from './markdown.ts';

const introduction = `\`quorumscope/protocol\` is the kit in which the built-in protocols are written.
  Begin with [Your own protocol](../experiment/your-own-protocol.md). A simple
  log needs only the five sections from “The definition” to “Clients and the ledger”.
  All data is read-only, times are microseconds, and \`?\` marks
  what may be left out. A type is omitted where the name gives it, as in \`slot: Slot\` or
  \`replica: ReplicaId\`. ${notice}`;

/** From this section on, the page only lists the names. */
const firstListed = 'Problems and assumptions';

const declarations = `The later sections list each name under the file that declares and
  explains it, and your editor shows the same text when you point at the name. In a clone, these files are in
  \`src\`. In [the package](../install.md#the-package), they are in
  \`node_modules/quorumscope/lib/types\`, and end in \`.d.ts\`.`;

/** A file may have to name these types. Their members are for the simulator. */
const opaque: readonly string[] = ['Manifest', 'MessageTable'];

/** A simple log writes none of these, so the page sends the reader to their declarations. */
const advanced: readonly string[] = [
  'BindingVote',
  'ClusterRules',
  'ProofGroups',
  'ProtocolView',
  'Threshold',
  'WaitConfig',
];

/** The only library whose names the kit passes on. */
const library = 'xstate';

interface Section {
  readonly title: string;
  readonly text: string;
  readonly symbols: ts.Symbol[];
}

export function kitPage(module: Module): string {
  const { checker } = module;
  const sections = readSections(module);
  const shown = new Set(sections.flatMap(({ symbols }) => symbols));
  const link = ({ title }: Section) => `- [${title}](#${title.toLowerCase().replaceAll(' ', '-')})`;
  const explainedCount = sections.findIndex(({ title }) => title === firstListed);
  const blocks = sections.flatMap(({ title, text, symbols }, index) => [
    `## ${title}`,
    paragraph(text),
    ...(index < explainedCount ? explainNames(checker, symbols, shown) : [listNames(checker, symbols)]),
  ]);
  return page([
    '# The protocol kit',
    paragraph(introduction),
    paragraph(declarations),
    sections.map(link).join('\n'),
    ...blocks,
  ]);
}

function explainNames(
  checker: ts.TypeChecker,
  symbols: readonly ts.Symbol[],
  shown: Set<ts.Symbol>,
): readonly string[] {
  const values = symbols.filter(({ flags }) => flags & ts.SymbolFlags.Value);
  const aliases = symbols.filter(
    ({ flags, name }) => flags & ts.SymbolFlags.TypeAlias || opaque.includes(name),
  );
  const interfaces = [...parameterTypes(checker, values, shown), ...symbols.filter(isInterface)];
  const row = (symbol: ts.Symbol) => [code(formatSignature(symbol)), requireDoc(checker, symbol)];
  return [
    table(['name', 'meaning'], values.map(row)),
    table(['type', 'meaning'], aliases.map(row)),
    ...interfaces.flatMap((symbol) => formatInterface(checker, symbol, shown)),
  ];
}

/** The reader is sent to each name's doc comment, so there must be one. */
function listNames(checker: ts.TypeChecker, symbols: readonly ts.Symbol[]): string {
  for (const symbol of symbols) if (fileOf(symbol) !== library) requireDoc(checker, symbol);
  const namesIn = (file: string) =>
    symbols.filter((symbol) => fileOf(symbol) === file).map(({ name }) => code(name));
  const files = [...new Set(symbols.map(fileOf))].sort();
  return table(
    ['file', 'names'],
    files.map((file) => [code(file), namesIn(file).join(', ')]),
  );
}

function fileOf({ declarations: [node] = [] }: ts.Symbol): string {
  if (node === undefined || !isProjectNode(node)) return library;
  return relative(fromRoot('src'), node.getSourceFile().fileName).replaceAll(sep, '/');
}

function readSections({ checker, file }: Module): readonly Section[] {
  const sections: Section[] = [];
  for (const statement of file.statements.filter(ts.isExportDeclaration)) {
    const comment = file.text
      .slice(statement.pos, statement.getStart())
      .match(/(?<=^\/\/ ).*/gm)
      ?.join(' ');
    const [, title, text = ''] = /^(.+?)\. (.*)/.exec(comment ?? '') ?? [];
    if (title !== undefined) sections.push({ title, text, symbols: [] });
    const { exportClause: clause } = statement;
    const names = clause && ts.isNamedExports(clause) ? clause.elements : [];
    sections.at(-1)?.symbols.push(...names.flatMap(({ name }) => symbolAt(checker, name) ?? []));
  }
  // A section begins with what it defines.
  const keyOf = ({ name }: ts.Symbol) => (name.startsWith('define') ? '' : name);
  for (const { symbols } of sections) symbols.sort((a, b) => keyOf(a).localeCompare(keyOf(b), 'en'));
  return sections;
}

function isInterface({ flags, name }: ts.Symbol): boolean {
  return (flags & ts.SymbolFlags.Interface) !== 0 && !opaque.includes(name);
}

/** Nobody imports these interfaces, but a protocol writes their values: parameters, and their members. */
function parameterTypes(
  checker: ts.TypeChecker,
  values: readonly ts.Symbol[],
  shown: Set<ts.Symbol>,
): ts.Symbol[] {
  const found: ts.Symbol[] = [];
  function visit(node: ts.Node): void {
    if (ts.isParameter(node) && formatParameter(node) === 'turn') return;
    let type = ts.isParameter(node) || ts.isPropertySignature(node) ? node.type : undefined;
    if (type && ts.isTypeReferenceNode(type) && type.typeName.getText() === 'Partial')
      type = type.typeArguments?.[0];
    const symbol = type && ts.isTypeReferenceNode(type) ? symbolAt(checker, type.typeName) : undefined;
    const declaration = symbol?.declarations?.find(ts.isInterfaceDeclaration);
    if (
      !symbol ||
      !declaration ||
      shown.has(symbol) ||
      !isProjectNode(declaration) ||
      !readDocComment(checker, symbol)
    )
      return;
    shown.add(symbol);
    found.push(symbol);
    declaration.members.forEach(visit);
  }
  for (const { valueDeclaration: node } of values)
    if (node && ts.isFunctionDeclaration(node)) node.parameters.forEach(visit);
  return found;
}

function isProjectNode(node: ts.Node): boolean {
  return !node.getSourceFile().isDeclarationFile;
}

/** Throws for a name without a doc comment. */
function requireDoc(checker: ts.TypeChecker, symbol: ts.Symbol): string {
  const doc = readDocComment(checker, symbol);
  if (doc === '') throw new Error(`expected a doc comment for ${symbol.name}, found none`);
  return doc;
}

function formatInterface(
  checker: ts.TypeChecker,
  symbol: ts.Symbol,
  shown: ReadonlySet<ts.Symbol>,
): readonly string[] {
  const heading = `### ${symbol.name}`;
  if (advanced.includes(symbol.name))
    return [heading, paragraph(`${requireDoc(checker, symbol)} Its members are in ${code(fileOf(symbol))}.`)];
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  const bases = type.getBaseTypes()?.filter((base) => shown.has(base.symbol)) ?? [];
  const isInherited = ({ name, valueDeclaration }: ts.Symbol): boolean =>
    bases.some((base) => base.getProperty(name)?.valueDeclaration === valueDeclaration);
  const rows = type
    .getProperties()
    .filter((member) => !isInherited(member))
    .map((member) => [code(formatSignature(member)), readDocComment(checker, member)]);
  const plain = rows.flatMap(([member, doc]) => (doc ? [] : member)).join(', ');
  const explained = rows.filter(([, doc]) => doc);
  const links = bases.map(({ symbol: { name } }) => `It extends [${name}](#${name.toLowerCase()}).`);
  return [
    heading,
    paragraph([requireDoc(checker, symbol), ...links].join(' ')),
    definitions(['member', 'meaning'], explained),
    plain && paragraph(`${explained.length > 0 ? 'Further members' : 'Members'}: ${plain}.`),
  ];
}

/** As the source has it, without type parameters. */
function formatSignature(symbol: ts.Symbol): string {
  const [node] = symbol.declarations ?? [];
  const name = formatMemberName(symbol);
  if (node === undefined || !isProjectNode(node)) return name;
  if (ts.isFunctionLike(node))
    return withTypeAnnotation(`${name}(${node.parameters.map(formatParameter).join(', ')})`, node.type);
  const { type } = node as { readonly type?: ts.TypeNode };
  return withTypeAnnotation(name, type, ts.isTypeAliasDeclaration(node) ? ' = ' : ': ');
}

/** A parameter that the function takes apart has only its type, or else only its parts. */
function formatParameter(parameter: ts.ParameterDeclaration): string {
  const { name, type, dotDotDotToken, questionToken, initializer } = parameter;
  const text = type?.getText() ?? '';
  // Each function asks only for the parts of a turn that it needs.
  if (name.getText() === 'turn' || /^(Pick<)?(\w*Turn|HasEffects)/.test(text)) return 'turn';
  if (!ts.isIdentifier(name)) return /^(?!Pick|Omit|Param)[A-Z]/.test(text) ? text : name.getText();
  return withTypeAnnotation(
    `${dotDotDotToken ? '...' : ''}${name.text}${questionToken || initializer ? '?' : ''}`,
    type,
  );
}

/** An editor shows a type that is longer than this better than a table does. */
const maxTypeLength = 64;

function withTypeAnnotation(name: string, type: ts.TypeNode | undefined, sign = ': '): string {
  const text = type?.getText() ?? '';
  const typeByName = name.replace(/^./, (first) => first.toUpperCase()).replace('?', '');
  const saysNothing = ['', 'Done', 'undefined', 'void', typeByName, `${typeByName}Id`].includes(text);
  return saysNothing || code(text).length > maxTypeLength ? name : name + sign + text;
}
