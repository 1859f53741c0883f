/** The rates that a steady load allows on paper, in requests a second. */
import { type Load, loadTiming } from '../model/steady/load.ts';

/** The size of a payment without its padding. */
const REQUEST_BYTES = 376;
const DELAY = loadTiming.deltaMs / 1000;

/** The message delays from one block to the next, while all clients wait for the same block. */
const DELAYS_PER_BLOCK: Readonly<Record<string, number>> = { raft: 2, jolteon: 8, hotstuff: 10 };

/** T: the seconds in which one replica sends one request to all others. */
export function sendingTime({ replicas, requestBytes, uplinkMbps }: Load): number {
  return ((replicas - 1) * 8 * (requestBytes + REQUEST_BYTES)) / (1e6 * uplinkMbps);
}

/** Null for a protocol without a formula. */
export function formulaRate(id: string, load: Load): number | null {
  const { clients } = load;
  const time = sendingTime(load);
  // With a fast uplink, the clients run out before the leader's time does.
  if (id === 'pbft') return Math.min(1 / time, clients / (time + 5 * DELAY));
  if (id === 'tendermint') return 1 / (time + 3 * DELAY);
  const delays = DELAYS_PER_BLOCK[id];
  return delays === undefined ? null : clients / (clients * time + delays * DELAY);
}

export function highestRate(id: string, load: Load): number {
  const senders = id === 'mysticeti' ? load.replicas : 1;
  return formulaRate(id, load) ?? senders / sendingTime(load);
}
