/** One difference between two runs, as data. */
import type { Digest, Endpoint, ReplicaId, Slot, TimeUs, View } from '../../core/kernel/ids.ts';

/** What happens at different times, or in one run only. */
export type Milestone =
  | { readonly does: 'executes'; readonly replica: ReplicaId; readonly slot: Slot }
  | { readonly does: 'accepts'; readonly client: Endpoint; readonly request: number }
  | { readonly does: 'violates'; readonly property: string }
  /** `viewWord`: the protocol's word for a view, if it has its own. */
  | {
      readonly does: 'enters';
      readonly replica: ReplicaId;
      readonly view: View;
      readonly viewWord?: string;
    };

/** A message that a replica sends in one run only. `value` is the letter of what it is for. */
export interface Sending {
  readonly type: string;
  readonly value: string | null;
  readonly to: readonly Endpoint[];
}

export type WhatDiffers =
  /** What a replica sends at one moment. Null: nothing that it does not also send in the other run. */
  | {
      readonly replica: ReplicaId;
      readonly at: TimeUs;
      readonly sends: { readonly here: Sending | null; readonly there: Sending | null };
    }
  /** A replica executes something in both runs, and reaches different states. */
  | {
      readonly replica: ReplicaId;
      readonly at: TimeUs;
      readonly roots: { readonly here: Digest; readonly there: Digest };
    }
  /** The first events that differ, each as the sentence of its run. */
  | { readonly events: { readonly here: string; readonly there: string } }
  /** When it happens in each run; null where it does not. `outcomes`: what was decided, if that differs. */
  | {
      readonly milestone: Milestone;
      readonly here: TimeUs | null;
      readonly there: TimeUs | null;
      readonly outcomes?: { readonly here: string; readonly there: string };
    };
