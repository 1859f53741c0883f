/** What the guide says at a moment, as data, and what its button does. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';

export type GuideAct =
  | { readonly kind: 'round' }
  /** Crashes the replica, then lets the client send again. */
  | { readonly kind: 'crash-and-send'; readonly replica: ReplicaId; readonly isFirst: boolean }
  | { readonly kind: 'until-answer' }
  | { readonly kind: 'recover'; readonly replica: ReplicaId }
  /** Returns to the first answer. From there this number of replicas lie, the leader among them. */
  | { readonly kind: 'lie'; readonly liars: number };

interface Down {
  /** The crashed replicas. */
  readonly down: readonly ReplicaId[];
}

interface Counted {
  /** The votes for each value. */
  readonly votes: readonly { readonly letter: string; readonly count: number }[];
  readonly needed: number;
}

/** `asked` is what the client asks for, "25 USD to account 2". */
export type GuideSaid =
  | { readonly kind: 'request'; readonly replicas: number; readonly faults: number; readonly asked: string }
  | ({ readonly kind: 'messages'; readonly type: string; readonly count: number } & Down)
  | ({ readonly kind: 'answered'; readonly equal: number; readonly replicas: number } & Down)
  | ({ readonly kind: 'crashed' } & Down)
  | { readonly kind: 'stuck'; readonly up: number; readonly needed: number }
  | { readonly kind: 'recovered' }
  | { readonly kind: 'crashes-over'; readonly down: number }
  | { readonly kind: 'lie-begins'; readonly liars: readonly ReplicaId[]; readonly asked: string }
  /** Who is told which value; `isOld`: the client asked for it before. */
  | {
      readonly kind: 'two-proposals';
      readonly leader: ReplicaId;
      readonly values: readonly {
        readonly letter: string;
        readonly name: string;
        readonly to: readonly ReplicaId[];
        readonly isOld: boolean;
      }[];
    }
  | ({ readonly kind: 'liars-voted' } & Counted)
  | ({ readonly kind: 'too-few-votes' } & Counted)
  | { readonly kind: 'voting' }
  | { readonly kind: 'lie-failed' }
  /** The same lie among one replica less, of which `silent` may be silent. */
  | {
      readonly kind: 'one-fewer';
      readonly replicas: number;
      readonly silent: number;
      readonly needed: number;
    }
  | {
      readonly kind: 'disagreement';
      readonly replicas: number;
      readonly liars: number;
      readonly faults: number;
      readonly sides: readonly { readonly letter: string; readonly by: readonly ReplicaId[] }[];
    };
