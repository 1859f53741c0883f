/** The lemma on which the safety of Mysticeti rests, judged by the trace: all decide each leader alike. */
import { alwaysProperty, type LostDiskRule, type Property, type ReplicaId, SlotMap } from '../kit/index.ts';
import type { Block } from './messages.ts';

const decisions = new Set(
  ['commit', 'skip', 'anchor-commit', 'anchor-skip'].map((name) => `mysticeti/${name}`),
);

export function sameLeaders(): Property {
  return alwaysProperty(
    {
      id: 'mysticeti/same-leaders',
      promise: 'No leader was committed at one honest replica, and skipped or replaced at another.',
      reads: ['persist'],
      judge({ first }, event, world) {
        if (event.kind !== 'replica' || !world.isCorrect(event.replica)) return null;
        for (const effect of event.effects) {
          if (effect.kind !== 'cite' || !decisions.has(effect.rule)) continue;
          const [round, digest] = [Number(effect.because['round']), effect.because['digest']];
          const [other, theirs] = first.get(round) ?? [event.replica, digest];
          first.set(round, [other, theirs]);
          if (theirs === digest) continue;
          const did =
            theirs && digest ? 'committed another of its blocks' : digest ? 'committed it' : 'skipped it';
          const before = `R${other} ${theirs ? 'committed' : 'skipped'} the leader of round ${round}`;
          return { replicas: [other, event.replica], because: `${before}, but R${event.replica} ${did}.` };
        }
        return null;
      },
    },
    { first: new SlotMap<readonly [ReplicaId, unknown]>() },
  );
}

/** A block binds its author in one round only. The replica is free once it and its log are past them all. */
export const lostDisk: LostDiskRule = {
  viewOf: (message, sender) =>
    message.type === 'BLOCK' && (message as Block).replica === sender ? (message as Block).round : 0,
  isOver: (forgotten, { view, decidedView }) => Math.min(view, decidedView) > forgotten.view,
};
