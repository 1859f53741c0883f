/** Finds the slots that take the same step in one delivery, so that they can share a sentence. */
import type { Digest, Slot } from '../../../core/kernel/ids.ts';
import { joinWithAnd, plural } from '../../../core/text/names.ts';
import type { Fact, FactKind } from '../../frames/narration.ts';

export interface SlotValue {
  readonly slot: Slot;
  readonly value: Digest | null;
}

const SHARED: readonly FactKind[] = ['proposal', 'step', 'quorum', 'decision', 'gap'];

/** The facts that differ from this one only in slot and value, itself included, in the order of the log. */
export function listConcurrent(fact: Fact, ranked: readonly Fact[]): readonly Fact[] {
  if (!SHARED.includes(fact.kind) || fact.isKey || slotOf(fact) === 0) return [fact];
  const step = stepOf(fact);
  const others = ranked.filter((other) => stepOf(other) === step && slotOf(other) !== slotOf(fact));
  const all = [fact, ...others].sort((a, b) => slotOf(a) - slotOf(b));
  // Rival values of one slot are no sequence.
  const slots = all.flatMap(listSlots).map(({ slot }) => slot);
  return new Set(slots).size === slots.length && !slots.includes(0) ? all : [fact];
}

function stepOf({ kind, code, because, who, others = [], message, isKey }: Fact): string {
  const view = because?.view ?? message?.view;
  const ends = [who.toSorted(), others.toSorted()];
  return JSON.stringify([kind, code, because?.case, because?.from, view, message?.type, isKey, ends]);
}

function slotOf({ slot, message }: Fact): Slot {
  return slot ?? message?.slot ?? 0;
}

/** The slots of a fact with their values. One step may decide several. */
export function listSlots(fact: Fact): readonly SlotValue[] {
  const values = fact.values ?? [fact.message?.digest ?? null];
  const first = slotOf(fact) - values.length + 1;
  return values.map((value, offset) => ({ slot: first + offset, value }));
}

/** "slot 2", "slots 2 and 4", "slots 2 to 5" */
export function nameSlots(slots: readonly Slot[]): string {
  const [first = 0] = slots;
  const isRange = slots.length > 2 && slots.every((slot, offset) => slot === first + offset);
  if (isRange) return `slots ${first} to ${slots.at(-1)}`;
  return `${plural(slots.length, 'slot')} ${joinWithAnd(slots.map(String))}`;
}
