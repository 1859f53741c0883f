/**
 * Checks the application's own invariants on the states of correct replicas. If all
 * replicas agree on a wrong state, their roots are equal, and only this audit notices.
 */
import type { Snapshot } from '../../kernel/application.ts';
import type { Digest, Hex } from '../../kernel/ids.ts';
import { copyOwned, type IntMap, lookUp, type Owner, withEntry } from '../../kernel/maps/int-map.ts';
import { sign } from '../event-flags.ts';
import type { SlotExecution } from '../world/trace-world.ts';
import { alwaysProperty, type SafetyRule, type SharedProperty } from './shared.ts';

/** Says what is wrong with a state, in a clause that follows "after slot 4: "; null if nothing is. */
export type SnapshotCheck = (snapshot: Snapshot) => string | null;

interface Memory {
  owner: Owner;
  /** By slot: the root that was checked last. */
  examined: IntMap<Digest> | undefined;
}

export function createAuditProperty(id: string, promise: string, audit: SnapshotCheck): SharedProperty {
  const rule: SafetyRule<Memory> = {
    id,
    wants: sign.applied,
    promise,
    copy: copyOwned,
    judge(memory, event, world) {
      if (event.kind !== 'replica') return null;
      for (const { slot, root, snapshot } of world.applied) {
        if (lookUp(memory.examined, slot) === root) continue;
        memory.examined = withEntry(memory.examined, slot, root, memory.owner);
        const fault = audit(snapshot);
        if (fault === null) continue;
        return { replicas: [event.replica], because: `R${event.replica} after slot ${slot}: ${fault}` };
      }
      return null;
    },
  };
  return alwaysProperty(rule, { owner: {}, examined: undefined });
}

export interface Invariant {
  readonly id: string;
  /** The sentence that holds until it is contradicted. */
  readonly promise: string;
  /** Says what is wrong, in a clause that follows "after slot 4: "; null if nothing is. */
  check(execution: SlotExecution): string | null;
  /** The same for what the promise assumes about the inputs. */
  brokenAssumption?(execution: SlotExecution): string | null;
}

/**
 * Checks what each slot did to the application: its state before and after, the operations and the receipts.
 * An audit of states alone cannot see who was allowed to change them.
 */
export function executionAudited({ id, promise, check, brokenAssumption }: Invariant): SharedProperty {
  // Replicas of one host that agree share their receipts, so each execution is checked once.
  // A sound one maps to the assumption that it breaks.
  const sound = new WeakMap<readonly Hex[], string | null>();
  const rule: SafetyRule<{ broken: string | null }> = {
    id,
    wants: sign.applied,
    promise,
    copy: (memory) => ({ ...memory }),
    brokenAssumption: ({ broken }) => broken,
    judge(memory, event, world) {
      if (event.kind !== 'replica') return null;
      for (const execution of world.executions) {
        const { slot, receipts } = execution;
        const isKnown = sound.has(receipts);
        const fault = isKnown ? null : check(execution);
        if (fault !== null)
          return {
            replicas: [event.replica],
            slot,
            because: `R${event.replica} after slot ${slot}: ${fault}`,
          };
        if (!isKnown) sound.set(receipts, brokenAssumption?.(execution) ?? null);
        const broken = sound.get(receipts);
        if (broken) memory.broken ??= `in slot ${slot}, ${broken}`;
      }
      return null;
    },
  };
  return alwaysProperty(rule, { broken: null });
}
