/** What the caption says when a rule of HotStuff fires. */
import { certifiedNarration, type ProtocolNarration } from '../kit/index.ts';

const { vote } = certifiedNarration;

export const narration: ProtocolNarration = {
  ...certifiedNarration,
  vote: {
    ...vote,
    cases: {
      ...vote.cases,
      'lock-opens': {
        kind: 'step',
        isKey: true,
        says: '{who} {is|are} locked on {locked}, but {votes|vote} for {digest} on another branch.',
        why: 'That block carries a certificate of view {high}, which is newer than the lock of view {lock}.',
      },
      'lock-ignored': {
        kind: 'step',
        isKey: true,
        says: '{who} {is|are} locked on {locked}, but {votes|vote} for {digest} on another branch.',
        why: 'Its certificate is not newer than the lock, so only a removed rule allows this.',
      },
    },
    refusals: {
      locked: {
        isKey: true,
        says: '{who} {is|are} locked on the block of view {lock}, so {it refuses|they refuse} {value}.',
        why: 'The proposal does not extend the lock, and its certificate is not newer than the lock.',
      },
    },
  },
  lock: {
    kind: 'quorum',
    says: '{who} {has|have} a quorum certificate for {certified}, so {it locks|they lock} on {digest}.',
    why: 'From now on, a block must extend the block of view {view} or carry a newer certificate.',
    cases: {
      'other-branch': {
        kind: 'quorum',
        isKey: true,
        says: '{who} {moves its|move their} lock from {locked} to {digest}, which is on another branch.',
        why: 'That branch has a certificate of view {last}, which is newer than the old lock.',
      },
    },
  },
  commit: {
    kind: 'decision',
    says: '{who} {commits|commit} {value}.',
    why: 'The blocks of views {view} to {last} are certified, which makes three in a row.',
  },
};
