/** Nakamoto's rules (Nakamoto 2008, in our own words), with the bug that removes one. */
import { chainRules, commonRules, defineRules } from '../kit/index.ts';

const source = (section: number) => `Nakamoto 2008, §${section}`;
const shared = chainRules('height', { counted: 'chained blocks' });
const score = 'Its chain has {length:block}, and the public chain has {others:block}.';

export const rules = defineRules('nakamoto', {
  ...shared,
  orphan: {
    ...shared.orphan,
    // It ranks above a step, because the other miners adopt the same block in the same delivery.
    caption: {
      kind: 'quorum',
      says: '{who} cannot use {digest} at height {height} yet, because a block before it is missing.',
      why: 'A miner keeps such a block, and asks for the ones that it lacks.',
    },
  },
  request: {
    ...commonRules.request,
    source: `${source(5)}, steps 1 to 3`,
    line: {
      section: 'Mining',
      when: 'a payment arrives',
      action: 'I put it into the block that I am mining on top of my longest chain.',
    },
  },
  found: {
    title: 'found',
    state: 'chained',
    source: `${source(4)}, and §5, step 4`,
    line: {
      section: 'Mining',
      when: 'I find a number that makes my block’s digest end in 00, as proof of work',
      action: 'I add the block to my chain, and send it to everyone.',
    },
    sentence:
      'R{self} found block {digest} at height {height}, with {requests:request}. Number {nonce} makes ' +
      'its digest end in 00.',
    caption: {
      kind: 'proposal',
      says: '{who} mines {digest} at height {height}.',
      why: 'Whoever finds a proof of work may add a block.',
    },
  },
  longest: {
    title: 'longest chain',
    state: 'chained',
    source: `${source(5)}, steps 5 and 6`,
    line: {
      section: 'Choosing a chain',
      when: 'a block [with proof of work](work-unchecked) ends a chain that is longer than mine',
      action: 'I adopt that chain, and mine on top of it.',
    },
    sentence: 'R{self} continues after block {digest}: no other chain that it knows has {length:block}.',
    caption: {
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
  },
  beside: {
    title: 'fork',
    source: source(5),
    line: {
      section: 'Choosing a chain',
      when: 'a block ends a chain that is not longer than mine',
      action: 'I stay on my chain, but keep the block, because its chain may still grow.',
    },
    sentence:
      'Block {digest} at height {height} stays beside the chain of R{self}, which has {length:block} and ' +
      'came first.',
    caption: {
      kind: 'step',
      says: '{who} {sees|see} {digest}, a rival at height {height}.',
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
  },
  confirmed: {
    title: 'confirmed',
    state: 'confirmed',
    source: source(11),
    line: {
      section: 'Confirming a payment',
      when: 'a block of my chain has as many blocks on top of it as a confirmation takes',
      action: 'I confirm it, execute its payments, and reply.',
      waitsFor: ['BLOCK'],
    },
    sentence:
      'The chain of R{self} has {length:block}. So the blocks up to height {height} have ' +
      '{needed:confirmation}, and their payments count.',
    caption: {
      kind: 'decision',
      says: '{who} {confirms|confirm} {value}.',
      why: 'Block {digest} now has {needed:confirmation}.',
    },
  },
  executed: { ...shared.executed, line: 'confirmed' },
  undone: {
    title: 'undone',
    source: source(5),
    line: {
      section: 'Confirming a payment',
      when: 'I adopt a chain that leaves out blocks that I had confirmed',
      action: 'I undo them. Payments that the new chain lacks wait for another block.',
    },
    sentence:
      'A longer chain leaves out {blocks:block} that R{self} had confirmed. It goes back to slot {slot} ' +
      'and executes the other chain. Payments that are not in it wait again.',
    caption: {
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
  },
  conflict: { ...shared.conflict, line: 'undone' },
  work: {
    title: 'proof of work',
    source: source(4),
    line: {
      when: 'a block fails the check of its work, its height or the order of its payments',
      action: 'I drop it.',
    },
    sentence: 'A block counts only if its digest ends in 00. Whoever changes a block has to search again.',
    refusals: {
      'no-work': 'its digest ends in {found}, not in 00',
      'payload-repeats-client':
        'the block at height {height} holds a request twice, or after a later one of its client',
      'wrong-height': 'it names height {height}, and its chain has {length:block}',
    },
    bugs: {
      'work-unchecked': {
        title: 'NK1: blocks need no work',
        drops: 'A block is valid only if its hash proves the work.',
        instead: 'Nobody checks the proof of work.',
        why: 'A liar creates blocks without doing the work, and soon has the longest chain.',
      },
    },
  },
  'pass-on': {
    title: 'pass payments on',
    source: 'our own rule',
    line: {
      when: 'my chain lacks a payment that its client no longer repeats',
      action:
        'I pass it on to the other miners. I mine only while a payment waits or two chains ' +
        'are tied, unless the option “always” is on.',
    },
    sentence: 'R{self} passes on {requests:request} that its chain lacks, and that no client repeats.',
  },
  accept: {
    title: 'client: accept',
    appliedBy: 'firstReply',
    source: `our own rule, in place of the client’s checks in ${source(8)}`,
    line: {
      when: 'I am a client and have one reply',
      action:
        'I believe it. The option “confirmations” sets how many blocks a miner waits for before ' +
        'it replies, counting the one with my payment.',
    },
    sentence: 'A client accepts the first reply. It trusts the replica that it asks.',
  },
  hides: {
    title: 'a secret chain',
    source: source(11),
    line: {
      when: 'I lie by mining in secret',
      action: 'I extend a hidden chain, and show it only to the liars who help me.',
    },
    sentence: 'R{self} lies: it hides its chain, which has {length:block}. The public one has {others}.',
    caption: {
      kind: 'proposal',
      says: '{who} mines in secret.',
      why: 'Its hidden chain has {length:block}, and the public one has {others}.',
      cases: {
        mined: {
          kind: 'proposal',
          isKey: true,
          says: '{who} mines {block} at height {length} and keeps it secret.',
          why: score,
        },
        helped: {
          kind: 'proposal',
          isKey: true,
          says: '{who} adds its helper’s block to the secret chain.',
          why: score,
        },
        shares: {
          kind: 'proposal',
          says: '{who} sends its secret chain to {helpers}, so that they can extend it together.',
          why: score,
        },
        waits: {
          kind: 'proposal',
          isKey: true,
          says: 'The payment is confirmed, but {who} still keeps its longer chain secret.',
          why: score,
        },
      },
    },
  },
  helps: {
    title: 'mining for another liar',
    source: 'our own rule',
    line: 'hides',
    sentence: 'R{self} lies: it mines a block at height {height} for the secret chain of R{racer}.',
    caption: {
      kind: 'proposal',
      says: '{who} mines a block for the secret chain, and sends it only to R{racer}.',
      why: 'The liars pool their work.',
    },
  },
  shows: {
    title: 'the secret chain is shown',
    source: source(11),
    line: {
      when: 'I lie to undo a payment',
      action: 'I publish my chain once it is longer and the payment is confirmed, or I give up.',
    },
    sentence:
      'R{self} shows {blocks:block} that it hid. Its chain has {length:block}, the public one only ' +
      '{others}. The payment is not in it.',
    caption: {
      kind: 'takeover',
      says: '{who} reveals {blocks:block} that it mined in secret.',
      why: 'Its chain has {length:block}, and the public one only {others}.',
      cases: {
        due: {
          kind: 'proposal',
          isKey: true,
          says: '{who} publishes its secret chain to {audience}: it is longer, and the payment is confirmed.',
          why: score,
        },
        early: {
          kind: 'proposal',
          isKey: true,
          says: '{who} publishes its secret chain to {audience}, although the payment is not confirmed yet.',
          why: score,
        },
        short: {
          kind: 'proposal',
          isKey: true,
          says: '{who} publishes its secret chain to {audience}, although it is not the longer one.',
          why: score,
        },
      },
    },
  },
  'gives-up': {
    title: 'the secret chain is given up',
    source: source(11),
    line: 'shows',
    sentence: 'R{self} gives up: its chain has {length:block}, the public one {others}. The payment stays.',
    caption: {
      cases: {
        race: { kind: 'proposal', isKey: true, says: '{who} has lost the race, and gives up.', why: score },
      },
    },
  },
  answers: {
    title: 'selfish mining',
    source: 'Eyal and Sirer 2014, algorithm 1',
    line: {
      when: 'I lie by mining selfishly, and the others find a block',
      action: 'I publish one hidden block, or all of them if I now lead by only one.',
    },
    sentence:
      'R{self} shows {blocks:block} to push out the block of the others at height {others}. It has found ' +
      '{own} of the last {all:block} of its chain.',
  },
});

export const { cite, refuse, isPlanted } = rules;
