/** The rules of Mysticeti-C (Babel et al. 2025, in our own words), with the bugs that remove them. */
import { acceptFromSome, defineRules } from '../kit/index.ts';

const structure = 'Babel et al. 2025, §II-C';
const decision = 'Babel et al. 2025, §III-B';

/** The first line of each listing of pseudo-code. */
const listings = {
  round: 'in round r, while a request waits or another replica is ahead:',
  BLOCK: 'on BLOCK(r, references, requests) = b, of author i:',
  decide: 'for each undecided round r, highest first, with L the block of its leader:',
  log: 'for each round in order, up to the first undecided one:',
  client: 'send REQUEST to all',
  history: 'when blocks are missing:',
};

export const rules = defineRules(
  'mysticeti',
  {
    propose: {
      title: 'next block',
      source: structure,
      sentence: 'R{self} sends its block of round {round}, with {parents:reference} and {requests:request}.',
      code: [
        'round',
        '  wait for the blocks of a quorum, for the leader’s, and for a clear vote on the last leader',
        '  if a quorum is in round r + 1 already: wait no longer',
        '  broadcast BLOCK(r + 1, the newest block of each author, the requests that I carry)',
      ],
    },
    timeout: {
      title: 'timer',
      source: structure,
      sentence: 'The timer of round {round} has run out. R{self} now waits only for the blocks of a quorum.',
      code: ['round', '  after the timeout: wait only for the quorum'],
    },
    parked: {
      title: 'history missing',
      source: `${structure}; one reference for each author as in Sui; the limits are ours`,
      sentence: 'R{author}’s block of round {round} waits outside the graph: it references a missing block.',
      code: ['BLOCK', '  if I lack a block that b references: b waits for it'],
      refusals: {
        'bad-references': [
          'a block references its author’s own first, each author once, and only earlier rounds',
          '  if it does not reference i first, each author once, and only earlier rounds: drop it',
        ],
        'too-few-references': [
          'it references {count:block} of the round before (needed: {needed})',
          '  if it references no quorum of round r − 1: drop it',
        ],
        'bad-payload': [
          'a block holds at most {most} requests, and one of each client',
          '  if b holds too much, or a client twice: drop it',
        ],
        'third-block': [
          'R{author} has two blocks of round {round} here already, and a third must be fetched',
          '  if I hold two blocks of i and r, and b is not fetched: drop it',
        ],
        'too-many-parked': [
          'too many blocks from the same sender wait for their history',
          '  if too many blocks from its sender wait: drop the one of the highest round',
        ],
      },
    },
    accepted: {
      title: 'block joins',
      source: structure,
      sentence:
        'R{author}’s block joins the graph. Round {round} has blocks of {count:author} (needed: {needed}).',
      code: ['BLOCK', '  graph += b'],
    },
    evidence: {
      source: 'accountability',
      sentence: 'R{author} signed two blocks in round {round}. Both stay in the graph, and are evidence.',
      code: ['BLOCK', '  if i has another block of round r: both are evidence'],
    },
    skip: {
      title: 'direct skip',
      state: 'skipped',
      source: `${decision}, direct rule`,
      sentence:
        'R{leader}, the leader of round {round}, is skipped: the next blocks of {signers} do not reference ' +
        'it (needed: {needed}).',
      code: [
        'decide',
        '  a vote is a block of round r + 1 that references L',
        '  if a quorum of round r + 1 are no votes: skip r',
      ],
      bugs: {
        'early-skip': [
          'DG6: f + 1 missing votes skip a leader',
          'The f + 1 blocks without a vote and a quorum of votes may share only a liar. One replica ' +
            'skips what another commits.',
        ],
      },
    },
    commit: {
      title: 'direct commit',
      state: 'committed',
      source: `${decision}, direct rule`,
      sentence:
        'R{leader}’s block of round {round} is committed: the blocks of {signers} are certificates for it ' +
        '(needed: {needed}).',
      code: [
        'decide',
        '  a certificate is a block of round r + 2 that references a quorum of votes',
        '  if a quorum of round r + 2 are certificates: commit L',
      ],
    },
    'anchor-commit': {
      title: 'commit by an anchor',
      state: 'committed',
      source: `${decision}, indirect rule`,
      sentence:
        'R{leader}’s block of round {round} is committed: its anchor, the leader of round {anchor}, ' +
        'reaches a certificate for it.',
      code: [
        'decide',
        '  otherwise: the anchor is the first leader from round r + 3 on that is not skipped',
        '  if the anchor is committed, and reaches a certificate: commit L',
      ],
      bugs: {
        'path-commits': [
          'DG12: any path from the anchor commits a leader',
          'The anchor can reach a leader that has no certificate, and that another replica has skipped.',
        ],
      },
    },
    'anchor-skip': {
      title: 'skip by an anchor',
      state: 'skipped',
      source: `${decision}, indirect rule`,
      sentence:
        'R{leader}, the leader of round {round}, is skipped: its anchor, the leader of round {anchor}, ' +
        'reaches no certificate for it.',
      code: ['decide', '  if the anchor is committed, and reaches none: skip r'],
      bugs: {
        'near-anchor': [
          'DG10: the anchor may be two rounds later',
          'An anchor only two rounds later references none of the other certificates, so it can skip ' +
            'a committed leader.',
        ],
      },
    },
    order: {
      title: 'into the log',
      source: `${decision}, commit sequence`,
      sentence:
        'The leader of round {round} adds {blocks:block} to the log: all that it reaches and the log ' +
        'lacks, by round and author.',
      code: [
        'log',
        '  our rule: a block is new if the log has no block of its author from its round on',
        '  if L is committed: log += the new blocks that L reaches, by round and author',
      ],
      bugs: {
        'arrival-order': [
          'DG5: blocks enter the log in the order of their arrival',
          'Blocks reach the replicas in different orders, so the same leader gives different logs.',
        ],
        'past-undecided': [
          'DG7: the log does not wait for an undecided leader',
          'Another replica may have committed the undecided leader, and has it before the ' +
            'later ones in its log.',
        ],
      },
    },
    executed: {
      state: 'executed',
      source: 'state machine replication',
      sentence:
        'R{self} executes slot {slot}: R{author}’s block of round {round}, with {requests:request} to pay.',
      code: ['log', '  execute each new request of these blocks; send REPLY'],
    },
    accept: acceptFromSome,
    fetch: {
      source: 'state transfer',
      sentence: 'R{self} still lacks {blocks:block}. It asks R{to}, who has sent a block that waits.',
      code: ['history', '  if a block has waited for a while: send FETCH to its sender'],
    },
    again: {
      title: 'send again',
      source: 'state transfer',
      sentence: 'Round {round} has no quorum at R{self}. It repeats its block, and asks what it has missed.',
      code: ['history', '  if my round has no quorum for long: repeat my block; broadcast STATUS'],
    },
    asked: {
      title: 'history',
      source: 'state transfer',
      sentence: 'R{from} has said how far its graph goes. It gets {blocks:block} that it lacks.',
      code: ['history', '  on FETCH or STATUS: send a HISTORY with the blocks that the sender lacks'],
    },
  },
  listings,
);

export const { cite, refuse, isPlanted } = rules;
