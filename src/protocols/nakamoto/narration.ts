/** What the caption says when a rule of Nakamoto consensus fires. */
import type { ProtocolNarration } from '../kit/index.ts';

const SCORE = 'Its chain has {length:block}, and the public chain has {others:block}.';

export const narration: ProtocolNarration = {
  found: {
    kind: 'proposal',
    says: '{who} mines {digest} at height {height}.',
    why: 'Whoever finds a proof of work may add a block.',
  },
  // It ranks above a step, because the other miners adopt the same block in the same delivery.
  orphan: {
    kind: 'quorum',
    says: '{who} cannot use {digest} at height {height} yet, because a block before it is missing.',
    why: 'A miner keeps such a block, and asks for the ones that it lacks.',
  },
  longest: {
    kind: 'step',
    says: '{who} {adopts|adopt} the chain that ends in {digest} at height {length}.',
    why: 'It is the longest chain that {it knows|they know}.',
    cases: {
      abandons: {
        kind: 'quorum',
        isKey: true,
        says: '{who} {gives|give} up {left} at height {leftView} and {switches|switch} to the other chain.',
        why: 'With {length:block}, that chain is now longer than {its|their} own.',
      },
    },
  },
  beside: {
    kind: 'step',
    says: '{who} {sees|see} a rival block at height {height}.',
    why: 'Its chain is not longer, so {it does|they do} not switch.',
    cases: {
      fork: {
        kind: 'step',
        isKey: true,
        says: '{who} {sees|see} that the chain has forked, because {digest} is a rival at height {height}.',
        why: 'A miner stays on the chain that it saw first until another one is longer.',
      },
    },
  },
  undone: {
    kind: 'takeover',
    isKey: true,
    says: '{who} {undoes|undo} {blocks:block} that {it|they} had confirmed.',
    why: 'A longer chain has replaced that part, but no payment is missing from it.',
    cases: {
      payment: {
        kind: 'takeover',
        isKey: true,
        says: 'The payment in {left} vanishes at {who}, although {it|they} had confirmed it.',
        why: 'The longer chain does not contain it.',
      },
    },
  },
  hides: {
    kind: 'proposal',
    says: '{who} mines in secret.',
    why: 'Its hidden chain has {length:block}, and the public one has {others}.',
    cases: {
      mined: {
        kind: 'proposal',
        isKey: true,
        says: '{who} mines {block} at height {length} and keeps it secret.',
        why: SCORE,
      },
      helped: {
        kind: 'proposal',
        isKey: true,
        says: '{who} adds its helper’s block to the secret chain.',
        why: SCORE,
      },
      shares: {
        kind: 'proposal',
        says: '{who} sends its secret chain to {helpers}, so that they can extend it together.',
        why: SCORE,
      },
      waits: {
        kind: 'proposal',
        isKey: true,
        says: 'The payment is confirmed, but {who} still keeps its longer chain secret.',
        why: SCORE,
      },
    },
  },
  helps: {
    kind: 'proposal',
    says: '{who} mines a block for the secret chain, and sends it only to R{racer}.',
    why: 'The liars pool their work.',
  },
  shows: {
    kind: 'takeover',
    says: '{who} reveals {blocks:block} that it mined in secret.',
    why: 'Its chain has {length:block}, and the public one only {others}.',
    cases: {
      due: {
        kind: 'proposal',
        isKey: true,
        says: 'The payment is confirmed, so {who} publishes its secret chain to {audience}.',
        why: SCORE,
      },
      early: {
        kind: 'proposal',
        isKey: true,
        says: '{who} publishes its secret chain to {audience}, although the payment is not confirmed yet.',
        why: SCORE,
      },
      short: {
        kind: 'proposal',
        isKey: true,
        says: '{who} publishes its secret chain to {audience}, although it is not the longer one.',
        why: SCORE,
      },
    },
  },
  'gives-up': {
    cases: {
      race: { kind: 'proposal', isKey: true, says: '{who} has lost the race, and gives up.', why: SCORE },
    },
  },
  confirmed: {
    kind: 'decision',
    says: '{who} {confirms|confirm} {value}.',
    why: 'The block at height {height} now has {needed:confirmation}.',
  },
};
