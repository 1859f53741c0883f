/** What the caption says when a rule of Mysticeti fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  propose: {
    kind: 'proposal',
    says: '{who} {sends its block|send their blocks} for round {round}.',
    why: 'A block votes for the earlier blocks that it references.',
  },
  timeout: {
    kind: 'timeout',
    says: '{who} {times|time} out in round {round}.',
    why: '{It no longer waits|They no longer wait} for the leader.',
  },
  evidence: {
    kind: 'quorum',
    says: '{who} {catches|catch} R{author} with two blocks for round {round}.',
    why: 'Both blocks are signed, so they prove the lie.',
  },
  skip: {
    kind: 'quorum',
    says: '{who} {skips|skip} R{leader}, the leader of round {round}.',
    why: 'The next blocks of {signers} do not vote for it.',
  },
  commit: {
    kind: 'decision',
    says: '{who} {commits|commit} {value}.',
    why: 'A quorum has certified the block of R{leader}, the leader of round {round}.',
  },
  'anchor-commit': {
    kind: 'decision',
    says: '{who} {commits|commit} {value}.',
    why: 'The leader’s block of round {anchor} leads to a certificate for that of round {round}.',
  },
};
