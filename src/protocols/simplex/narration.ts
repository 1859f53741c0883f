/** What the caption says when a rule of Simplex fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  vote: {
    kind: 'step',
    says: '{who} {votes|vote} for {digest} at height {height}.',
    why: 'A replica votes for only one block at each height.',
  },
  skip: {
    kind: 'timeout',
    says: '{who} {times|time} out and {votes|vote} to skip height {height}.',
    why: 'No block was notarised in time.',
  },
  skipped: {
    kind: 'quorum',
    says: '{who} {has|have} a quorum of SKIPs for height {height}.',
    why: 'The next block may pass over that height.',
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
