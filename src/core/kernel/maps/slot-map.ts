/** Lets a verdict remember something about every slot of a run, however long that is. */
import type { Slot } from '../ids.ts';
import { type IntMap, lookUp, type Owner, withEntry } from './int-map.ts';

/** A map by slot for the memory of `alwaysProperty`. A copy costs nothing, so it need not forget. */
export class SlotMap<V> {
  /** The highest slot that has a value. */
  lastSlot: Slot = 0;
  private owner: Owner = {};
  private values: IntMap<V> | undefined;

  get(slot: Slot): V | undefined {
    return lookUp(this.values, slot);
  }

  set(slot: Slot, value: V): void {
    this.values = withEntry(this.values, slot, value, this.owner);
    this.lastSlot = Math.max(this.lastSlot, slot);
  }

  /** An independent copy. */
  fork(): SlotMap<V> {
    const copy = new SlotMap<V>();
    copy.values = this.values;
    copy.lastSlot = this.lastSlot;
    this.owner = {};
    return copy;
  }
}
