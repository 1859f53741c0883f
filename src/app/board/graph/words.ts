/** A graph in words, for its text twin and for screen readers. */
import { formatCount } from '../../../core/text/names.ts';
import type { GraphBoard, GraphRow } from '../../../session/frames/board.ts';
import type { GraphNode } from '../../../session/frames/graph-board.ts';
import { leaderWords } from '../../../session/frames/text/graph.ts';

export function nodeWords(node: GraphNode, { blocks }: GraphBoard): string {
  const { name, letter, leads, place, isPartial, parents } = node;
  const names = parents.map((index) => blocks[index]?.name);
  const parts = [
    name,
    letter,
    leads && 'leader',
    place && `place ${place} in the log`,
    node.hasRefusal && 'holds a refused payment',
    isPartial && 'not at every replica',
    names.length > 0 && `references ${names.join(' and ')}`,
  ];
  return parts.filter(Boolean).join(', ');
}

/** "9 blocks, lately A, C, B" */
export function logWords({ log }: GraphRow): string {
  const letters = log.flatMap(({ letter }) => letter ?? []);
  const paid = letters.length > 0 ? `, lately ${letters.join(', ')}` : '';
  return `${formatCount(log.at(-1)?.place ?? 0, 'block')}${paid}`;
}

/** A sentence for each leader, and then for each block. The newest come first. */
export function graphWords(board: GraphBoard): readonly string[] {
  const top = board.blocks.at(-1)?.round ?? 0;
  const leaders = board.leaders
    .filter(({ round }) => round <= top)
    .map((leader) => leaderWords(board, leader));
  const blocks = new Set(board.blocks.map((node) => `${nodeWords(node, board)}.`));
  return [...leaders.reverse(), ...[...blocks].reverse()];
}
