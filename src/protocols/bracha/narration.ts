/** What the caption says when a rule of Bracha’s broadcast fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  send: { kind: 'proposal', says: '{who} broadcasts {value}.' },
  echo: {
    kind: 'step',
    says: '{who} {hears|hear} {value} from the sender and {echoes|echo} it.',
    why: 'The sender could have told others something else, so the replicas compare what they heard.',
  },
  ready: {
    kind: 'quorum',
    says: '{who} {has|have} a quorum for {value}, so {it sends|they send} READY.',
    why: 'R{self} has ECHOs from {voters}.',
  },
  'pass-on': {
    kind: 'quorum',
    says: '{who} {sends|send} READY for {value} too.',
    why: 'R{self} has READYs from {voters}, which is enough to join in.',
  },
  deliver: {
    kind: 'decision',
    says: '{who} {delivers|deliver} {value}.',
    why: 'R{self} has {type}s from {voters}, which is enough.',
  },
};
