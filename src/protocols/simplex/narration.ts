/** What the caption says when a rule of Simplex fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  propose: {
    cases: {
      abandons: {
        kind: 'takeover',
        isKey: true,
        says:
          '{who} leads height {height} and proposes {digest}, ' +
          'which leaves {left} from height {leftView} behind.',
        why: 'A quorum has voted to skip that height, so the chain has a dummy block there.',
      },
    },
  },
  proposal: {
    refusals: {
      'second-proposal': {
        isKey: true,
        says: '{who} {refuses|refuse} {value}, the second proposal of R{leader} at height {height}.',
        why: 'A replica considers only the first proposal that it sees at a height.',
      },
    },
  },
  'no-parent': {
    kind: 'step',
    says: '{who} cannot vote for {digest} yet.',
    why: '{It knows|They know} no notarised chain that ends in its parent.',
  },
  gap: {
    kind: 'step',
    isKey: true,
    says: '{who} {does|do} not vote for {digest}, because it passes over height {gap}.',
    why: '{It has|They have} seen no quorum of SKIPs for that height, so its block may be final.',
  },
  vote: {
    kind: 'step',
    says: '{who} {votes|vote} for {digest} at height {height}.',
    why: 'A replica votes for only one block at each height.',
    cases: {
      abandons: {
        kind: 'step',
        isKey: true,
        says:
          '{who} {votes|vote} for {digest} at height {height}, ' +
          'which leaves {left} from height {leftView} behind.',
        why: 'A block may pass over a height that a quorum has voted to skip.',
      },
    },
  },
  finalize: {
    kind: 'step',
    says: '{who} {sends|send} FINALIZE for height {height}.',
    why: 'That height got a certificate before {its timer|their timers} ran out.',
  },
  'too-late': {
    kind: 'step',
    says: '{who} {leaves|leave} height {height} without sending FINALIZE.',
    why: '{It has|They have} already voted to skip that height.',
  },
  skip: {
    kind: 'timeout',
    says: '{who} {times|time} out and {votes|vote} to skip height {height}.',
    why: 'No block was notarised in time.',
  },
  skipped: {
    kind: 'quorum',
    isKey: true,
    says: '{who} {has|have} a quorum of SKIPs for height {height}.',
    why: 'They notarise a dummy block there, so the next block may pass over that height.',
  },
  notarised: {
    kind: 'quorum',
    says: '{who} {has|have} a quorum for {digest}, so it is notarised.',
    why: 'It becomes final once a quorum sends FINALIZE.',
  },
  final: {
    kind: 'decision',
    says: '{who} {finalises|finalise} {value}.',
    why: 'A quorum has sent FINALIZE for height {height}.',
  },
};
