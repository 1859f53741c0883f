/** What the caption says when a rule of Tendermint fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  prevote: {
    kind: 'step',
    says: '{who} {prevotes|prevote} for {digest}.',
    why: 'It is the proposal of round {round}, and no lock forbids it.',
  },
  'prevote-nil': {
    kind: 'quorum',
    says: '{who} {refuses|refuse} {digest} and {prevotes|prevote} nil.',
    why: 'R{self} has been locked on {locked} since round {since}.',
  },
  'prevote-invalid': {
    kind: 'quorum',
    says: '{who} {refuses|refuse} {digest} and {prevotes|prevote} nil.',
    why: 'That request has already been executed.',
  },
  lock: {
    kind: 'quorum',
    says: '{who} {has|have} a quorum of PREVOTEs for {digest}.',
    why: 'So {it locks|they lock} on {digest} and {sends|send} PRECOMMIT.',
  },
  'precommit-nil': {
    kind: 'quorum',
    says: '{who} {has|have} a quorum of PREVOTEs for nil.',
    why: 'No value can win round {round}, so {it precommits|they precommit} nil.',
  },
  decide: {
    kind: 'decision',
    says: '{who} {decides|decide} {value}.',
    why: '{It holds|Each holds} a quorum of PRECOMMITs.',
  },
  skip: {
    kind: 'step',
    says: '{who} {skips|skip} ahead to round {round}.',
    why: '{signers} are already there.',
  },
  timeout: {
    kind: 'timeout',
    says: '{who} {times|time} out in round {round}{sends}.',
    why: '{Its|Their} {timer} has run out.',
  },
};
