/**
 * The one name of each block: "block 5" after its view, epoch, slot or height, and "block 5′" for a later
 * rival. Where every replica proposes, the author comes first: "R1’s block 5".
 */
import type { Digest, DisplayNames } from '../../core/kernel/ids.ts';
import { findBlockNames } from '../../core/text/block-names.ts';
import { renumberAfter } from '../../core/text/display-names.ts';
import { primesOf } from '../frames/block-numbers.ts';
import type { BlockName } from '../frames/board.ts';
import type { Frame } from '../frames/frame.ts';
import { hasRunLetters, NO_OP } from '../frames/letters.ts';
import { type BlockPlace, firstFreeRank, type RankedBlock } from './block-log.ts';
import type { RunLog } from './run-log.ts';

/** The part of a run that names its blocks. */
export interface BlockSource {
  readonly recording: { readonly log: Pick<RunLog, 'blocks' | 'values' | 'wornValue'> };
  readonly assembly: { readonly manifest: { readonly viewWord?: string | undefined } };
  readonly session?: { readonly scenario: { readonly names?: DisplayNames | undefined } };
}

const GENESIS: BlockName = { name: 'genesis', shortName: 'genesis' };
export const DUMMY_BLOCK: BlockName = { name: 'skip', shortName: 'skip' };

/** The name of a block in the whole run. Null for a digest that no block has at this cursor. */
function blockNameAt(run: BlockSource, digest: Digest, cursor: number): string | null {
  const block = run.recording.log.blocks.find(digest, cursor);
  return block === undefined ? null : formatName(block, run).name;
}

/** "block 5′ (B)" for a block, and the letter alone for any other value. Null if it has neither. */
export function valueNameAt(run: BlockSource, digest: Digest, cursor: number): string | null {
  const { log } = run.recording;
  const name = blockNameAt(run, digest, cursor);
  if (name === null) return log.values.letterAt(digest, cursor);
  const worn = log.wornValue(digest);
  const letter = worn?.requests?.length ? log.values.letterAt(worn.digest, cursor) : null;
  return letter === null ? name : `${name} (${letter})`;
}

/** The name of a block in a frame, which may be a local view. Null for a digest that is no block. */
export function blockNameIn(run: BlockSource, frame: Frame, digest: Digest): string | null {
  const { board } = frame;
  if (board === undefined || !('blocks' in board)) return null;
  if (digest === NO_OP) return GENESIS.name;
  const drawn = board.blocks.findLast(({ id }) => id === digest);
  if (drawn !== undefined) return drawn.name;
  const block = run.recording.log.blocks.find(digest, frame.cursor);
  if (block === undefined) return null;
  const rivals = run.recording.log.blocks
    .listRivals(block, frame.cursor)
    .filter(({ id }) => board.blocks.some((other) => other.id === id));
  return formatName(hasRunLetters(frame) ? block : { ...block, rank: rivals.length }, run).name;
}

/**
 * Names the blocks of a board. A prime would betray a rival that a replica has not seen, so a local view
 * counts only the blocks that are given here.
 */
export function createBlockNamer(
  run: BlockSource,
  frame: Frame,
  shown: readonly BlockPlace[],
): (block: BlockPlace) => BlockName {
  const { blocks } = run.recording.log;
  const isShown = ({ id }: BlockPlace): boolean => shown.some((other) => other.id === id);
  return (block) => {
    if (block.id === NO_OP) return GENESIS;
    const logged = blocks.find(block.id, frame.cursor);
    if (logged !== undefined && (logged.rank === 0 || hasRunLetters(frame))) return formatName(logged, run);
    const rivals = blocks.listRivals(logged ?? block, frame.cursor);
    const counted = (hasRunLetters(frame) ? rivals : rivals.filter(isShown)).map(({ rank }) => rank);
    if (logged !== undefined)
      return formatName({ ...logged, rank: counted.filter((rank) => rank < logged.rank).length }, run);
    // A block that its author has not sent yet shows the rank that it would get.
    const unsent = shown.filter(
      ({ id, place, author }) =>
        place === block.place && author === block.author && !rivals.some((rival) => rival.id === id),
    );
    const position = unsent.findIndex(({ id }) => id === block.id);
    return formatName({ ...block, rank: firstFreeRank(counted) + Math.max(0, position) }, run);
  };
}

function formatName({ place, author, rank }: RankedBlock, { assembly, session }: BlockSource): BlockName {
  const number = renumberAfter(assembly.manifest.viewWord ?? 'view', place, session?.scenario.names);
  const shortName = `${number}${primesOf(rank)}`;
  return { name: `${author === undefined ? '' : `R${author}’s `}block ${shortName}`, shortName };
}

/** The blocks of the board that these sentences name, in the order in which they first do. */
export function listNamedBlocks(sentences: readonly string[], { board }: Frame): readonly Digest[] {
  if (board === undefined || !('blocks' in board)) return [];
  const byName = new Map(board.blocks.map(({ id, name }) => [name, id]));
  return [...new Set(findBlockNames(sentences.join(' ')).flatMap((name) => byName.get(name) ?? []))];
}
