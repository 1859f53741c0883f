/** What the caption says when a rule of the Byzantine generals fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  order: { kind: 'proposal', says: 'The commander, {who}, orders {order}.' },
  relay: {
    kind: 'step',
    says: '{who} {passes|pass} on what {it|they} heard in round {round}.',
    why: 'A missing message counts as {fallback}.',
    cases: {
      order: {
        kind: 'step',
        says: '{who} {passes|pass} on the order {order}.',
        why: 'The commander may have told others something else, so the lieutenants compare their orders.',
      },
      silence: {
        kind: 'step',
        says: '{who} got no order, so {it passes|they pass} on the default, {fallback}.',
      },
    },
  },
  majority: {
    kind: 'decision',
    says: '{who} {decides|decide} on {value}.',
    why: 'That is the majority of the orders that {it has|they have} heard of.',
    cases: {
      overruled: {
        kind: 'decision',
        isKey: true,
        says: '{who} {decides|decide} on {value}, although the commander told {it|them} {told}.',
        why: 'The reports of the other lieutenants outvote that order.',
      },
    },
  },
  tie: {
    kind: 'decision',
    isKey: true,
    says: '{who} cannot tell whom to believe, so {it falls|they fall} back on {value}.',
    why: '{It counts|Each counts} {attacks:vote} for each order, which is a tie.',
  },
};
