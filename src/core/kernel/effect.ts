/**
 * Everything that a replica can ask its host to do. Effects are a list, not callbacks, so the engine, the
 * checker, the transcript and the page read the same data. Their order matters: `persist` comes before each
 * message that relies on the stored record.
 */
import type { Snapshot } from './application.ts';
import type {
  ClientId,
  Digest,
  RefusalCode,
  ReplicaId,
  RuleId,
  Slot,
  TimerName,
  TimeUs,
  View,
} from './ids.ts';
import type { Message, Reply, Request } from './message.ts';
import type { Reason } from './shown/reason.ts';

/** What a replica asks the simulator to do. `send`, `arm`, `persist` and `commit` add one to the turn. */
export type Effect =
  | Send
  /** To all *other* replicas. The sender handles its own copy in the same step. */
  | { readonly kind: 'broadcast'; readonly message: Message; readonly resend?: true }
  | SendReply
  /** Replaces a timer that is armed under the same name. */
  | { readonly kind: 'arm'; readonly timer: TimerName; readonly after: TimeUs }
  | { readonly kind: 'disarm'; readonly timer: TimerName }
  /**
   * Writes one record to stable storage; `null` removes the record. A `derived` record follows from other
   * effects, so the trace hash leaves it out.
   */
  | { readonly kind: 'persist'; readonly key: string; readonly value: unknown; readonly derived?: true }
  | Commit
  /** Tentative execution on a copy (OSDI'99 §5.1). A later `commit` of the slot makes it final. */
  | { readonly kind: 'execute'; readonly slot: Slot; readonly commands: readonly Request[] }
  /** Discards the tentative copy. */
  | { readonly kind: 'rollback' }
  /** Replaces the application state with `snapshot`, the state after `slot`. The protocol has verified it. */
  | { readonly kind: 'restore'; readonly slot: Slot; readonly snapshot: Snapshot }
  /** A checkpoint became stable here: the state root at `slot`, and the q CHECKPOINTs that prove it. */
  | {
      readonly kind: 'stable';
      readonly slot: Slot;
      readonly root: Digest;
      readonly certificate: readonly Message[];
    }
  | Refuse
  /** A rule fired, with the values that made it true. For readers only; not part of the trace hash. */
  | {
      readonly kind: 'cite';
      readonly rule: RuleId;
      readonly because: Because;
      /** The message that a liar did not send. */
      readonly withheld?: Message;
      /** The test that the replica made. It is read only in a step whose context has `explains`. */
      readonly reason?: Reason;
    };

/** The input was refused. `because` fills the blanks of the refusal's sentence. */
export interface Refuse {
  readonly kind: 'refuse';
  readonly why: RefusalCode;
  readonly because: Because;
  /** An early message that the replica had kept is refused, not the input. Not part of the trace hash. */
  readonly kept?: Message;
  /** The test that the input failed, as in `cite`. Not part of the trace hash. */
  readonly reason?: Reason;
}

/** Why the input of an event was refused; undefined if it was not. */
export function findRefusal(effects: readonly Effect[]): Refuse | undefined {
  return effects.find((effect): effect is Refuse => effect.kind === 'refuse' && effect.kept === undefined);
}

/** To one other replica. `resend` marks a message that was sent before, which is counted separately. */
export interface Send extends SendTiming {
  readonly kind: 'send';
  readonly to: ReplicaId;
  readonly message: Message;
  readonly resend?: true;
}

export interface SendReply extends SendTiming {
  readonly kind: 'reply';
  readonly to: ClientId;
  readonly message: Reply;
  readonly resend?: true;
}

/** Only a liar sets these: an honest replica sends at once. */
interface SendTiming {
  /** Extra time before sending. The network adds it to the delay, up to its limit. */
  readonly late?: TimeUs;
  /** The message stays at the sender until a command releases or drops it. */
  readonly held?: true;
}

/** A slot is decided. The application executes `execute`, which omits already executed requests. */
export interface Commit {
  readonly kind: 'commit';
  readonly slot: Slot;
  readonly view: View;
  /** The digest of the decided value; `null` for a null request, which executes nothing. */
  readonly digest: Digest | null;
  /** The requests that the slot holds. */
  readonly commands: readonly Request[];
  readonly execute: readonly Request[];
  /** The signed statements that prove the commit. The protocol's manifest reads votes from them. */
  readonly certificate: readonly Message[];
}

/** Named values that fill the blanks in the sentence of a rule or a refusal. */
export type Because = Readonly<
  Record<string, string | number | boolean | null | readonly (string | number)[]>
>;

export type EffectKind = Effect['kind'];
