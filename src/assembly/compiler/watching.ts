/**
 * Adds the calls by which a `CodeTracker` follows the code: one in each function, condition, loop, spread
 * and `try`, around `typeof` of a global, and where an assignment hides a method. Every name keeps its
 * meaning.
 */
import ts from 'typescript';
import { hostGlobals } from '../custom/globals.ts';
import { lineOfNode } from './parse.ts';

const { factory } = ts;

/**
 * @param before the number after which the lines of this file are counted
 * @param watch the name by which the code reaches the `CodeTracker`
 */
export function instrument(
  tree: ts.SourceFile,
  before: number,
  watch: ts.Identifier,
  context: ts.TransformationContext,
) {
  function call(method: string, node: ts.Node, ...more: readonly ts.Expression[]): ts.Expression {
    const line = factory.createNumericLiteral(before + lineOfNode(tree, node));
    const member = factory.createPropertyAccessExpression(watch, method);
    return factory.createCallExpression(member, undefined, [line, ...more]);
  }

  /** The count of a loop begins in front of all its labels. */
  function watchedLoop(statement: ts.Node, loop: ts.IterationStatement): ts.Statement {
    const turn = factory.createUniqueName('turn');
    const count = factory.createExpressionStatement(factory.createCallExpression(turn, undefined, []));
    const inside = (node: ts.Node): ts.Node => {
      if (node === loop.statement) return factory.createBlock([count, visit(node) as ts.Statement], true);
      const isOnTheWay = ts.isLabeledStatement(node) ? asLoop(node) === loop : node === loop;
      return isOnTheWay ? ts.visitEachChild(node, inside, context) : visit(node);
    };
    // A statement stays a statement.
    return factory.createBlock(
      [declareConstant(turn, call('loop', loop)), inside(statement) as ts.Statement],
      true,
    );
  }

  /** A `finally` can swallow an exception too, also one from the `catch` before it. */
  function watchedTry({ tryBlock, catchClause, finallyBlock }: ts.TryStatement): ts.Statement {
    const inner = catchClause
      ? factory.createTryStatement(reporting(tryBlock), catchClause, undefined)
      : tryBlock;
    return finallyBlock ? factory.createTryStatement(reporting(inner), undefined, finallyBlock) : inner;
  }

  function reporting(statement: ts.Statement): ts.Block {
    const error = factory.createUniqueName('error');
    const caught = factory.createCallExpression(
      factory.createPropertyAccessExpression(watch, 'caught'),
      [],
      [error],
    );
    const clause = factory.createCatchClause(
      error,
      factory.createBlock([factory.createThrowStatement(caught)]),
    );
    return factory.createBlock([
      factory.createTryStatement(factory.createBlock([statement]), clause, undefined),
    ]);
  }

  function watchedProbe(node: ts.TypeOfExpression): ts.Expression {
    const readType = factory.createArrowFunction(undefined, undefined, [], undefined, undefined, node);
    return factory.createCallExpression(
      factory.createPropertyAccessExpression(watch, 'probe'),
      [],
      [readType],
    );
  }

  function withUnshadowing(target: ts.PropertyAccessExpression): ts.Expression {
    const member = factory.createPropertyAccessExpression(watch, 'unshadow');
    const given = [target.expression, factory.createStringLiteral(target.name.text)];
    const object = factory.createCallExpression(member, [], given);
    return factory.updatePropertyAccessExpression(target, object, target.name);
  }

  function watchedChild(node: ts.Node, child: ts.Node): ts.Node {
    const next = visit(child);
    // A condition or a returned value stays an expression.
    const expression = next as ts.Expression;
    if (child === findCondition(node)) return call('branch', node, expression);
    if (child === findShadowed(node)) return withUnshadowing(next as ts.PropertyAccessExpression);
    if (isCopy(node)) return call('copy', node, expression);
    if (ts.isReturnStatement(node)) return withoutTailCall(expression);
    if (!ts.isFunctionLike(node) || !('body' in node) || child !== node.body) return next;
    const enter = call('enter', node);
    if (!ts.isBlock(next))
      return factory.createParenthesizedExpression(factory.createComma(enter, withoutTailCall(expression)));
    return factory.updateBlock(next, [factory.createExpressionStatement(enter), ...next.statements]);
  }

  function visit(node: ts.Node): ts.Node {
    const loop = asLoop(node);
    if (loop !== null) return watchedLoop(node, loop);
    if (ts.isTypeOfExpression(node) && mayBeGlobal(node.expression)) return watchedProbe(node);
    const watched = ts.visitEachChild(node, (child) => watchedChild(node, child), context);
    if (ts.isTryStatement(watched)) return watchedTry(watched);
    if (!ts.isCallOrNewExpression(watched)) return watched;
    const method = findListCounter(watched);
    return method === null ? watched : call(method, node, watched);
  }

  return visit;
}

export function declareConstant(name: ts.BindingName, value: ts.Expression): ts.Statement {
  const declaration = factory.createVariableDeclaration(name, undefined, undefined, value);
  const list = factory.createVariableDeclarationList([declaration], ts.NodeFlags.Const);
  return factory.createVariableStatement(undefined, list);
}

/** True for `process`, and also for a variable of the code with such a name. */
function mayBeGlobal(node: ts.Expression): boolean {
  if (ts.isParenthesizedExpression(node)) return mayBeGlobal(node.expression);
  return ts.isIdentifier(node) && (node.text in globalThis || hostGlobals.includes(node.text));
}

/** The left side of `list.values = …`, where the name is that of a method of lists or of functions. */
function findShadowed(node: ts.Node): ts.Node | null {
  if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== ts.SyntaxKind.EqualsToken) return null;
  const { left } = node;
  if (!ts.isPropertyAccessExpression(left) || left.expression.kind === ts.SyntaxKind.SuperKeyword)
    return null;
  return left.name.text in [] || left.name.text in Function.prototype ? left : null;
}

/** The tracker's method that counts the list which a call makes, or null. */
function findListCounter({ expression: called, flags }: ts.CallExpression | ts.NewExpression): string | null {
  if (ts.isIdentifier(called)) return called.text === 'Array' ? 'allocate' : null;
  // A call around a part of an optional chain would cut the chain.
  if (!ts.isPropertyAccessExpression(called) || flags & ts.NodeFlags.OptionalChain) return null;
  if (called.name.text === 'concat') return 'copy';
  return called.name.text === 'from' ? 'allocate' : null;
}

/** WebKit drops a function from the stack when it ends with a call. The line of that call would be lost. */
function withoutTailCall(value: ts.Expression): ts.Expression {
  return factory.createElementAccessExpression(factory.createArrayLiteralExpression([value]), 0);
}

/** `throw` counts too, because only an `Error` knows its own line. */
function findCondition(node: ts.Node): ts.Node | null {
  if (ts.isIfStatement(node) || ts.isThrowStatement(node)) return node.expression;
  return ts.isConditionalExpression(node) ? node.condition : null;
}

/** A spread that reads a value. In `[first, ...rest] = list`, the same syntax is written to. */
function isCopy(node: ts.Node): boolean {
  const written = ts.isSpreadElement(node) || ts.isSpreadAssignment(node) ? ts.getParseTreeNode(node) : null;
  const isTarget = (part: ts.Node): boolean => {
    const { parent } = part;
    if (ts.isSourceFile(part)) return false;
    if (ts.isForOfStatement(parent) || ts.isForInStatement(parent)) return parent.initializer === part;
    const isAssignment =
      ts.isBinaryExpression(parent) && parent.operatorToken.kind === ts.SyntaxKind.EqualsToken;
    return isAssignment && parent.left === part;
  };
  return written != null && !ts.findAncestor(written, isTarget);
}

/** The statement without its labels, if it is a loop. */
function asLoop(node: ts.Node): ts.IterationStatement | null {
  if (ts.isLabeledStatement(node)) return asLoop(node.statement);
  return ts.isIterationStatement(node, false) ? node : null;
}
