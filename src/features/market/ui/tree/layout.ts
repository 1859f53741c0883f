/** Places the nodes of a sum tree between its root and its row of leaves. */
import type { FoldedTree, TreeNode } from '../../model/proofs/folded-tree.ts';

/** Both run from 0 to 100. The root has the depth 0, and all leaves have the depth 100. */
export interface Place {
  readonly across: number;
  readonly depth: number;
}

/** A node other than the root, with the line that leads to it. */
export interface Branch {
  readonly node: TreeNode;
  readonly from: Place;
  readonly to: Place;
}

export function placeBranches({ root, leaves }: FoldedTree): readonly Branch[] {
  const levels = measureHeight(root);
  const findAcross = (node: TreeNode): number => {
    const [left, right] = node.children;
    if (left && right) return (findAcross(left) + findAcross(right)) / 2;
    return (100 * (leaves.findIndex(({ hash }) => hash === node.hash) + 0.5)) / leaves.length;
  };
  const placeBelow = (nodes: readonly TreeNode[], from: Place): readonly Branch[] =>
    nodes.flatMap((node) => {
      // The root and the leaves stand outside the area, so the first and last lines need less room.
      const level = levels - measureHeight(node);
      const depth = node.kind === 'sum' ? (100 * (level - 0.25)) / (levels - 0.5) : 100;
      const to = { across: findAcross(node), depth };
      return [{ node, from, to }, ...placeBelow(node.children, to)];
    });
  return placeBelow(root.kind === 'sum' ? root.children : [root], { across: 50, depth: 0 });
}

function measureHeight({ children }: TreeNode): number {
  return Math.max(0, ...children.map((child) => 1 + measureHeight(child)));
}
