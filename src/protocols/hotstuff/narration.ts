/** What the caption says when a rule of HotStuff fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  vote: {
    kind: 'step',
    says: '{who} {votes|vote} for {digest} in view {view}.',
    why: 'Votes go only to R{to}, which leads the next view.',
  },
  certified: {
    kind: 'quorum',
    says: '{who} {has|have} a quorum certificate for {digest} from view {view}.',
    why: '{signers} voted for it.',
  },
  timeout: {
    kind: 'timeout',
    says: '{who} {times|time} out in view {view}.',
    why: 'No certificate came in time, so {it sends|they send} TIMEOUT.',
  },
  join: {
    kind: 'step',
    says: '{who} {gives|give} up on view {view} too.',
    why: '{signers} have timed out, which is more than the f that may lie.',
  },
  'timed-out': {
    kind: 'quorum',
    says: '{who} {has|have} a quorum of TIMEOUTs for view {view}.',
    why: 'They form a timeout certificate, so view {next} begins.',
  },
  commit: {
    kind: 'decision',
    says: '{who} {commits|commit} {value}.',
    why: 'The blocks of views {view} to {last} are certified, which makes three in a row.',
  },
};
