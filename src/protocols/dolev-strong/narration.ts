/** What the caption says when a rule of Dolev–Strong fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  send: { kind: 'proposal', says: '{who} signs {order} and sends it to everybody.' },
  accept: {
    kind: 'step',
    says: '{who} {accepts|accept} {order} in round {round}.',
    why: 'The chain that reached R{self} is signed by {signers}.',
  },
  relay: {
    kind: 'proposal',
    says: '{who} {signs|sign} {order} and {passes|pass} it on.',
    why: 'Round {round} is over, and the next round needs one more signature.',
  },
  decide: {
    kind: 'decision',
    says: '{who} {decides|decide} {value}.',
    why: 'The last round is over, and {it has|they have} accepted no other value.',
  },
  'sender-faulty': {
    kind: 'decision',
    says: '{who} {decides|decide} on no value.',
    why: 'R{self} has accepted {count:value}, so it blames the sender.',
  },
};
