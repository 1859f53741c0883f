/** What the caption says when a rule of Nakamoto consensus fires. */
import type { ProtocolNarration } from '../kit/index.ts';

export const narration: ProtocolNarration = {
  found: {
    kind: 'proposal',
    says: '{who} mines {digest} at height {height}.',
    why: 'Whoever finds a proof of work may add a block.',
  },
  longest: {
    kind: 'step',
    says: '{who} {adopts|adopt} the chain that ends at height {length}.',
    why: 'It is the longest chain that {it knows|they know}.',
  },
  beside: {
    kind: 'step',
    says: '{who} {sees|see} a rival block at height {height}.',
    why: 'Its chain is not longer, so {it does|they do} not switch.',
  },
  undone: {
    kind: 'takeover',
    says: '{who} {switches|switch} to a longer chain and {undoes|undo} {blocks:block}.',
    why: 'Payments that the new chain lacks are no longer confirmed.',
  },
  hides: {
    kind: 'proposal',
    says: '{who} mines in secret.',
    why: 'Its hidden chain has {length:block}, and the public one has {others}.',
  },
  shows: {
    kind: 'takeover',
    says: '{who} reveals {blocks:block} that it mined in secret.',
    why: 'Its chain has {length:block}, and the public one only {others}.',
  },
  confirmed: {
    kind: 'decision',
    says: '{who} {confirms|confirm} {value}.',
    why: 'The block at height {height} now has {needed:confirmation}.',
  },
};
