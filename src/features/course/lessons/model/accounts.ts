/**
 * The picture `accounts`, and the deliveries that a learner makes in it. An address keeps them as `A0,B2`:
 * first R0 gets payment A, and then R2 gets payment B.
 */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';

export interface Accounts {
  readonly payments: readonly ShownPayment[];
  readonly replicas: readonly ReplicaAccounts[];
}

export interface ShownPayment {
  /** The letters follow the order in which the clients sent the payments, so no delivery changes them. */
  readonly letter: string;
  readonly payee: number;
  /** "100 USD" */
  readonly amount: string;
}

export interface ReplicaAccounts {
  readonly id: ReplicaId;
  readonly role: 'leader' | 'follower' | 'liar' | 'down' | null;
  /** The payments in the order in which they reached it. */
  readonly received: readonly { readonly letter: string; readonly outcome: Outcome }[];
  /** The letters of the payments that it has accepted from the leader, in the leader's order. */
  readonly proposed: readonly string[];
  /** The letters of the payments that it lacks, and that are on their way to it. */
  readonly deliverable: readonly string[];
  /** Empty if the replica lies or is down. */
  readonly balances: readonly Balance[];
}

/** The ledger refuses a payment. A replica ignores a message that breaks the protocol's rules. */
export type Outcome = 'paid' | 'refused' | 'ignored' | 'waiting';

export interface Balance {
  readonly account: number;
  /** At the start of the run: "100 USD" */
  readonly before: string;
  readonly now: string;
}

/** What `ring and accounts` adds to the ring. */
export interface RingAccounts {
  readonly payments: readonly (ShownPayment & { readonly payer: number })[];
  /** By replica. Empty if it lies, is down, or is not the one whose view is shown. */
  readonly balances: readonly (readonly Balance[])[];
}

/** The accounts that a ring shows. */
export const RING_ACCOUNTS = [1, 2, 3];
/** A larger ring has no room for balances. */
export const MAX_RING_REPLICAS = 7;

export interface Delivery {
  readonly letter: string;
  readonly replica: ReplicaId;
}

/** Parts that name no delivery are left out. */
export function parseDeliveries(did: string): readonly Delivery[] {
  return did.split(',').flatMap((part) => {
    const [, letter, replica] = /^([A-Z])(\d)$/.exec(part) ?? [];
    return letter ? { letter, replica: Number(replica) } : [];
  });
}

export function formatDeliveries(deliveries: readonly Delivery[]): string {
  return deliveries.map(({ letter, replica }) => `${letter}${replica}`).join(',');
}
