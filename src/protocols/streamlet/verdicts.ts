/**
 * Streamlet's own verdicts. They read only the trace. A block counts as notarised once two thirds of the
 * replicas have sent a vote for it, whoever received the votes.
 */

import {
  type AlwaysRule,
  alwaysProperty,
  commitsIn,
  type Digest,
  type EvidenceRules,
  type Facts,
  type Heard,
  type HeightOf,
  hearVotes,
  type LostDiskRule,
  oneQuorum,
  type Property,
  type PropertyConfig,
  type Read,
  type SentVote,
  type SentVoteJudge,
  type SignedStatement,
  sentVoteProperties,
  stated,
  twoThirds,
  type Violation,
  votersFor,
} from '../kit/index.ts';
import type { Propose, Vote } from './messages.ts';

const genesisDigest: Digest = '0'.repeat(64);

export function streamletProperties({ replicas }: PropertyConfig, read: Read): readonly Property[] {
  const needed = twoThirds(replicas);
  return [
    ...sentVoteProperties('streamlet', read, {
      'unique-per-epoch': [
        'At most one block of every epoch was notarised.',
        oneQuorum('VOTE', ({ view }) => `in epoch ${view}`),
      ],
      'longest-rule': [
        'No honest replica voted for a block on a shorter chain than it had voted on before.',
        longestRule,
      ],
    }),
    alwaysProperty(streamKey(needed, read), {
      heard: new Map(),
      lengths: new Map(),
      notarised: new Map(),
      final: new Map(),
    }),
  ];
}

/** The length of the chain that ends in this block. Until that is known, `lengths` has the block's parent. */
function chainLength(lengths: Facts, { phase, digest, message, isCorrect }: SentVote): number | undefined {
  if (phase === 'PROPOSE' && !lengths.has(digest)) lengths.set(digest, (message as Propose).parent);
  const unknown: Digest[] = [];
  let below: Digest | number | undefined = digest;
  // A liar may show a block before its parent. Its chain is followed once an honest replica builds on it.
  while (typeof below === 'string') {
    const next: Digest | number | undefined = below === genesisDigest ? 0 : lengths.get(below);
    if (typeof next === 'string') unknown.push(below);
    below = isCorrect || unknown.length <= 1 ? next : undefined;
  }
  if (below === undefined) return undefined;
  for (const block of unknown.reverse()) lengths.set(block, ++below);
  return below;
}

/** LONGEST_RULE: a correct replica never votes for a shorter chain, because its knowledge only grows. */
const longestRule: SentVoteJudge = (vote, { facts }) => {
  const { phase, signer, view, isCorrect } = vote;
  const length = chainLength(facts, vote);
  if (phase !== 'VOTE' || length === undefined || !isCorrect) return null;
  const before = Number(facts.get(`below R${signer}`) ?? 0);
  facts.set(`below R${signer}`, length - 1);
  if (length - 1 >= before) return null;
  const because =
    `R${signer} voted in epoch ${view} for a block after a chain of ${length - 1} ` +
    `blocks, though it had voted on one of ${before}.`;
  return { replicas: [signer], because };
};

/** STREAM_KEY: once a block is final by the rule of three, no other block of its length is ever notarised. */
function streamKey(
  needed: number,
  read: Read,
): AlwaysRule<{
  readonly heard: Heard;
  readonly lengths: Facts;
  /** By length: the notarised blocks. */
  readonly notarised: Map<number, readonly Digest[]>;
  /** By length: the block that a correct replica made final by the rule of three. */
  readonly final: Map<number, Digest>;
}> {
  return {
    id: 'streamlet/stream-key',
    promise: 'No block was notarised at the length of one that is final by the rule of three.',
    reads: ['send', 'broadcast', 'reply', 'commit'],
    judge(memory, event, world) {
      const { lengths, notarised, final } = memory;
      const { votes, heard } = hearVotes(event, world, read, memory.heard);
      for (const vote of votes) {
        const length = chainLength(lengths, vote);
        if (vote.phase !== 'VOTE' || length === undefined) continue;
        const known = notarised.get(length) ?? [];
        if (known.includes(vote.digest) || votersFor(heard, vote).length < needed) continue;
        notarised.set(length, known.concat(vote.digest));
        const clash = beside(length, notarised, final);
        if (clash !== null) return clash;
      }
      if (event.kind !== 'replica' || !world.isCorrect(event.replica)) return null;
      // The rule has made the last block of this event final. The others are its ancestors.
      const head = commitsIn(event).at(-1);
      if (head?.digest == null) return null;
      final.set(head.slot, head.digest);
      return beside(head.slot, notarised, final);
    },
  };
}

function beside(
  length: number,
  notarised: ReadonlyMap<number, readonly Digest[]>,
  final: ReadonlyMap<number, Digest>,
): Violation | null {
  const head = final.get(length);
  const other = notarised.get(length)?.find((digest) => digest !== head);
  if (head === undefined || other === undefined) return null;
  const sentence = 'At length {length}, {head} is final, and another block is notarised there too.';
  return { replicas: [], ...stated(sentence, { length, head }) };
}

/**
 * Decides when nothing that a Streamlet replica signed before it lost its disk can still matter. There are no
 * checkpoints, but a vote counts for one epoch only, and a restarted replica does not vote in the current
 * epoch. What still matters is the length of the chains that it voted for: it must not vote for a shorter one
 * later.
 *
 * This ends when the replica has a final block of a later epoch than it had voted in. No other block of the
 * same length can be notarised (Streamlet, §3, the consistency proof), so every notarised chain that it knew
 * before is shorter than the one that it has now.
 */
export const lostDisk: LostDiskRule = {
  viewOf(message, sender) {
    if (message.type !== 'PROPOSE' && message.type !== 'VOTE') return 0;
    const { replica, epoch } = message as Propose | Vote;
    return replica === sender ? epoch : 0;
  },
  isOver: (forgotten, { decidedView }) => decidedView > forgotten.view,
};

/**
 * What convicts a replica: two proposals or two votes in one epoch, and a vote for a shorter chain than an
 * earlier one, because what an honest replica knows only grows.
 */
export const evidence: Omit<EvidenceRules, 'statements' | 'seal'> = {
  alone: () => null,
  compared: { VOTE: 'VOTE' },
  together(a, b, heightOf) {
    if (a.view === b.view) return null;
    const [first, second] = a.view < b.view ? [a, b] : [b, a];
    const before = chainBelow(first, heightOf);
    if (before === null) return null;
    const after = chainBelow(second, heightOf);
    if (after === null || after >= before) return null;
    const later = `and on one of ${after} in epoch ${second.view}`;
    return `voted on a chain of ${before} in epoch ${first.view}, ${later}`;
  },
  order(vote, heightOf) {
    const length = chainBelow(vote, heightOf);
    return { rank: length ?? Number.POSITIVE_INFINITY, agreesUpTo: length ?? -1 };
  },
  place: ({ view }) => `in epoch ${view}`,
};

/** The number of blocks below the one that the vote is for. */
function chainBelow({ digest }: SignedStatement, heightOf: HeightOf): number | null {
  const height = digest === null ? null : heightOf(digest);
  return height === null ? null : height - 1;
}
