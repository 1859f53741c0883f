/** What the caption says when a rule of Mysticeti fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  propose: {
    kind: 'proposal',
    says: '{who} {sends its block|send their blocks} for round {round}.',
    why: 'A block votes for the earlier blocks that it references.',
    cases: {
      'held-up': {
        kind: 'proposal',
        says: '{who} {enters|enter} round {round}, but the leader of round {undecided} is still undecided.',
        why: 'It has too few certificates, and the log cannot grow until it is committed or skipped.',
      },
    },
  },
  timeout: {
    kind: 'timeout',
    says: '{who} {times|time} out in round {round} without the leader’s block.',
    why: '{It no longer waits|They no longer wait} for the leader.',
    cases: {
      quorum: {
        kind: 'timeout',
        says: '{who} {times|time} out in round {round}.',
        why: '{It|They} still cannot go on without the blocks of a quorum.',
      },
      votes: {
        kind: 'timeout',
        says: '{who} {times|time} out in round {round}.',
        why: 'The votes on the last leader are divided, and {it waits|they wait} no longer for more.',
      },
    },
  },
  evidence: {
    kind: 'quorum',
    isKey: true,
    says: '{who} {catches|catch} R{author} with two blocks for round {round}.',
    why: 'Both blocks are signed, so they prove the lie.',
  },
  skip: {
    kind: 'quorum',
    isKey: true,
    says: '{who} {skips|skip} R{leader}, the leader of round {round}.',
    why: 'Too many blocks of the next round do not vote for it.',
  },
  commit: {
    kind: 'decision',
    says: '{who} {commits|commit} {value}.',
    why: 'A quorum has certified the block of R{leader}, the leader of round {round}.',
  },
  'anchor-commit': {
    kind: 'quorum',
    isKey: true,
    says: '{who} {commits|commit} the block of R{leader}, the leader of round {round}, after all.',
    why: 'That block had too few certificates, but the history of the leader of round {anchor} holds one.',
  },
  'anchor-skip': {
    kind: 'quorum',
    isKey: true,
    says: '{who} {skips|skip} R{leader}, the leader of round {round}.',
    why: 'The leader of round {anchor} is committed, and its history holds no certificate for that block.',
  },
};
