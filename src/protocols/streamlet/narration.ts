/** What the caption says when a rule of Streamlet fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  propose: {
    cases: {
      abandons: {
        kind: 'takeover',
        isKey: true,
        says:
          '{who} leads epoch {epoch} and proposes {digest}, ' +
          'which leaves {left} from epoch {leftView} behind.',
        why: 'That block is not part of the longest notarised chain that the leader knows.',
      },
    },
  },
  vote: {
    kind: 'step',
    says: '{who} {votes|vote} for {digest} in epoch {epoch}.',
    why: 'The block is notarised once two thirds of the replicas have voted for it.',
    cases: {
      abandons: {
        kind: 'step',
        isKey: true,
        says:
          '{who} {votes|vote} for {digest} in epoch {epoch}, ' +
          'which leaves {left} from epoch {leftView} behind.',
        why: 'A vote needs only a longest notarised chain, and the new block extends one.',
      },
    },
    refusals: {
      'not-longest': {
        isKey: true,
        says: '{who} {refuses|refuse} {value}, because it does not extend a longest notarised chain.',
        why: 'It builds on a chain of length {found}, and {the replica has|they have} seen a longer one.',
      },
      'second-proposal': {
        isKey: true,
        says: '{who} {refuses|refuse} {value}, the second proposal of R{leader} in epoch {epoch}.',
        why: 'A replica votes only for the first proposal that it sees in an epoch.',
      },
    },
  },
  'not-yet': {
    kind: 'step',
    says: '{who} cannot vote for {digest} yet.',
    why: '{It has|They have} not seen enough votes for the chain below it.',
  },
  late: {
    kind: 'step',
    says: 'The block of epoch {epoch} reaches {who} too late for a vote.',
    why: 'Epoch {now} has already begun.',
  },
  notarised: {
    kind: 'quorum',
    says: '{who} {has|have} a quorum for {digest}, so it is notarised.',
    why: 'Finality takes three notarised blocks from consecutive epochs.',
  },
  final: {
    kind: 'decision',
    says: '{who} {finalises|finalise} {value}.',
    why: 'Blocks of three consecutive epochs are notarised, so the chain is final up to epoch {epoch}.',
  },
};
