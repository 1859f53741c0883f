/** What the caption says when a rule of Gasper fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  attest: {
    kind: 'step',
    says: '{who} {attests|attest} to the block of slot {view}.',
    why: 'The vote also backs the link from epoch {source} to epoch {target}.',
    cases: {
      stalled: {
        kind: 'step',
        isKey: true,
        says: '{who} {attests|attest}, but {its|their} chain has justified nothing after epoch {source}.',
        why: 'Its blocks hold the votes of too little stake, so nothing more becomes final.',
      },
    },
  },
  abstain: {
    kind: 'step',
    says: '{who} {does|do} not vote in epoch {target}.',
    why: 'Together with an earlier vote, this one could get {it|them} slashed.',
  },
  head: {
    kind: 'step',
    says: '{who} {follows|follow} the block of slot {view}.',
    why: 'It is the head of the heaviest chain, but it is not final yet.',
  },
  reorg: {
    kind: 'quorum',
    isKey: true,
    says:
      '{who} {switches|switch} to the chain that ends in slot {view}, ' +
      'and {abandons|abandon} {left} from slot {leftView}.',
    why: 'A validator follows the heaviest branch after the justified checkpoint.',
  },
  'double-vote': {
    kind: 'quorum',
    isKey: true,
    says: '{who} {slashes|slash} R{signer}.',
    why: 'It signed two votes for epoch {target}.',
  },
  'surround-vote': {
    kind: 'quorum',
    isKey: true,
    says: '{who} {slashes|slash} R{signer}.',
    why: 'One of its votes surrounds another.',
  },
  'double-block': {
    kind: 'quorum',
    isKey: true,
    says: '{who} {slashes|slash} R{signer}.',
    why: 'It signed two blocks for slot {view}.',
  },
  justified: {
    kind: 'quorum',
    says: 'The checkpoint of epoch {epoch} is now justified at {who}.',
    why: 'The chain holds a quorum of votes for it.',
  },
  leak: {
    kind: 'quorum',
    says: 'Absent validators lose stake on the chain of {who}.',
    why: 'Nothing has become final for too long.',
    cases: {
      begins: {
        kind: 'quorum',
        isKey: true,
        says: 'Absent validators begin to lose stake on the chain of {who}.',
        why: 'Nothing has become final for too long, so the leak goes on until the others hold two thirds.',
      },
    },
  },
  final: {
    kind: 'decision',
    says: '{who} {finalises|finalise} {value}.',
    why: 'The checkpoint of epoch {epoch} is final, because it has justified a later one.',
    cases: {
      regained: {
        kind: 'decision',
        isKey: true,
        says: '{who} {finalises|finalise} the chain up to epoch {epoch}, after a pause since epoch {since}.',
        why: 'The chain holds the votes of enough stake again.',
      },
    },
  },
};
