/**
 * Turns a module into the body of a function. Imports become constants that are read from its arguments, and
 * exports become the members of an object that it returns. Imports of types are gone by now.
 */

import ts from 'typescript';
import { declareConstant } from './watching.ts';

const { factory } = ts;

/** One statement that imports, or that exports from another module. */
export interface Import {
  readonly from: ts.StringLiteral;
  /** The names that the other module must export. */
  readonly names: readonly ts.ImportSpecifier[];
  /** True for `export * from`. */
  readonly passesAllOn: boolean;
}

export interface LinkedModule {
  /** They end by returning the exports, and the values of the file's constants, enums and namespaces. */
  readonly statements: readonly ts.Statement[];
  readonly imports: readonly Import[];
  readonly exported: readonly string[];
}

type Export = readonly [name: string, value: ts.Expression];

/** @param imported the name of a list that has one module for each of `imports` */
export function linkModule(module: readonly ts.Statement[], imported: ts.Expression): LinkedModule {
  const imports: Import[] = [];
  const exported: Export[] = [];
  const [head, rest, passedOn]: [ts.Statement[], ts.Statement[], ts.Expression[]] = [[], [], []];
  for (const node of module) {
    const declaration = parseImport(node);
    const other =
      declaration && factory.createElementAccessExpression(imported, imports.push(declaration) - 1);
    if (other && declaration?.passesAllOn) passedOn.push(other);
    else if (other && ts.isImportDeclaration(node)) head.push(...createBindings(node, other));
    else if (ts.isExportDeclaration(node)) exported.push(...listExports(node, other));
    else {
      const { statement, exports } = withoutExport(node);
      rest.push(statement);
      exported.push(...exports);
    }
  }
  const exports = factory.createObjectLiteralExpression([
    ...passedOn.map((other) => factory.createSpreadAssignment(other)),
    ...exported.map(([name, value]) =>
      factory.createPropertyAssignment(factory.createStringLiteral(name), value),
    ),
  ]);
  const constants = rest.filter(ts.isVariableStatement).flatMap(declaredNames).filter(ts.isIdentifier);
  const result = factory.createReturnStatement(factory.createArrayLiteralExpression([exports, ...constants]));
  return { statements: [...head, ...rest, result], imports, exported: exported.map(([name]) => name) };
}

export function parseImport(node: ts.Statement): Import | null {
  const from = ts.isImportDeclaration(node) || ts.isExportDeclaration(node) ? node.moduleSpecifier : null;
  if (!from || !ts.isStringLiteral(from)) return null;
  // A name that is only passed on may be that of a type, so nobody asks for it here.
  const bindings = ts.isImportDeclaration(node) ? node.importClause?.namedBindings : undefined;
  const names = bindings && ts.isNamedImports(bindings) ? bindings.elements : [];
  return { from, names, passesAllOn: ts.isExportDeclaration(node) && node.exportClause === undefined };
}

/** The default of a module without one is the whole module. */
function createBindings({ importClause }: ts.ImportDeclaration, other: ts.Expression): ts.Statement[] {
  const { name, namedBindings: names } = importClause ?? {};
  const { QuestionQuestionToken: orElse } = ts.SyntaxKind;
  const first = name
    ? [declareConstant(name, factory.createBinaryExpression(member(other, 'default'), orElse, other))]
    : [];
  if (names === undefined) return first;
  if (ts.isNamespaceImport(names)) return [...first, declareConstant(names.name, other)];
  return [
    ...first,
    ...names.elements.map((element) => declareConstant(element.name, member(other, originalName(element)))),
  ];
}

/** The name that the other side of an `as` has. */
export function originalName({ propertyName, name }: ts.ImportSpecifier | ts.ExportSpecifier): string {
  return (propertyName ?? name).text;
}

function member(object: ts.Expression, name: string): ts.Expression {
  return factory.createElementAccessExpression(object, factory.createStringLiteral(name));
}

/** `export { a, b as c }`, also from another module, and `export * as d from`. */
function listExports({ exportClause: clause }: ts.ExportDeclaration, other: ts.Expression | null): Export[] {
  if (clause === undefined) return [];
  if (ts.isNamespaceExport(clause)) return other ? [[clause.name.text, other]] : [];
  const valueFor = (name: string) => (other ? member(other, name) : factory.createIdentifier(name));
  return clause.elements.map((element) => [element.name.text, valueFor(originalName(element))]);
}

/** `export` and `default` are the only modifiers that are left at the top level. */
function withoutExport(node: ts.Statement): { statement: ts.Statement; exports: readonly Export[] } {
  const unnamed = unnamedValue(node);
  if (unnamed !== null) {
    const name = factory.createUniqueName('exported');
    return { statement: declareConstant(name, unnamed), exports: [['default', name]] };
  }
  if (!ts.canHaveModifiers(node) || !ts.getModifiers(node)?.length) return { statement: node, exports: [] };
  const isDefault = ts.getModifiers(node)?.some(({ kind }) => kind === ts.SyntaxKind.DefaultKeyword);
  const exports = declaredNames(node)
    .flatMap(boundNames)
    .map((name): Export => [isDefault ? 'default' : name.text, name]);
  return { statement: factory.replaceModifiers(node, []), exports };
}

/** What `export default` exports, if it has no name. */
function unnamedValue(node: ts.Statement): ts.Expression | null {
  if (ts.isExportAssignment(node)) return node.expression;
  if (ts.isClassDeclaration(node) && node.name === undefined)
    return factory.createClassExpression(undefined, undefined, undefined, node.heritageClauses, node.members);
  if (!ts.isFunctionDeclaration(node) || node.name !== undefined || node.body === undefined) return null;
  const { asteriskToken: star, parameters, body } = node;
  return factory.createFunctionExpression(undefined, star, undefined, undefined, parameters, undefined, body);
}

export function declaredNames(node: ts.Statement): readonly ts.BindingName[] {
  if (ts.isVariableStatement(node)) return node.declarationList.declarations.map(({ name }) => name);
  return (ts.isFunctionDeclaration(node) || ts.isClassDeclaration(node)) && node.name ? [node.name] : [];
}

/** `const { a, b: [c] } = …` declares a and c. */
export function boundNames(name: ts.BindingName): readonly ts.Identifier[] {
  if (ts.isIdentifier(name)) return [name];
  return name.elements.flatMap((element) => (ts.isBindingElement(element) ? boundNames(element.name) : []));
}
