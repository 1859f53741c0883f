/**
 * Chooses the messages that a crowded stage draws together. The copies of one broadcast are one wavefront,
 * except those that the visitor points at or has selected, and those that are held, altered, relayed or
 * repeated.
 */
import type { Endpoint } from '../../../core/kernel/ids.ts';
import type { Flight } from '../../../session/frames/frame.ts';

/** Messages that the visitor points at or has selected. They are drawn singly for any number of replicas. */
export interface Singled {
  readonly focus: Endpoint | null;
  /** The message in the Inspector. */
  readonly selected: string | null;
  /** {@link waveKey} of the broadcast under the pointer. */
  readonly split: string | null;
}

/** True if a message always has a mark of its own. */
export function isSingled(flight: Flight, { focus, selected }: Singled): boolean {
  const { from, to, id, held, altered = false, atSender = false } = flight;
  return from === focus || to === focus || id === selected || held || altered || atSender;
}

/** True if a crowded ring draws a message as part of its broadcast. */
export function isWave(flight: Flight, singled: Singled): boolean {
  const { from, to, duplicate, resend, via } = flight;
  if (typeof from !== 'number' || typeof to !== 'number') return false;
  if (isSingled(flight, singled) || duplicate || resend || via !== undefined) return false;
  return singled.split === null || waveKey(flight) !== singled.split;
}

export function waveKey({ from, summary, sentAt }: Flight): string {
  return `${from}/${summary.type}/${summary.view}/${summary.slot}/${summary.digest}/${sentAt}`;
}

/** The copies in ring order from the sender on, so that the line connects neighbours. */
export function inRingOrder(wave: readonly Flight[], replicas: number): Flight[] {
  const turn = ({ from, to }: Flight) => (Number(to) - Number(from) + replicas) % replicas;
  return [...wave].sort((a, b) => turn(a) - turn(b));
}
