/** What the caption says when a rule of Streamlet fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  vote: {
    kind: 'step',
    says: '{who} {votes|vote} for {digest} in epoch {epoch}.',
    why: 'The block is notarised once two thirds of the replicas have voted for it.',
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
    why: 'Three blocks in a row are notarised, so the chain is final up to epoch {epoch}.',
  },
};
