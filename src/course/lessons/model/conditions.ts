/**
 * What lessons can ask about a run, as plain data: breakpoints, measured values, and claims about them. The
 * engine evaluates them in src/course/lessons/service.
 */
import type { ReplicaId } from '../../../core/kernel/ids.ts';

/** A condition on the next event. An absent field, such as `replica` or `slot`, matches everything. */
export type Until =
  /** All messages that were on their way have arrived. */
  | { readonly until: 'round' }
  | { readonly until: 'quiet' }
  /** A message of this type arrives and is not refused. */
  | { readonly until: 'message'; readonly type: string; readonly to?: ReplicaId }
  /** A replica sends a message of this type. */
  | { readonly until: 'sends'; readonly type: string; readonly replica?: ReplicaId }
  | { readonly until: 'commit'; readonly slot?: Amount; readonly replica?: ReplicaId }
  /** A replica's slot enters this phase. */
  | {
      readonly until: 'phase';
      readonly phase: string;
      readonly replica: ReplicaId;
      readonly slot?: Amount;
    }
  /** A replica becomes active in a new view. View 0 at the start does not count. */
  | { readonly until: 'view'; readonly view?: Amount; readonly replica?: ReplicaId }
  | { readonly until: 'timer'; readonly timer: string; readonly replica?: ReplicaId }
  /** A command takes effect and is not refused. */
  | { readonly until: 'command'; readonly do: string }
  /** A client sends a request for the first time, or again. */
  | { readonly until: 'submitted' | 'retried' }
  /** A client accepts a result. With `voter`, the reply of this replica was one of those that it counted. */
  | { readonly until: 'accepted'; readonly voter?: ReplicaId }
  | { readonly until: 'rule'; readonly rule: string; readonly replica?: ReplicaId }
  | { readonly until: 'stable'; readonly slot?: Amount; readonly replica?: ReplicaId }
  /** The replica's state differs from, or equals, that of replicas that have executed as many slots. */
  | { readonly until: 'root-differs' | 'root-equal'; readonly replica: ReplicaId }
  | { readonly until: 'any'; readonly of: readonly Until[] };

/**
 * A value measured in a run: a number, a text or a list of replicas. Counts cover the events of the step. If
 * the step runs nothing, they cover all events so far.
 */
export type Measure =
  /** Copies of messages that were sent, lost ones included. */
  | ({ readonly measure: 'sent' } & MessageFilter)
  /** Messages that arrived and were not refused. */
  | ({ readonly measure: 'taken' } & MessageFilter)
  | ({ readonly measure: 'refused' } & MessageFilter)
  /** Replicas that sent such messages, in ascending order. */
  | ({ readonly measure: 'senders' } & MessageFilter)
  /** Receivers of the messages of this type that the last event sent. */
  | { readonly measure: 'recipients'; readonly type: string }
  /** Length of the list that another measure gives. */
  | { readonly measure: 'count'; readonly of: Measure }
  | { readonly measure: 'sum' | 'product'; readonly of: readonly Amount[] }
  /** Events that executed requests of the slot. A slot that is decided again executes nothing. */
  | { readonly measure: 'executions'; readonly slot: Amount }
  /** Number of violated properties after the last event. With `property`, only this one counts. */
  | { readonly measure: 'violations'; readonly property?: string }
  /** Replicas whose equal replies made a client accept its last result. */
  | { readonly measure: 'voters' }
  /** Signers of the certificate with which the last event committed a slot or made a checkpoint stable. */
  | { readonly measure: 'signers' }
  /** Replicas whose slot is in this phase after the last event. */
  | { readonly measure: 'in-phase'; readonly phase: string; readonly slot: Amount }
  /** The replica of the last event, as a list of one. */
  | { readonly measure: 'where' }
  /** The highest view that a replica is active in. */
  | { readonly measure: 'view' }
  | { readonly measure: 'replicas' | 'faults' | 'quorum' | 'weak-quorum' | 'checkpoint-interval' }
  /** A value that the last event gave when it cited a rule. */
  | { readonly measure: 'cited'; readonly rule: string; readonly name: string }
  /** The slot that the last event is about. */
  | { readonly measure: 'slot' }
  | { readonly measure: 'executed' | 'stable'; readonly replica: ReplicaId }
  /** The slot after which the replica's state differs from that of others with as many slots; 0 if equal. */
  | { readonly measure: 'differs'; readonly replica: ReplicaId }
  /** First digits of the replica's state root, or of the differing root of the others. */
  | { readonly measure: 'root' | 'other-root'; readonly replica: ReplicaId }
  | {
      readonly measure: 'balance';
      readonly replica: ReplicaId;
      readonly account: number;
      readonly asset: string;
    }
  /** Milliseconds from the last event that meets `from` to the first one after it that meets `to`. */
  | { readonly measure: 'span'; readonly from: Until; readonly to: Until };

/** Selects the messages that match every given field. `from` and `to` are replicas. */
export interface MessageFilter {
  readonly types: readonly string[];
  readonly from?: ReplicaId;
  readonly to?: ReplicaId;
  readonly slot?: Amount;
  readonly view?: Amount;
}

/** A number or a measure. Conditions and filters measure it where the step begins. */
export type Amount = number | Measure;

export type Claim =
  | { readonly claim: 'happens'; readonly until: Until }
  /** `than` is measured over the same events. */
  | { readonly claim: 'equal' | 'less' | 'more'; readonly of: Measure; readonly than: Amount }
  | { readonly claim: 'not'; readonly of: Claim }
  | { readonly claim: 'all'; readonly of: readonly Claim[] };
