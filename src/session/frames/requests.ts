/**
 * Where the requests of a run stand at one moment. Payments, reads and other operations are all requests.
 * A state belongs to one request at one replica, and a row sums those states up.
 */
import type { ClientId, Digest, ReplicaId, TimeUs } from '../../core/kernel/ids.ts';

export interface RequestId {
  readonly client: ClientId;
  readonly timestamp: number;
}

/** What a request asks for. */
export interface RequestLabel extends RequestId {
  readonly kind: 'payment' | 'read' | 'other';
  /** "25 USD to account 2" */
  readonly words: string;
  /** The account that pays, or whose balance is read. */
  readonly account?: number;
  /** Only a payment has these two: 2, and "25 USD". */
  readonly payee?: number;
  readonly amount?: string;
  /** Absent until it is proposed, and if it only follows another request in a block. */
  readonly letter?: string;
}

/** A request that a replica keeps outside its log or chain. */
export interface HeldRequest extends RequestLabel {
  readonly heldFor: TimeUs;
}

/** What one replica keeps outside its log or chain, once some of it is overdue. */
export interface HeldRequests {
  readonly replica: ReplicaId;
  /** The first few that are overdue, in the order of their arrival. */
  readonly overdue: readonly [HeldRequest, ...HeldRequest[]];
  /** The number of its other requests outside the log. */
  readonly others: number;
}

export interface BlockRequest extends RequestLabel {
  /** Why the ledger has refused it in this block: "not enough balance". */
  readonly refusal?: string;
  /** The block is executed without it, because it was executed before. */
  readonly isSkipped?: true;
  /** The abandoned block or entry that held it before: "block 1′", "slot 2". */
  readonly returnedFrom?: string;
}

/** A slot of a log, or a block. */
export interface RequestPlace {
  /** The slot, or the view, height or round of a block that is not executed. */
  readonly number: number;
  readonly value: Digest;
}

export type StateAtReplica =
  | { readonly kind: 'unheard' | 'down' | 'on-its-way' }
  /** `ignored`: it arrived and changed nothing. `received`: the replica reacted, but does not keep it. */
  | { readonly kind: 'ignored' | 'received'; readonly since: TimeUs }
  /** It waits outside the log. */
  | { readonly kind: 'held'; readonly since: TimeUs }
  | {
      readonly kind: 'proposed';
      readonly place: RequestPlace;
      readonly votes?: { readonly has: number; readonly needed: number };
      /** The replica had it in another place before. */
      readonly hasReturned?: true;
    }
  | {
      readonly kind: 'discarded';
      readonly place: RequestPlace;
      /** Absent for a block that was never executed: no single event leaves it behind. */
      readonly since?: TimeUs;
      /** Present if the replica still holds the request, which then waits for another place. */
      readonly heldSince?: TimeUs;
    }
  /** A replica that has copied a state knows neither the place nor the time. */
  | {
      readonly kind: 'executed' | 'refused';
      readonly place?: RequestPlace;
      readonly since?: TimeUs;
      /** Why the ledger has refused it: "not enough balance". */
      readonly reason?: string;
    };

export type RequestState =
  | StateAtReplica
  /** No replica has it, and no copy is on its way. */
  | { readonly kind: 'lost' }
  /** A liar has proposed it, but has not sent the proposal yet. `until` is absent if only a command will. */
  | { readonly kind: 'held-back'; readonly since: TimeUs; readonly until?: TimeUs }
  | { readonly kind: 'answered'; readonly since: TimeUs; readonly place?: RequestPlace };

export interface RequestRow extends RequestLabel {
  /**
   * The furthest that it has come, or `down` if only crashed replicas have had it. In a local view, its state
   * at the viewer.
   */
  readonly state: RequestState;
  /** The replicas that are in that state. For `held-back`, the liar. Empty for `lost` and `answered`. */
  readonly replicas: readonly ReplicaId[];
  /** The name of the block in `state.place`: "block 5′". Absent for a slot. */
  readonly blockName?: string;
  /** Sorts the rows by the time of their sending. In a local view, by their arrival at the viewer. */
  readonly order: number;
  /** By replica. In a local view, those of the other replicas are null. */
  readonly states: readonly (StateAtReplica | null)[];
  /** A local view has none of the following, because only the client knows them. */
  readonly sentAt?: TimeUs;
  /** When the client first sent it again. */
  readonly resentAt?: TimeUs;
  /** The client has sent it again after a replica had executed it, and no other slot has executed it. */
  readonly isExecutedOnce?: true;
  /** The replica that the client asks, if it asks no other. */
  readonly onlyReplica?: ReplicaId;
  /** What the client has accepted: "paid", "75 USD". A chain may still discard the request afterwards. */
  readonly answer?: { readonly at: TimeUs; readonly says: string; readonly isRefusal: boolean };
}

export interface RequestList {
  /**
   * The most important come first: the followed one, those that the caption names, those that have waited
   * longest, and then the newest of the finished ones.
   */
  readonly rows: readonly RequestRow[];
  /** The requests without a row. A local view counts only those that the viewer holds. */
  readonly more: { readonly waiting: number; readonly answered: number };
}

export function isSameRequest(a: RequestId, b: RequestId): boolean {
  return a.client === b.client && a.timestamp === b.timestamp;
}
