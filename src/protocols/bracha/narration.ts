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
    says: '{who} {has|have} a quorum of ECHOs for {value}, so {it sends|they send} READY.',
    why: 'Any two quorums share an honest replica, which echoes only one value.',
  },
  'pass-on': {
    kind: 'quorum',
    isKey: true,
    says: '{who} {sends|send} READY for {value} without a quorum of ECHOs.',
    why: 'Enough others have sent READY for it, so {it joins|they join} them.',
  },
  deliver: {
    kind: 'decision',
    says: '{who} {delivers|deliver} {value}.',
    why: '{It has|Each has} so many {type}s that every honest replica will deliver it too.',
  },
};
