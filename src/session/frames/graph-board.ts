/** The board of a protocol in which every replica proposes. Blocks name each other by their index. */
import type { Digest, ReplicaId } from '../../core/kernel/ids.ts';
import type { GraphLeader } from '../../core/kernel/shown/graph.ts';

export interface Graph {
  /** By replica: "liar", "down", or nothing. */
  readonly authors: readonly string[];
  /** The votes that make a certificate, and the certificates that commit. */
  readonly needed: number;
  /** By round and author. */
  readonly blocks: readonly GraphNode[];
  /** By round, without gaps. */
  readonly leaders: readonly LeaderMarks[];
  /** The round of the leader that there is most to say about. */
  readonly focus: number;
}

/** What a block shows, in the graph and in a log. */
export interface GraphLabel {
  readonly id: Digest;
  readonly author: ReplicaId;
  /** What captions call it: "R1’s block 5′". */
  readonly name: string;
  /** The end of its name, for a small label: "5′". */
  readonly shortName: string;
  /** Absent for most blocks without a payment. */
  readonly letter?: string;
  /** Its place in the log, from 1; absent until it has one. */
  readonly place?: number;
  readonly leads?: true;
  /** It is in the log, and the ledger has refused one of its requests. */
  readonly hasRefusal?: true;
}

export interface GraphNode extends GraphLabel {
  readonly round: number;
  /** Those on the board, without old ones that its author has referenced before. In a crowd, only leaders. */
  readonly parents: readonly number[];
  /** An honest replica that is up lacks it. */
  readonly isPartial?: true;
}

/** A leader, and the blocks that decide it. */
export interface LeaderMarks extends Pick<GraphLeader, 'round' | 'author' | 'fate'> {
  /** Its blocks. Only a liar has several. */
  readonly blocks: readonly number[];
  /** For each of these, the blocks of the next round that reference it. */
  readonly votes: readonly (readonly number[])[];
  /** The other blocks of the next round. */
  readonly against: readonly number[];
  readonly certificates: readonly number[];
  /** If a later leader has decided it: that one's block, and the way from there to a certificate. */
  readonly path: readonly number[];
  /** Honest replicas have decided it differently. */
  readonly isBroken?: true;
}

export interface LogEntry extends GraphLabel {
  readonly place: number;
  /** Another honest replica has another block in this place. */
  readonly isBroken?: true;
}
