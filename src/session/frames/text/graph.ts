/** A leader of a graph in words, for the marks on the board, its text twin and the answer to a click. */
import { formatCount } from '../../../core/text/names.ts';
import type { GraphBoard } from '../board.ts';
import type { LeaderMarks } from '../graph-board.ts';

/** A few words above the blocks of one round. */
export interface LeaderTag {
  readonly round: number;
  readonly text: string;
  readonly look: 'fate' | 'vote' | 'against' | 'certificate' | 'anchor';
  /** The share of the needed blocks that exist, while some are missing. */
  readonly filled?: number;
}

/** The number of authors of these blocks. A liar counts once. */
export function countAuthors({ blocks }: GraphBoard, indices: readonly number[]): number {
  return new Set(indices.map((index) => blocks[index]?.author)).size;
}

export function fateWord({ fate, isBroken }: LeaderMarks): string {
  return isBroken ? 'disputed' : fate;
}

/** From the leader's round on: what has become of it, and which blocks are the reason. */
export function buildLeaderTags(
  board: GraphBoard,
  leader: LeaderMarks,
  knowsCertificates = true,
): readonly LeaderTag[] {
  const { round, fate, votes, against, certificates, path } = leader;
  const count = (indices: readonly number[]): number => countAuthors(board, indices);
  const tags: LeaderTag[] = [{ round, text: fateWord(leader), look: 'fate' }];
  const { needed } = board;
  const fill = (has: number, noun: string): Pick<LeaderTag, 'text' | 'filled'> =>
    has < needed
      ? { text: `${has} of ${formatCount(needed, noun)}`, filled: has / needed }
      : { text: formatCount(has, noun) };
  const isOpen = fate === 'undecided' && leader.blocks.length > 0;
  if (count(against) >= needed || (votes.flat().length === 0 && against.length > 0)) {
    const has = count(against);
    const who = has < needed ? `${has} of ${needed}` : has;
    const text = `${who} ${has === 1 ? 'leaves' : 'leave'} R${leader.author} out`;
    tags.push({ round: round + 1, text, look: 'against' });
  } else if (votes.flat().length > 0 || isOpen) {
    const most = fill(Math.max(0, ...votes.map(count)), 'vote');
    const text = votes.length > 1 ? `${votes.map(count).join(' + ')} votes` : most.text;
    tags.push({ round: round + 1, ...most, text, look: 'vote' });
    const certified = fill(count(certificates), 'certificate');
    // No single replica holds them yet.
    const sent = fate === 'undecided' && count(certificates) >= needed ? ' sent' : '';
    if (knowsCertificates && (isOpen || board.blocks.some((block) => block.round === round + 2)))
      tags.push({ round: round + 2, ...certified, text: `${certified.text}${sent}`, look: 'certificate' });
  }
  const anchor = board.blocks[path[0] ?? -1];
  const finds = fate === 'committed' ? 'a certificate' : 'none';
  const text = knowsCertificates ? `anchor finds ${finds}` : 'anchor';
  return anchor ? [...tags, { round: anchor.round, text, look: 'anchor' }] : tags;
}

/** "R1, the leader of round 1, is committed: 4 votes, 3 certificates. 3 are needed." */
export function leaderWords(board: GraphBoard, leader: LeaderMarks): string {
  const [, ...reasons] = buildLeaderTags(board, leader).map(({ text }) => text);
  const why = reasons.length > 0 ? `: ${reasons.join(', ')}. A quorum is ${board.needed}` : '';
  return `R${leader.author}, the leader of round ${leader.round}, is ${fateWord(leader)}${why}.`;
}
