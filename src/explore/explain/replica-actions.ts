/** What a replica does in a step that others can hold against it: a message, or a decision. */
import { isRequest } from '../../core/kernel/crypto/signed.ts';
import type { Digest, ReplicaId, Slot, View } from '../../core/kernel/ids.ts';
import type { Message } from '../../core/kernel/message.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import type { ReplicaEvent } from '../../core/kernel/trace.ts';
import { commitsIn } from '../../core/kernel/verdicts/facts.ts';

/** An effect in the trace. A line of a user's file has made it. */
export interface EffectOrigin {
  readonly event: number;
  /** The place of its effect in the event. */
  readonly effect: number;
  readonly type?: string | null;
}

export interface ReplicaAction extends EffectOrigin {
  readonly replica: ReplicaId;
  /** Both are null for a decision. */
  readonly message: Message | null;
  readonly type: string | null;
  readonly isVote: boolean;
  readonly view: View | null;
  readonly slot: Slot | null;
  readonly value: Digest | null;
  /** The replica has decided this value, in this step or before. */
  readonly isAfterDecision: boolean;
}

/** Without heartbeats, and without the requests that a replica only passes on. */
export function listActions(steps: readonly ReplicaEvent[], manifest: Manifest): readonly ReplicaAction[] {
  const decided = new Set<string>();
  return steps.flatMap((step) => {
    const { index: event, replica } = step;
    for (const { digest } of commitsIn(step)) decided.add(`${replica} ${digest}`);
    return step.effects.flatMap((current, effect): readonly ReplicaAction[] => {
      const where = { event, effect, replica };
      if (current.kind === 'commit') {
        const { slot, digest: value } = current;
        return [
          {
            ...where,
            message: null,
            type: null,
            isVote: false,
            view: null,
            slot,
            value,
            isAfterDecision: true,
          },
        ];
      }
      if (!('message' in current) || manifest.idleTypes.includes(current.message.type)) return [];
      const { message } = current;
      if (isRequest(message)) return [];
      const { type, view, slot, digest: value } = manifest.summary(message);
      const isAfterDecision = decided.has(`${replica} ${value}`);
      return [
        { ...where, message, type, isVote: isVote(manifest, type), view, slot, value, isAfterDecision },
      ];
    });
  });
}

/** Of the messages that name a value, all but proposals count as votes. */
function isVote({ messages, variants = [] }: Manifest, type: string): boolean {
  return [...messages, ...variants].find((style) => style.type === type)?.hue !== 'proposal';
}
