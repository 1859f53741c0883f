/**
 * Notes what changes the condition of a run, and what no other log keeps: timeouts, new leaders, and the key
 * rules of its protocol. The story is made from these notes, also where the events are forgotten.
 */
import type { Assembly } from '../../assembly/assemble.ts';
import type { Because } from '../../core/kernel/effect.ts';
import type { ReplicaId, Slot, View } from '../../core/kernel/ids.ts';
import type { RuleNarration } from '../../core/kernel/shown/narration.ts';
import type { ReplicaEvent } from '../../core/kernel/trace.ts';
import type { Leader } from '../../core/sim/leadership.ts';
import { SharedList } from './shared-list.ts';

export interface Timeout {
  readonly view: View;
  /** 0 unless views begin again in every slot. */
  readonly slot: Slot;
  /** The leader for which the replica has waited, if it knew one. */
  readonly leader: ReplicaId | undefined;
}

/** `cursor` is the one just after the event. */
export type ConditionNote = { readonly cursor: number; readonly replica: ReplicaId } & (
  | ({ readonly kind: 'timeout'; readonly because: Because } & Timeout)
  | { readonly kind: 'rule'; readonly because: Because; readonly words: RuleNarration }
  | { readonly kind: 'leader'; readonly leader: Leader }
);

export class ConditionLog {
  notes = new SharedList<ConditionNote>();
  private leader: Leader | undefined;

  /** `before` is the protocol's state at the event's replica before the event. */
  add(
    { index, replica, effects }: ReplicaEvent,
    before: unknown,
    { manifest, plan, engine }: Assembly,
  ): void {
    const cursor = index + 1;
    for (const effect of effects) {
      if (effect.kind !== 'cite') continue;
      const { rule, because } = effect;
      const row = manifest.narration?.[rule.slice(manifest.id.length + 1)];
      const words = row?.cases?.[String(because.case)] ?? row;
      if (words?.says === undefined) continue;
      if (words.kind === 'timeout' && before !== undefined) {
        const { replicas, faults, options } = plan;
        const { view, leaders, change } = manifest.glyph(before, {
          replicas,
          faults,
          options,
          self: replica,
        });
        // A replica that has asked for the next view may time out in that one before it enters it.
        const isInNext = change !== null && change.target === because.view;
        const place = { view: isInNext ? change.target : view, slot: manifest.slotOfView?.(before) ?? 0 };
        this.notes.push({ kind: 'timeout', cursor, replica, because, ...place, leader: leaders[0] });
      } else if (words.isKey || words.kind === 'takeover')
        this.notes.push({ kind: 'rule', cursor, replica, because, words });
    }
    const leader = engine.state.leadership.leaders.at(-1);
    if (leader === undefined || leader === this.leader) return;
    this.leader = leader;
    this.notes.push({ kind: 'leader', cursor, replica, leader });
  }

  upTo(cursor: number): ConditionLog {
    const copy = new ConditionLog();
    copy.notes = this.notes.upTo(this.notes.countUpTo((note) => note.cursor, cursor));
    const last = copy.notes.findLast(({ kind }) => kind === 'leader');
    if (last?.kind === 'leader') copy.leader = last.leader;
    return copy;
  }
}
