/** Streamlet's rules (Chan and Shi 2020, §2, in our own words), with the bugs that remove them. */
import { acceptFromSome, chainRules, defineRules } from '../kit/index.ts';

const paper = 'Chan and Shi 2020, §2';
const tooMuch = '  if b holds too much, or a client twice: drop it';
const tooMany = '  if e has many blocks, or many of this leader wait: drop it';

/** The first line of each listing of pseudo-code. */
const listings = {
  epoch: 'when epoch e begins, e = ⌊now / 2Δ⌋ + 1:',
  PROPOSE: 'on PROPOSE(b, e, parent) of the leader of e:',
  VOTE: 'on VOTE(e, b) of i, first of i for b, at any time:',
  final: 'while slot last-exec + 1 of the final chain is known:',
  client: 'send REQUEST to all',
  STATUS: 'every 10 epochs, every 2 while waiting in vain: tell the others final and longest',
};

export const rules = defineRules(
  'streamlet',
  {
    ...chainRules('epoch', 'PROPOSE'),
    propose: {
      title: 'propose',
      state: 'proposed',
      source: paper,
      sentence:
        'R{self} leads epoch {epoch}. It proposes a block with {requests:request} after {parent}, the last ' +
        'block of the longest notarised chain that it knows ({length:block}).',
      code: [
        'epoch',
        '  if I lead e and a request waits:',
        '    broadcast PROPOSE(e, last block of a longest notarised chain, waiting)',
      ],
    },
    proposal: {
      title: 'block seen',
      source: paper,
      sentence: 'R{leader}, the leader of epoch {epoch}, proposed block {digest} with {requests:request}.',
      code: ['PROPOSE', '  tree += b; echo it'],
      refusals: {
        'not-the-leader': [
          'R{leader} leads epoch {epoch}, not R{found}',
          '  if its sender does not lead e: drop it',
        ],
        'future-epoch': [
          'epoch {epoch} has not begun: this is epoch {found}',
          '  if e has not begun: drop it',
        ],
        'payload-too-long': ['a block holds at most {most} requests, this one has {found}', tooMuch],
        'payload-repeats-client': ['the block of epoch {epoch} holds two requests of one client', tooMuch],
        'too-many-blocks': ['{most} blocks of epoch {epoch} are stored already', tooMany],
      },
    },
    'in-the-air': {
      title: 'ancestor missing',
      source: paper,
      sentence: 'Block {digest} of epoch {epoch} gets no vote, because one of its ancestors is missing.',
      code: ['PROPOSE', '  if an ancestor of b is missing: FETCH-BLOCK it; no vote'],
    },
    late: {
      title: 'too late for a vote',
      source: paper,
      sentence:
        'Block {digest} belongs to epoch {epoch}, and this is epoch {now}: it is stored but gets no vote.',
      code: ['PROPOSE', '  if e is over: no vote'],
      bugs: {
        'vote-late': [
          'ST7: proposals get votes after their epoch, too',
          'An old block gets the votes that it lacked from replicas that have since voted for longer chains.',
        ],
      },
    },
    'not-yet': {
      title: 'parent not notarised',
      source: paper,
      sentence:
        'Block {digest} of epoch {epoch} gets no vote yet, because the chain below it is not notarised here.',
      code: ['PROPOSE', '  if the chain below b is not notarised: no vote yet'],
    },
    vote: {
      title: 'vote',
      source: paper,
      sentence:
        'R{self} votes for block {digest}: it is the first proposal of epoch {epoch}, it extends a longest ' +
        'notarised chain that R{self} knows ({length:block}), and R{self} has not voted in this epoch.',
      code: [
        'PROPOSE',
        '  if b is the first of e, I have not voted in e, and no longer notarised chain is known:',
        '    voted := e, on disk; broadcast VOTE(e, b)',
      ],
      refusals: {
        'second-proposal': [
          'R{leader} proposed another block in epoch {epoch}: both are kept as evidence',
          '  if another of e was first: no vote; both are evidence',
        ],
        'not-longest': [
          'it extends a chain of length {found}, and a notarised chain of length {longest} is known',
          '  if a longer notarised chain is known: no vote',
        ],
      },
      bugs: {
        'any-parent': [
          'ST4: votes ask for a notarised parent only, not for a longest chain',
          'Replicas that know a final chain vote for a shorter one, which can outgrow it.',
        ],
        'two-votes': [
          'ST5: a replica votes for every proposal of an epoch',
          'If a leader proposes two blocks in one epoch, both can be notarised.',
        ],
      },
    },
    'vote-counted': {
      title: 'VOTE counted',
      source: paper,
      sentence:
        'R{signer} voted for block {digest} of epoch {epoch}: {count:vote} so far (needed: {needed}).',
      code: ['VOTE', '  votes[b] += i; echo it'],
      refusals: {
        'too-many-votes': [
          'R{signer} voted for {most} blocks of epoch {epoch} that nobody has proposed here',
          '  if b is not here, and i voted for many such: drop it',
        ],
      },
    },
    echo: {
      title: 'echo',
      source: paper,
      sentence: 'A replica passes every message that it sees for the first time on to all others.',
      code: ['VOTE', '  votes[b] += i; echo it'],
      bugs: {
        'no-echo': [
          'ST6: replicas do not pass on messages',
          'A liar can show its vote to one replica only, which then knows a different longest ' +
            'chain from the others.',
        ],
      },
    },
    evidence: {
      title: 'evidence',
      source: paper,
      sentence: 'R{replica} signed two different {type}s in epoch {epoch}. Both are kept as evidence.',
      code: ['VOTE', '  if i voted for another block of e, too: keep both as evidence'],
    },
    notarised: {
      title: 'notarised',
      state: 'notarised',
      source: paper,
      sentence:
        'Block {digest} of epoch {epoch} is notarised: {signers} voted for it, and {needed} votes are at ' +
        'least two thirds. All blocks before it are notarised too: the chain has {slot:block}.',
      code: ['VOTE', '  if votes[b] >= ⌈2n / 3⌉ and the chain below b is notarised: b is notarised'],
    },
    final: {
      title: 'final',
      state: 'final',
      source: paper,
      sentence:
        'Three notarised blocks in a row belong to consecutive epochs, the last one to epoch {last}. So ' +
        'block {digest} of epoch {epoch} is final, and so are all blocks before it ({blocks} new).',
      code: [
        'VOTE',
        '    if b and the two before it are of epochs e, e − 1, e − 2:',
        '      the middle one is final, and all before it',
      ],
      bugs: {
        'two-consecutive': [
          'ST1: two blocks of consecutive epochs make the first one final',
          'The second block excludes only later rivals of the first. A rival of the same length ' +
            'may have been notarised in an earlier epoch.',
        ],
        'epoch-gaps': [
          'ST2: three blocks in a row are enough, whatever their epochs',
          'In a missing epoch a block of another branch may have been notarised at the same length.',
        ],
        'finalise-third': [
          'ST3: the third block of the three becomes final too',
          'Perhaps no other replica knows that the third block is notarised, so another block can still ' +
            'take its place.',
        ],
      },
    },
    accept: acceptFromSome,
    answer: {
      title: 'a block with its votes',
      source: 'state transfer',
      sentence: 'A block that was asked for counts like a PROPOSE, and each of its votes like a VOTE.',
      code: ['STATUS', 'on BLOCK(b, votes), each of another signer and for b: as PROPOSE and VOTEs'],
      refusals: {
        'votes-repeat-signer': 'the votes for the block of epoch {epoch} name a replica twice',
        'votes-mixed': 'one of the votes that came with the block of epoch {epoch} is for another block',
      },
    },
  },
  listings,
);

export const { cite, refuse, isPlanted } = rules;
