/** A protocol says how many faults it tolerates and what a quorum is, so nobody else computes them. */
import { complaint, isNode, type Node, type Source, walk } from '../source.ts';

const ADVICE = 'a threshold computed by hand: ask the protocol’s cluster (src/core/kernel/cluster.ts)';

export function thresholdsAreAsked(source: Source): readonly string[] {
  if (/^src\/(core\/kernel|protocols|features\/[^/]+\/protocols)\//.test(source.path)) return [];
  const complaints: string[] = [];
  walk(source.program, (node) => {
    if (isByHand(node)) complaints.push(complaint(source, node.start, ADVICE));
  });
  return complaints;
}

/** `faults + 1`, `2 * info.faults`, `replicas - faults`, `(replicas - 1) / 3` */
function isByHand({ type, operator, left, right }: Node): boolean {
  if (type !== 'BinaryExpression' || !isNode(left) || !isNode(right)) return false;
  if (operator === '-') return lastName(right) === 'faults';
  if (operator === '+' || operator === '*') {
    return (
      (lastName(left) === 'faults' && isNumber(right)) || (isNumber(left) && lastName(right) === 'faults')
    );
  }
  const top = left.type === 'ParenthesizedExpression' ? left.expression : left;
  if (operator !== '/' || !isNode(top) || !isNode(top.left) || !isNode(top.right)) return false;
  return top.operator === '-' && lastName(top.left) === 'replicas' && top.right.value === 1;
}

/** `faults` of `faults` and of `info.faults`. */
function lastName(node: Node): unknown {
  const name = node.type === 'MemberExpression' && isNode(node.property) ? node.property : node;
  return name.type === 'Identifier' ? name.name : null;
}

function isNumber({ type, value }: Node): boolean {
  return type === 'Literal' && typeof value === 'number';
}
