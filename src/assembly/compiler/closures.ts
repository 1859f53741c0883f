/**
 * Adds the calls by which code that is loading reports what no walk over its objects would find: the
 * variables of closures, private fields, and the arguments of `bind` and `Proxy`. Variables are matched by
 * name alone, because reporting one too many does no harm.
 */
import ts from 'typescript';
import { boundNames, declaredNames } from './linking.ts';
import { lineOfNode } from './parse.ts';

const { factory, SyntaxKind } = ts;

/** An expression that reads a variable, and the node that declares it. */
type Variable = readonly [value: ts.Expression, declaration: ts.Node];

/**
 * @param before the number after which the lines of this file are counted
 * @param watch the name by which the code reaches the `CodeTracker`
 */
export function reportVariables(
  file: readonly ts.Statement[],
  tree: ts.SourceFile,
  before: number,
  watch: ts.Identifier,
  context: ts.TransformationContext,
): readonly ts.Statement[] {
  const shared = factory.createPropertyAccessExpression(watch, 'shared');

  function call(owner: ts.Expression, method: string, at: ts.Node, value: ts.Expression): ts.Expression {
    const line = factory.createNumericLiteral(before + lineOfNode(tree, at));
    return factory.createCallExpression(
      factory.createPropertyAccessExpression(owner, method),
      [],
      [line, value],
    );
  }

  /** The variables are read only after the loading, so a scope can report them before it declares them. */
  function report(variables: readonly Variable[]): ts.Expression {
    const calls = variables.map(([value, at]) =>
      call(
        watch,
        'keep',
        at,
        factory.createArrowFunction(undefined, undefined, [], undefined, undefined, value),
      ),
    );
    const isOpen = factory.createPropertyAccessExpression(shared, 'isOpen');
    return factory.createLogicalAnd(isOpen, factory.createArrayLiteralExpression(calls));
  }

  function withReport(statements: readonly ts.Statement[], variables: readonly Variable[]) {
    if (variables.length === 0) return statements;
    return [factory.createExpressionStatement(report(variables)), ...statements];
  }

  function reportStatements(statements: readonly ts.Statement[]): readonly ts.Statement[] {
    const variables = selectCaptured(statements.flatMap(declaredNames), statements);
    // A statement stays a statement.
    return withReport(statements.map(visit) as ts.Statement[], variables);
  }

  /** The body of a function, a loop or a `catch` reports the variables of its head. */
  function reportBody(body: ts.Node, variables: readonly Variable[]): ts.Node {
    if (variables.length === 0) return body;
    if (ts.isBlock(body)) return factory.updateBlock(body, withReport(body.statements, variables));
    if (!ts.isExpression(body)) return body;
    return factory.createParenthesizedExpression(factory.createComma(report(variables), body));
  }

  /** One more private field reports the others, and the `this` of the arrow functions among them. */
  function reportFields(members: readonly ts.ClassElement[], isStatic: boolean): readonly ts.ClassElement[] {
    const fields = members.filter(ts.isPropertyDeclaration).filter((field) => hasStatic(field) === isStatic);
    if (fields[0] === undefined) return [];
    const hidden = fields.flatMap(({ name }): Variable[] =>
      ts.isPrivateIdentifier(name)
        ? [[factory.createPropertyAccessExpression(factory.createThis(), name), name]]
        : [],
    );
    const modifiers = isStatic ? [factory.createModifier(SyntaxKind.StaticKeyword)] : [];
    const name = factory.createUniquePrivateName('#reported');
    const value = report([[factory.createThis(), fields[0]], ...hidden]);
    return [factory.createPropertyDeclaration(modifiers, name, undefined, undefined, value)];
  }

  function visitChild(node: ts.Node, child: ts.Node): ts.VisitResult<ts.Node> {
    const visited = visit(child);
    if (child === findBody(node)) return reportBody(visited, listHeadVariables(node));
    if (ts.isClassLike(node) && child === node.members.at(-1))
      return [visited, ...reportFields(node.members, false), ...reportFields(node.members, true)];
    const isHeld = ts.isExpression(visited) && !ts.isSpreadElement(visited) && isHiddenArgument(node, child);
    return isHeld ? call(shared, 'hold', child, visited) : visited;
  }

  function visit(node: ts.Node): ts.Node {
    if (ts.isBlock(node)) return factory.updateBlock(node, reportStatements(node.statements));
    if (ts.isCaseClause(node))
      return factory.updateCaseClause(node, node.expression, reportStatements(node.statements));
    if (ts.isDefaultClause(node)) return factory.updateDefaultClause(node, reportStatements(node.statements));
    return ts.visitEachChild(node, (child) => visitChild(node, child), context);
  }

  return reportStatements(file);
}

function findBody(node: ts.Node): ts.Node | undefined {
  if (ts.isIterationStatement(node, false)) return node.statement;
  if (ts.isCatchClause(node)) return node.block;
  return ts.isFunctionLike(node) && 'body' in node ? node.body : undefined;
}

function listHeadVariables(node: ts.Node): readonly Variable[] {
  const scope: ts.Node[] = [];
  ts.forEachChild(node, (child) => void scope.push(child));
  const declarations = scope.flatMap((child) =>
    ts.isVariableDeclarationList(child) ? child.declarations : child,
  );
  const names = declarations.flatMap((child) =>
    ts.isParameter(child) || ts.isVariableDeclaration(child) ? child.name : [],
  );
  const variables = selectCaptured(names, scope);
  if (!ts.isFunctionLike(node) || ts.isArrowFunction(node)) return variables;
  const captured = listCaptured(scope);
  const implicit = { this: factory.createThis(), arguments: factory.createIdentifier('arguments') };
  const used = Object.entries(implicit).filter(([name]) => captured.has(name));
  return [...variables, ...used.map(([, value]): Variable => [value, node])];
}

function selectCaptured(declared: readonly ts.BindingName[], scope: readonly ts.Node[]): readonly Variable[] {
  if (declared.length === 0) return [];
  const captured = listCaptured(scope);
  return declared
    .flatMap(boundNames)
    .flatMap((name): Variable[] => (captured.has(name.text) ? [[name, name]] : []));
}

/** The names that occur inside the functions and classes of a scope. */
function listCaptured(scope: readonly ts.Node[]): ReadonlySet<string> {
  const names = new Set<string>();
  function collect(node: ts.Node, isInside: boolean): void {
    if (isInside && ts.isIdentifier(node)) names.add(node.text);
    if (isInside && node.kind === SyntaxKind.ThisKeyword) names.add('this');
    const isClosure = isInside || ts.isFunctionLike(node) || ts.isClassLike(node);
    ts.forEachChild(node, (child) => collect(child, isClosure));
  }
  for (const node of scope) collect(node, false);
  return names;
}

function hasStatic({ modifiers }: ts.PropertyDeclaration): boolean {
  return modifiers?.some(({ kind }) => kind === SyntaxKind.StaticKeyword) ?? false;
}

function isHiddenArgument(node: ts.Node, child: ts.Node): boolean {
  if (!ts.isCallOrNewExpression(node) || child === node.expression) return false;
  const called = ts.isPropertyAccessExpression(node.expression) ? node.expression.name : node.expression;
  return ts.isIdentifier(called) && ['bind', 'Proxy', 'revocable'].includes(called.text);
}
