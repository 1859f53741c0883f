/** What the caption says when a rule of Gasper fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  attest: {
    kind: 'step',
    says: '{who} {attests|attest} to the block of slot {view}.',
    why: 'The vote also backs the link from epoch {source} to epoch {target}.',
  },
  head: {
    kind: 'step',
    says: '{who} {follows|follow} the block of slot {view}.',
    why: 'It is the head of the heaviest chain, but it is not final yet.',
  },
  reorg: {
    kind: 'quorum',
    says: '{who} {switches|switch} to the chain that ends in slot {view}.',
    why: 'R{self} leaves {blocks:block} behind.',
  },
  'double-vote': {
    kind: 'quorum',
    says: '{who} {slashes|slash} R{signer}.',
    why: 'It signed two votes for epoch {target}.',
  },
  'surround-vote': {
    kind: 'quorum',
    says: '{who} {slashes|slash} R{signer}.',
    why: 'One of its votes surrounds another.',
  },
  'double-block': {
    kind: 'quorum',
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
  },
  final: {
    kind: 'decision',
    says: '{who} {finalises|finalise} {value}.',
    why: 'The checkpoint of epoch {epoch} is final, because it has justified a later one.',
  },
};
