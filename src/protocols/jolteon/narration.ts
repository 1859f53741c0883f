/** What the caption says when a rule of Jolteon fires. */
import { certifiedNarration, type ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  ...certifiedNarration,
  vote: {
    ...certifiedNarration.vote,
    refusals: {
      'gap-unproved': {
        isKey: true,
        says: '{who} {refuses|refuse} {value}, because it builds on an old certificate.',
        why: 'Only a timeout certificate allows a leader to pass over a view, and the proposal has none.',
      },
      'below-timeouts': {
        isKey: true,
        says: '{who} {refuses|refuse} {value}, because it builds on an old certificate.',
        why:
          'The TIMEOUTs in the proposal name a newer one, of view {high}, ' +
          'so a committed block could be lost.',
      },
    },
  },
  commit: {
    kind: 'decision',
    says: '{who} {commits|commit} {value}.',
    why: 'The blocks of views {view} and {last} are certified, which makes two in a row.',
  },
};
