/** The letters of values. The engine gives each value one letter for the whole run. */

import type { Digest, Slot } from '../../core/kernel/ids.ts';
import type { MessageSummary } from '../../core/kernel/present.ts';
import type { Flight, Frame } from '../../session/frames/frame.ts';
import { hasRunLetters, hasValue } from '../../session/frames/letters.ts';
import { initialOf } from '../../session/frames/task.ts';

/** The letter of a value, by {@link valueKey}. Only values of contested slots have one. */
export type Letters = Pick<ReadonlyMap<string, string>, 'get'>;

export function valueKey(slot: Slot | null, digest: Digest | null): string {
  return `${slot}/${digest}`;
}

export function createLetterLookup({ contested }: Pick<Frame, 'contested'>): Letters {
  const bySlot = new Map(contested.map(({ slot, digest, letter }) => [valueKey(slot, digest), letter]));
  if (!contested.some(({ byView }) => byView)) return bySlot;
  // With blocks, the digest alone identifies a value.
  const byDigest = new Map(contested.map(({ digest, letter }) => [digest, letter]));
  return { get: (key) => byDigest.get(key.slice(key.indexOf('/') + 1)) };
}

/** The letter of the value that a message speaks for, contested or not. Null if it has none. */
export function letterOfMessage(frame: Frame, contested: Letters, summary: MessageSummary): string | null {
  if (hasValue(summary)) return letterOfValue(frame, contested, summary.slot, summary.digest);
  // An empty block is a value too, if it has a twin.
  const isEmptyValue = summary.hollow && summary.answer === undefined && summary.forNone !== true;
  return (isEmptyValue && contested.get(valueKey(summary.slot, summary.digest))) || null;
}

/** A request has a letter before anybody proposes it only if the scenario names its client's first value. */
export function letterOfRequest({ valueNames, clients }: Frame, { from, summary }: Flight): string | null {
  const number = clients.findIndex(({ id, request }) => id === from && request?.timestamp === 1);
  return (summary.type === 'REQUEST' && valueNames?.[number]) || null;
}

/** The letters of the values inside a message. An empty value has none, and is left out. */
export function carriedLetters(
  { letters }: Pick<Frame, 'letters'>,
  summary: MessageSummary,
): readonly string[] {
  return [...new Set(summary.carried?.flatMap((digest) => letters?.[digest] || []))];
}

/** Null for an empty value. In a local view, also for a value of which the viewer knows no rival. */
export function letterOfValue(
  frame: Frame,
  contested: Letters,
  slot: Slot | null,
  digest: Digest,
): string | null {
  const name = frame.letters?.[digest];
  const letter = name && frame.task ? initialOf(name) : hasRunLetters(frame) ? name : '';
  return contested.get(valueKey(slot, digest)) ?? (letter || null);
}
