/** What the caption says when a rule of Dolev–Strong fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  send: { kind: 'proposal', says: '{who} signs {order} and sends it to everybody.' },
  accept: {
    kind: 'step',
    says: '{who} {accepts|accept} {order} in round {round}.',
    why: 'A chain needs {round:signature} in this round, and the one that came has enough.',
    cases: {
      second: {
        kind: 'quorum',
        isKey: true,
        says: '{who} {accepts|accept} {order} as a second value in round {round}.',
        why: 'The sender has signed both values, which proves that it lies.',
      },
    },
    refusals: {
      'too-short': {
        isKey: true,
        says: '{who} {refuses|refuse} a chain for {value}, because it comes too late.',
        why: 'It has only {found:signature}, and round {round} calls for {round}.',
      },
    },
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
    isKey: true,
    says: '{who} {decides|decide} on no value.',
    why: 'The last round is over, and no valid chain has reached {it|them} in time.',
    cases: {
      two: {
        kind: 'decision',
        isKey: true,
        says: '{who} {decides|decide} on no value.',
        why: 'The sender has signed two values, so {it falls|they fall} back on this default.',
      },
    },
  },
};
