/**
 * The key below a tree with epochs. A narrow board drops its end, so what decides this moment comes first.
 */
import type { BoardBlock, BoardEpochs } from '../../frames/board.ts';

export function epochsKey(blocks: readonly BoardBlock[], { offence, links }: BoardEpochs): readonly string[] {
  const reasons = blocks.flatMap(({ tipOf = [] }) => tipOf.flatMap(({ why }) => why?.kind ?? []));
  const has = (is: (block: BoardBlock) => unknown): boolean => blocks.some(is);
  const hasRival = ({ id, parent }: BoardBlock): boolean =>
    has((one) => one.parent === parent && one.id !== id);
  const isUnseen = reasons.length > 0 && reasons.every((kind) => kind === 'unseen');
  const isSplit = reasons.includes('final');
  return [
    isSplit && 'A head never leaves its final chain.',
    !isUnseen && has((one) => one.weight?.boost && hasRival(one)) && 'Boost: bonus for a timely new block.',
    has(({ isSecret }) => isSecret) && 'Dashed box: only liars have it.',
    'Number: weight.',
    // The arcs of an offence take the place of the links.
    !offence && links.length > 0 && 'Solid arc: enough votes. Dashed: too few.',
    !isSplit && has(({ form }) => form === 'backed') && 'Justified: halfway to final.',
    'Filled: final.',
  ].filter((note) => note !== false);
}
