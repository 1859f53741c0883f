/**
 * Compiles a protocol file for Node and for the workers of the page. It removes the types, refuses what
 * cannot be pure, and adds the calls by which a `Watch` follows the code. Every line keeps its number.
 */

import type { AnyNode, Node } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import MagicString from 'magic-string';
import { transform } from 'sucrase';
import { kitNames } from '../../runtime/own/manifest.ts';
import { mistake } from '../../runtime/own/watch.ts';
import { parsed } from './parse.ts';

const kit = 'quorumscope/protocol';

/** What a step uses in place of the machine's chance, clock and timers. */
const replacements = new Map([
  ['Math.random', 'turn.ctx.draw()'],
  ['Date', 'turn.ctx.now'],
  ['performance.now', 'turn.ctx.now'],
  ['setTimeout', 'arm()'],
  ['setInterval', 'arm()'],
]);

/** Returns a JavaScript expression whose value is a `ProtocolModule`. Throws a mistake. */
export function compile(source: string, file: string): string {
  const { code, tree } = parsed(source, file);
  const text = new MagicString(code);
  const constants: string[] = [];
  fullAncestor(tree, (node, _state, path) => {
    const isTop = path.slice(1, -1).every(({ type }) => type === 'ExportNamedDeclaration');
    const problem = importProblem(node) ?? impurity(node, code, isTop);
    if (problem !== null) throw mistake(problem, file, lineOf(node));
    if (isTop && node.type === 'VariableDeclaration')
      for (const { id } of node.declarations) if (id.type === 'Identifier') constants.push(id.name);
    addWatch(text, node, path);
  });
  const body = transform(`${text}`, { transforms: ['imports'], disableESTransforms: true }).code;
  const run = `run(require, exports, $watch) {${body}\n;return [${constants}]; }`;
  return `({ file: ${JSON.stringify(file)}, ${run} })`;
}

function importProblem(node: AnyNode): string | null {
  if (node.type === 'ImportExpression' || node.type === 'MetaProperty')
    return `expected only import statements, found a dynamic use of modules`;
  if ('source' in node && node.source && node.source.value !== kit)
    return `expected imports from '${kit}' only, found ${node.source.raw}`;
  if (node.type !== 'ImportSpecifier' || node.imported.type !== 'Identifier') return null;
  const { name } = node.imported;
  return kitNames.includes(name) ? null : `expected a name that '${kit}' exports, found ${name}`;
}

function impurity(node: AnyNode, code: string, isTop: boolean): string | null {
  if (node.type === 'AwaitExpression' || ('async' in node && node.async) || ('await' in node && node.await))
    return 'expected steps that do not wait, found async or await';
  if (isTop && node.type === 'VariableDeclaration' && node.kind !== 'const')
    return `expected const outside of functions (keep all that changes in turn.state), found ${node.kind}`;
  const written = code.slice(node.start, node.end);
  const instead = node.type === 'TemplateElement' ? undefined : replacements.get(written);
  return instead ? `expected ${instead}, which is the same in every replay, found ${written}` : null;
}

/** The walk visits inner nodes first, so later text goes around earlier text. */
function addWatch(text: MagicString, node: AnyNode, path: readonly Node[]): void {
  const wrap = (before: string, { start, end }: Node, after: string) =>
    text.prependRight(start, before).appendLeft(end, after);
  const line = lineOf(node);
  if ('params' in node && !node.generator) {
    wrap(`{ return $watch.call(${line}, () => `, node.body, '); }');
  } else if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') {
    wrap(` $watch.branch(${line}, (`, node.test, '))');
  } else if (isLoop(node)) {
    wrap('{ $turn(); ', node.body, '}');
    const parent = path.at(-2);
    wrap(`{ const $turn = $watch.loop(${line}); `, parent?.type === 'LabeledStatement' ? parent : node, '}');
  }
}

function isLoop(node: Node): node is Node & { readonly body: Node } {
  return /^(For|While|DoWhile)/.test(node.type);
}

function lineOf({ loc }: Node): number {
  return loc?.start.line ?? 1;
}
