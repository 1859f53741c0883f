/** Nakamoto's longest chain: everything that other modules know about it. */
import {
  askAll,
  crashCluster,
  defineProtocol,
  firstReply,
  type ProtocolOptions,
  quotaOf,
  type TimeUs,
  type WaitConfig,
} from '../kit/index.ts';
import { minerChart } from './charts.ts';
import { doubleSpend } from './lies/double-spend.ts';
import { edits } from './lies/edits.ts';
import { miningSpeed } from './lies/hiding.ts';
import { race } from './lies/race.ts';
import { selfish } from './lies/selfish.ts';
import { gapBlocks, mempoolOf } from './mempool.ts';
import { type Block, maxPayload, messages } from './messages.ts';
import { missingBlocks } from './reasons.ts';
import { rules } from './rules.ts';
import { blockTime, confirmationsOf, ownOptions } from './state.ts';
import { maxAnswers, steps } from './steps.ts';
import { nakamotoProperties } from './verdicts.ts';
import { describeReplica, glyphOf, lifeOf, statuses, waitingFor } from './view.ts';

/** With longer delays, miners often do not know the last block, and the chain forks all the time. */
function safeDelay(options: ProtocolOptions): TimeUs {
  return blockTime({ options }) / 4;
}

/** Generous: bad luck lasts longer less than once in a billion runs. */
function bound(config: WaitConfig): TimeUs {
  const { replicas, connected, executed, longestDelay, options, ahead, missed } = config;
  if (longestDelay > safeDelay(options)) return Number.POSITIVE_INFINITY;
  // The difficulty does not change, so a part of the miners needs longer for a block.
  const interval = (blockTime(config) * replicas) / connected;
  const queue =
    Math.ceil(ahead / quotaOf(options, maxPayload)) + Math.ceil(missed / quotaOf(options, maxAnswers));
  const blocks = confirmationsOf(config) + gapBlocks + queue;
  // After a fork, a miner may have to fetch the whole other chain, block by block.
  const fetch = 2 * longestDelay * (executed + confirmationsOf(config));
  return 2 * options.clientRetry + fetch + Math.ceil(interval * (60 + 4 * blocks));
}

export const nakamoto = defineProtocol({
  id: 'nakamoto',
  title: 'Nakamoto',
  viewWord: 'height',
  paper: 'Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, 2008',
  overview: [
    'Miners race to solve a puzzle, and the winner adds a block of payments to the chain.',
    'Everybody checks the solutions, and builds on the longest chain that they know.',
    'To undo a payment, an attacker must outrun all other miners, which gets harder with every block on ' +
      'top of it.',
  ],
  idea: [
    'Nobody votes, and nobody has to know how many replicas there are. Replicas are miners.',
    'Each block holds the digest of the one before, so changing a block means redoing all later work.',
    'If two miners find a block at the same time, the chain forks until one branch becomes longer.',
    'With each block that follows a payment, it is less likely to be undone.',
    'A miner with less than half of the mining power falls behind when it tries to replace old blocks.',
    'When the network is cut, both sides go on. Afterwards the longer chain wins, and the other is undone.',
  ],
  simplified: [
    'A random timer decides when a miner finds a block. Its proof of work takes 256 attempts.',
    'All honest miners are equally fast, and the difficulty does not change.',
    'Miners pause while no payment is waiting. They get no reward.',
    'Miners send their blocks to all others. They forward other miners’ blocks only when asked.',
    'A client sends its payment directly to the miners. They pass on only payments that their ' +
      'client no longer repeats.',
    'Miners accept a block with a payment that cannot be paid, and the ledger then refuses that payment. ' +
      'In Bitcoin, such a block is invalid.',
    'The verdicts require that nothing is undone. The protocol guarantees that only with a certain ' +
      'probability, and only while blocks arrive much faster than they are found.',
    'A liar with any share of the mining power can be lucky. A client believes the first ' +
      'reply, even a liar’s.',
  ],
  options: ownOptions,
  cluster: {
    ...crashCluster,
    quorum: () => 1,
    timely: true,
    conditions: {
      safety: 'A client believes the first reply, so it must ask an honest miner.',
      liveness: 'Blocks are found by chance, so there is no deadline.',
    },
    work: {
      speedOf: miningSpeed,
      longestDelay: safeDelay,
      blocks: { type: 'BLOCK', minedRule: 'nakamoto/found' },
      parentOf: (message) => (message.type === 'BLOCK' ? (message as Block).parent : null),
    },
  },
  messages,
  idle: { types: ['STATUS', 'FETCH-BLOCK'], timers: ['status'] },
  rules,
  charts: { replica: minerChart },
  steps,
  client: { targets: askAll.targets, accept: firstReply.accept, acceptRule: () => 'nakamoto/accept' },
  view: {
    view: ({ tip }) => tip.length,
    glyph: glyphOf,
    describe: describeReplica,
    board: { kind: 'tree', longestWins: true, waiting: mempoolOf, statuses, life: lifeOf },
    waitingFor,
    missingBlocks,
  },
  lies: { edits, behaviours: { 'double-spend': doubleSpend, selfish, race } },
  verdicts: {
    notPromised: { certificates: 'its replicas sign nothing, so nothing proves a decision to others' },
    properties: nakamotoProperties,
    // A miner has signed nothing that it could contradict. It only needs the chain again.
    lostDisk: { viewOf: () => 0, isOver: () => true },
  },
  bound,
  badLuck: () => 'miners find blocks at random times',
});
