/** The claims and values about a board that is a tree of blocks. Any other board has no blocks. */

import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { getOrInsert } from '../../../../core/kernel/maps/remembered.ts';
import type { BoardBlock, TreeBoard } from '../../../../session/frames/board.ts';
import { requireOneOf } from '../model/mistake.ts';
import type { PhraseArguments } from './phrase.ts';
import { boardAt, type EventRange, type StatePhrase, type ValuePhrase } from './reading.ts';

type Mark = (block: BoardBlock) => boolean | undefined;

const isNotarised: Mark = ({ form, isDummy }) => !isDummy && (form === 'backed' || form === 'final');
const final: Mark = ({ form, isUndone, isDummy }) => form === 'final' && !isUndone && !isDummy;

const marks: Readonly<Record<string, Mark>> = {
  notarised: isNotarised,
  certified: isNotarised,
  final,
  committed: final,
  skipped: ({ form, isDummy }) => isDummy && (form === 'backed' || form === 'final'),
  justified: isNotarised,
  undone: ({ isUndone }) => isUndone,
  secret: ({ isSecret }) => isSecret,
};

export const blockStates: readonly StatePhrase[] = [
  {
    form: 'block <id> is <word>',
    example: 'block A is final',
    needs: ['blocks'],
    means:
      'a block of this letter or number is `notarised` (`certified`, `justified`), ' +
      '`final` (`committed`), `skipped`, `undone` or `secret`',
    holds: ({ id, word }, at) => {
      const isMarked = marks[requireOneOf('a state of a block', Object.keys(marks), word)];
      return blocksAt(at).some((block) => isNamed(block, id) && isMarked?.(block));
    },
  },
  {
    form: '<replica> builds on block <id>',
    example: 'R1 builds on block A',
    needs: ['blocks'],
    means: 'the chain that it would extend has a block of this letter, epoch or height',
    holds: ({ replica, id }, at) => chainAt(at, replica).some((block) => isNamed(block, id)),
  },
  {
    form: '<replica> is locked on block <id>',
    example: 'R1 is locked on block A',
    needs: ['blocks', 'locks'],
    means: 'its padlock stands below a block of this letter or number',
    holds: ({ replica, id }, at) =>
      blocksAt(at).some((block) => isNamed(block, id) && block.lockOf?.includes(replica)),
  },
];

export const blockValues: readonly ValuePhrase[] = [
  {
    form: 'blocks at <replica>',
    example: 'blocks at R1',
    needs: ['blocks'],
    means: 'the length of the chain that it would extend',
    read: ({ replica }, at) => {
      const chain = chainAt(at, replica);
      // The board leaves out the first blocks of a very long chain.
      return chain.at(-1)?.place === 0 ? chain.length - 1 : null;
    },
  },
  {
    form: '(?:epoch|height|view) of block <letter>',
    example: 'epoch of block A',
    needs: ['blocks'],
    means: 'that of the first block with this letter; also `height` or `view`',
    read: ({ letter }, at) => blocksAt(at).find((block) => block.letter === letter)?.place ?? null,
  },
  {
    form: 'last final (?:epoch|height|view)',
    example: 'last final epoch',
    needs: ['blocks'],
    means: 'that of the latest final block; also `height` or `view`',
    read: (_, at) => blocksAt(at).findLast(final)?.place ?? null,
  },
  {
    form: 'weight of block <id>',
    example: 'weight of block 5',
    needs: ['blocks'],
    means: 'in the choice of a chain, with its boost; that of the first block with this letter or number',
    read: ({ id }, at) => {
      const { weight } = blocksAt(at).find((block) => isNamed(block, id)) ?? {};
      return weight ? weight.votes + weight.boost : null;
    },
  },
  ...(['justified', 'final'] as const).map((state) => ({
    form: `${state} checkpoint`,
    example: `${state} checkpoint`,
    needs: ['blocks'] as const,
    means: `the latest epoch whose checkpoint is ${state}`,
    read: (_: PhraseArguments, at: EventRange) => {
      const board = boardAt(at);
      return (board?.kind === 'tree' && board.epochs?.[state][0]?.epoch) || 0;
    },
  })),
  {
    form: 'longest chains',
    example: 'longest chains',
    needs: ['blocks'],
    means: 'how many notarised chains have the greatest length',
    read: (_, at) => {
      const lengths = notarisedChains(at).map(({ length }) => length);
      return lengths.filter((length) => length === Math.max(...lengths)).length;
    },
  },
  {
    form: 'certified views in a row',
    example: 'certified views in a row',
    needs: ['blocks'],
    means: 'the most certified blocks from consecutive views that any chain has',
    read: (_, at) => Math.max(0, ...notarisedChains(at).map(countConsecutive)),
  },
  {
    form: 'abandoned blocks',
    example: 'abandoned blocks',
    needs: ['blocks'],
    means: 'how many notarised blocks lie beside the final chain',
    read: (_, at) => {
      const last = blocksAt(at).findLast(final);
      const beside = notarisedChains(at).filter((chain) => last && !chain.includes(last));
      return beside.filter(([tip]) => tip?.form !== 'final').length;
    },
  },
];

export function blocksAt(at: EventRange): readonly BoardBlock[] {
  const board = boardAt(at);
  return board?.kind === 'tree' ? getOrInsert(lettered, board, () => withFileLetters(board, at)) : [];
}

const lettered = new WeakMap<TreeBoard, readonly BoardBlock[]>();

/** In a file, a payment has the letter of its first block on the board, whichever block was sent first. */
function withFileLetters(board: TreeBoard, at: EventRange): readonly BoardBlock[] {
  const { values } = at.run.recording.log;
  const paymentsOf = ({ id }: BoardBlock): string | undefined => values.names.find(id, at.to)?.originalDigest;
  return board.blocks.map((block) => {
    const payments = paymentsOf(block);
    const first = payments && board.blocks.find((other) => paymentsOf(other) === payments);
    const letter = first && values.letterAt(first.place < block.place ? first.id : block.id, at.to);
    return letter && block.letter !== undefined ? { ...block, letter } : block;
  });
}

function isNamed({ letter, place }: BoardBlock, name: string): boolean {
  return letter === name || String(place) === name;
}

function chainAt(at: EventRange, replica: ReplicaId): readonly BoardBlock[] {
  const tip = blocksAt(at).find(({ tipOf }) => tipOf?.some(({ replicas }) => replicas.includes(replica)));
  return tip === undefined ? [] : chainFrom(tip, at);
}

/** One for each notarised block. */
function notarisedChains(at: EventRange): readonly (readonly BoardBlock[])[] {
  return blocksAt(at).flatMap((block) => (isNotarised(block) ? [chainFrom(block, at)] : []));
}

/** The certified blocks at the tip of a chain that have no view between them. The start does not count. */
function countConsecutive(chain: readonly BoardBlock[]): number {
  const last = chain[0]?.place ?? 0;
  const end = chain.findIndex(
    (block, depth) => block.place === 0 || block.place !== last - depth || !isNotarised(block),
  );
  return end < 0 ? chain.length : end;
}

/** From its tip back to the start. Parents come before their children on the board. */
function chainFrom(tip: BoardBlock, at: EventRange): readonly BoardBlock[] {
  const chain = [tip];
  for (const block of blocksAt(at).toReversed()) if (block.id === chain.at(-1)?.parent) chain.push(block);
  return chain;
}
