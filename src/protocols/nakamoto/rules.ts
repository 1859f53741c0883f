/** Nakamoto's rules (Nakamoto 2008, in our own words), with the bug that removes one. */
import { chainRules, defineRules } from '../kit/index.ts';

const source = (section: number) => `Nakamoto 2008, §${section}`;

/** The first line of each listing of pseudo-code. */
const listings = {
  mine: 'while a payment waits: try one number after the other',
  BLOCK: 'on BLOCK b, or a block that I found:',
  final: 'while k blocks follow from slot last-exec + 1 on:',
  client: 'send REQUEST to all',
  STATUS: 'now and then: tell the others how long my chain is',
  lie: 'only a liar:',
};

export const rules = defineRules(
  'nakamoto',
  {
    ...chainRules('height', 'BLOCK', { noPlace: 'FETCH-BLOCK it', counted: 'chained blocks' }),
    found: {
      title: 'found',
      state: 'chained',
      source: source(4),
      sentence:
        'R{self} found block {digest} at height {height}, with {requests:request}. Number {nonce} makes ' +
        'its digest end in 00.',
      code: [
        'mine',
        '  b := after the longest chain, the waiting payments, and the number',
        '  if the digest of b ends in 00: broadcast BLOCK b',
      ],
    },
    work: {
      title: 'proof of work',
      source: source(4),
      sentence: 'A block counts only if its digest ends in 00. Whoever changes a block has to search again.',
      code: ['BLOCK', '  if the digest of b ends in 00: tree += b'],
      refusals: {
        'no-work': ['its digest ends in {found}, not in 00', '  if its digest does not end in 00: drop it'],
        'payload-repeats-client': [
          'the block at height {height} holds a request twice, or after a later one of its client',
          '  if the requests of a client are not in their order: drop it',
        ],
        'wrong-height': [
          'it names height {height}, and its chain has {length:block}',
          '  if its height is not that of its parent + 1: drop it',
        ],
      },
      bugs: {
        'work-unchecked': [
          'NK1: blocks need no work',
          'A liar creates blocks without doing the work, and soon has the longest chain.',
        ],
      },
    },
    longest: {
      title: 'longest chain',
      state: 'chained',
      source: source(5),
      sentence: 'R{self} continues after block {digest}: no other chain that it knows has {length:block}.',
      code: ['BLOCK', '  if the chain of b is longer than mine: mine after b'],
    },
    beside: {
      title: 'fork',
      source: source(5),
      sentence:
        'Block {digest} at height {height} stays beside the chain of R{self}, which has {length:block} and ' +
        'came first.',
      code: ['BLOCK', '  otherwise: keep b, it may grow'],
    },
    confirmed: {
      title: 'confirmed',
      state: 'confirmed',
      source: source(11),
      sentence:
        'The chain of R{self} has {length:block}. So the blocks up to height {height} have ' +
        '{needed:confirmation}, and their payments count.',
      code: ['BLOCK', '  blocks with k − 1 blocks after them are confirmed'],
    },
    undone: {
      title: 'undone',
      source: source(5),
      sentence:
        'A longer chain leaves out {blocks:block} that R{self} had confirmed. It goes back to slot {slot} ' +
        'and executes the other chain. Payments that are not in it wait again.',
      code: ['BLOCK', '  if my confirmed blocks are not in it: undo them'],
    },
    'pass-on': {
      title: 'pass payments on',
      source: source(5),
      sentence: 'R{self} passes on {requests:request} that its chain lacks, and that no client repeats.',
      code: ['STATUS', '  pass on the payments that were answered on a chain that is not mine'],
    },
    hides: {
      title: 'a secret chain',
      source: source(11),
      sentence: 'R{self} lies: it hides its chain, which has {length:block}. The public one has {others}.',
      code: ['lie', '  mine after my own blocks, and tell nobody'],
    },
    helps: {
      title: 'mining for another liar',
      source: 'our own rule',
      sentence: 'R{self} lies: it mines a block at height {height} for the secret chain of R{racer}.',
      code: ['lie', '  as a helper: mine after the blocks of the other liar, and tell only that liar'],
    },
    shows: {
      title: 'the secret chain is shown',
      source: source(11),
      sentence:
        'R{self} shows {blocks:block} that it hid. Its chain has {length:block}, the public one only ' +
        '{others}. The payment is not in it.',
      code: ['lie', '  double spend: if the payment counts and my chain is longer, show it'],
    },
    'gives-up': {
      title: 'the secret chain is given up',
      source: source(11),
      sentence: 'R{self} gives up: its chain has {length:block}, the public one {others}. The payment stays.',
      code: ['lie', '  if the race is lost: give up'],
    },
    answers: {
      title: 'selfish mining',
      source: 'Eyal and Sirer 2014, algorithm 1',
      sentence:
        'R{self} shows {blocks:block} to push out the block of the others at height {others}. It has found ' +
        '{own} of the last {all:block} of its chain.',
      code: ['lie', '  selfish: answer each block with one of mine, or all if I lead by one'],
    },
    accept: {
      title: 'client: accept',
      source: source(8),
      sentence: 'A client accepts the first reply. It trusts the replica that it asks.',
      code: ['client', 'accept r on the first REPLY'],
    },
  },
  listings,
);

export const { cite, refuse, isPlanted } = rules;
