/** The claims and values about the graph of blocks that one replica holds. */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { buildBoard } from '../../../../session/board/board-of.ts';
import { createBoardSource } from '../../../../session/board/source.ts';
import type { GraphBoard } from '../../../../session/frames/board.ts';
import type { LeaderMarks } from '../../../../session/frames/graph-board.ts';
import { countAuthors } from '../../../../session/frames/text/graph.ts';
import { expectedError, requireOneOf } from '../model/mistake.ts';
import { type EventRange, frameAt, type StatePhrase, type ValuePhrase } from './reading.ts';

export const graphStates: readonly StatePhrase[] = [
  {
    form: '<replica> has <word> round <number>',
    example: 'R1 has committed round 2',
    means: 'in its graph, the leader of this recent round is `committed`, or `skipped`',
    holds: ({ replica, word, number }, at) =>
      requireOneOf('what becomes of a leader', ['committed', 'skipped'], word) ===
      findLeader(graphAt(at, replica), number)?.fate,
  },
  {
    form: '<replica> has the block of <replicas> in round <number>',
    example: 'R1 has the block of R2 in round 3',
    means: 'it is in the last rounds of its graph',
    holds: ({ replica, replicas, number }, at) => {
      const { blocks } = graphAt(at, replica);
      return replicas.every((id) => blocks.some(({ author, round }) => author === id && round === number));
    },
  },
  {
    form: '<replica> has a <word> for <id> at <replicas>',
    example: 'R1 has a vote for A at R0',
    means: 'the graph of R0 has its `vote` or `certificate` for the leader’s block of this letter or round',
    holds: ({ replica, replicas, word, id }, at) => {
      const kind = requireOneOf('what a block can be', ['vote', 'certificate'], word);
      return replicas.every((holder) => findSupporters(graphAt(at, holder), kind, id).includes(replica));
    },
  },
];

export const graphValues: readonly ValuePhrase[] = [
  {
    form: '<word> for round <number> at <replica>',
    example: 'votes for round 2 at R1',
    means: 'the `votes` or `certificates` that its graph has for the leader of this recent round',
    read: ({ replica, word, number }, at) => {
      const kind = requireOneOf('what a graph counts', ['votes', 'certificates'], word);
      const board = graphAt(at, replica);
      const leader = findLeader(board, number);
      return leader
        ? countAuthors(board, kind === 'votes' ? leader.votes.flat() : leader.certificates)
        : null;
    },
  },
];

export function graphAt(at: EventRange, replica: ReplicaId): GraphBoard {
  const source = createBoardSource(at.run, frameAt(at));
  const board = buildBoard({ ...source, holders: source.holders.filter(({ id }) => id === replica) });
  if (board.kind !== 'graph')
    throw expectedError('a protocol whose board is a graph', at.run.assembly.manifest.title);
  return board;
}

function findLeader({ leaders }: GraphBoard, round: number): LeaderMarks | undefined {
  return leaders.find((leader) => leader.round === round);
}

/** The authors of the votes or certificates for the leader's block that has this letter or round. */
function findSupporters(board: GraphBoard, kind: string, name: string): readonly ReplicaId[] {
  const { blocks, leaders } = board;
  const support = leaders.flatMap((leader) =>
    leader.blocks.flatMap((block, position) => {
      if (blocks[block]?.letter !== name && String(leader.round) !== name) return [];
      const votes = leader.votes[position] ?? [];
      if (kind === 'vote') return votes;
      // A liar has several blocks, and its certificates belong to the one with a quorum of votes.
      return countAuthors(board, votes) >= board.needed ? leader.certificates : [];
    }),
  );
  return support.flatMap((index) => blocks[index]?.author ?? []);
}
