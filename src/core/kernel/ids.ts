/**
 * The basic names: replicas, clients, slots, views, times, digests. All are plain strings and numbers, so
 * values made of them survive JSON and can be posted to a worker.
 */

/** A replica, 0 … n − 1. */
export type ReplicaId = number;
/** A client, `c0`, `c1`, … */
export type ClientId = `c${number}`;
/** An endpoint of the network: it can send and receive messages. */
export type Endpoint = ReplicaId | ClientId;
/** A ledger account, `a1001`. It signs transactions, but cannot send or receive messages. */
export type AccountSigner = `a${number}`;
/** Anything that can sign: an endpoint or an account. */
export type Signer = Endpoint | AccountSigner;
/** Position in the replicated log: 1, 2, 3, …; 0 means "none yet". */
export type Slot = number;
/** View number (PBFT §4.2), 0, 1, 2, … */
export type View = number;
/** Simulated time in whole microseconds since the start of the run. */
export type TimeUs = number;
/** Bytes as lower-case hexadecimal digits. */
export type Hex = string;
/** A SHA-256 digest: 64 lower-case hexadecimal digits. */
export type Digest = Hex;
/** A signature as lower-case hexadecimal digits; its length depends on the authenticator. */
export type Signature = Hex;
/** A timer of one replica. Arming a name again replaces the earlier timer. */
export type TimerName = string;
/** The reason for a refusal: a kebab-case word of the protocol's manifest, such as `stale-view`. */
export type RefusalCode = string;
/** The name of a rule in the protocol's manifest, such as `pbft/prepared`. */
export type RuleId = string;

/** True for a client, false for a replica. */
export function isClient(endpoint: Endpoint): endpoint is ClientId {
  return typeof endpoint === 'string';
}

/** The short name that ids, files and pictures use: `r0`, `c0` or `a1001`. */
export function endpointName(endpoint: Signer): string {
  return typeof endpoint === 'string' ? endpoint : `r${endpoint}`;
}

/** The reverse of `String(endpoint)`. */
export function parseEndpoint(text: string): Endpoint {
  // Only the name of a client begins with c.
  return text.startsWith('c') ? (text as ClientId) : Number(text);
}

/** The number in a client's name. NaN for an invalid name. */
export function clientNumber(client: string): number {
  return Number(client.slice(1));
}

/** The index of client `c0`. Replicas are below it. The trace hash depends on this number. */
export const firstClientIndex = 0x8000;

/** Numbers replicas and clients in one sequence, the replicas first. */
export function endpointIndex(endpoint: number | string): number {
  return typeof endpoint === 'number' ? endpoint : firstClientIndex + clientNumber(endpoint);
}

/** How the page numbers slots and views. Terms, rounds and ballots count as views. */
export interface Numbering {
  /** With 19, the simulator's slot 1 is shown as slot 20. */
  readonly slotOffset?: number;
  /** With 17, the simulator's view 0 is shown as view 17. */
  readonly viewOffset?: number;
  /** With 1, ballot 31 is shown as ballot 3.1. The offset is added first. */
  readonly viewDecimals?: number;
}

/** What the page calls accounts and replicas, by their numbers. No hash covers these names. */
export interface DisplayNames extends Numbering {
  readonly accounts?: Readonly<Record<string, string>>;
  readonly replicas?: Readonly<Record<string, string>>;
  /** Clients stay "c0" and "c1", although their accounts have names. */
  readonly keepClientIds?: boolean;
}

/** The characters of a display name. */
export const MAX_NAME_LENGTH = 12;
export const MAX_REPLICA_NAME_LENGTH = 25;

/** The invisible characters that ordinary names need: joiners, and marks of direction. For a pattern. */
export const SPELLING_CONTROLS = String.raw`\u061c\u180e\u200c-\u200f`;

/** "prevSlot" becomes "prev slot". */
export function fieldName(name: string): string {
  return name.replace(/[A-Z]/g, (capital) => ` ${capital.toLowerCase()}`);
}
