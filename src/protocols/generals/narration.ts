/** What the caption says when a rule of the Byzantine generals fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  order: { kind: 'proposal', says: 'The commander, {who}, orders {order}.' },
  relay: {
    kind: 'step',
    says: '{who} {passes|pass} on what {it|they} heard in round {round}.',
    why: 'A missing message counts as {fallback}.',
  },
  majority: {
    kind: 'decision',
    says: '{who} {decides|decide} on {value}.',
    why: 'R{self} counts {attacks} for attack and {retreats} for retreat.',
  },
  tie: {
    kind: 'decision',
    says: '{who} {falls|fall} back on {value}.',
    why: 'R{self} counts {attacks} for each order, which is a tie.',
  },
};
