/** PBFT without faults, with crashes, a bad network and liars, and the runs of the challenges. */

import {
  balances,
  collude,
  crash,
  downUntil,
  partition,
  people,
  spendBitcoin,
  transfer,
  withDefaults,
} from '../../../core/scenario/builders.ts';
import { endsInFork, safeAndLive } from '../../../core/scenario/expectations.ts';
import { withPayers } from '../../../core/scenario/one-payment.ts';
import { twoTransfers } from '../../../core/scenario/planted.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { usual } from './defaults.ts';

/** One transfer, and every message takes 20 ms. */
export const firstLight: ScenarioSource = {
  ...usual,
  id: 'first-light',
  title: 'One transfer, step by step',
  names: people(2),
  story: [
    'Account 1 asks four replicas to pay 25 USD to account 2. No replica trusts another.',
    'R0 proposes the order. Each replica waits for the votes of enough others before it acts.',
    'Two matching replies prove to the client that the transfer is paid, because at most ' +
      'one replica can lie.',
  ],
  workload: {
    source: 'inline',
    opening: balances({ 1: '100', 2: '50' }),
    commands: [transfer(1, 2, '25')],
  },
  expect: {
    verdicts: { agreement: 'holds', progress: 'holds', 'state-root': 'holds' },
    commits: 1,
    view: 0,
  },
};

export const opening = withPayers(firstLight);

export const runs: readonly ScenarioSource[] = withDefaults(usual, [
  firstLight,
  // PBFT's normal case (OSDI'99 §4.2) for twenty requests.
  {
    id: 'fault-free',
    title: 'Nothing goes wrong',
    story: [
      'Four replicas order twenty requests while the network delivers every message after 20 ms.',
      'Each request takes five message delays: request, pre-prepare, prepare, commit and reply.',
      'After every fourth slot the replicas compare their states in a checkpoint and ' +
        'delete the log before it.',
    ],
    expect: { verdicts: safeAndLive, commits: 20, view: 0 },
  },
  // View change after a crash of the primary (OSDI'99 §4.4).
  {
    id: 'primary-crash',
    title: 'The leader crashes',
    story: [
      'R0 leads view 0 and crashes while requests wait.',
      'The client asks all replicas. The followers’ timers run out, and each sends a ' +
        'VIEW-CHANGE with its certificates.',
      'R1 collects three of them. Its NEW-VIEW proves that no decision of view 0 is lost.',
    ],
    commands: [{ atMs: 430, do: 'crash', replica: 0 }],
    until: { quiet: true, ms: 20_000 },
    expect: { verdicts: safeAndLive, commits: 20, view: 1 },
  },
  // The primaries of views 0 and 1 crash. The second view change waits twice as long (OSDI'99 §4.5.2).
  {
    id: 'two-primaries-crash',
    title: 'Two leaders crash in a row',
    story: [
      'Seven replicas tolerate two faults, and the leaders of views 0 and 1 crash together.',
      'View 1 has no leader that works, so its timer runs out, and the next timeout is twice as long.',
      'R2 leads view 2, and the requests that waited are ordered there.',
    ],
    protocol: { id: 'pbft', replicas: 7 },
    network: { delayMs: { min: 10, max: 20 } },
    commands: crash(400, 0, 1),
    until: { quiet: true, ms: 30_000 },
    expect: { verdicts: safeAndLive, commits: 20, view: 2 },
  },
  // A primary proposes two requests for one slot. At most one of them gets enough PREPAREs.
  {
    id: 'equivocating-primary',
    title: 'The leader says two things',
    story: [
      'R0 lies: it proposes one request to R1 and another to R2 and R3, in the same slot.',
      'The two requests cannot both get a quorum, because two quorums always share an honest replica.',
      'The followers change the view, and each request is ordered once. The two signed ' +
        'proposals are evidence.',
    ],
    workload: {
      ...twoTransfers,
      commands: [transfer(1, 3, '25'), transfer(2, 3, '40'), transfer(1, 2, '10'), transfer(2, 1, '5')],
      everyMs: 100,
    },
    commands: [{ atMs: 0, do: 'behave', replica: 0, as: 'equivocate', a: [1], b: [2, 3] }],
    until: { quiet: true, ms: 20_000 },
    expect: { verdicts: safeAndLive, commits: 4, view: 1 },
  },
  // One backup sends nothing, and quorums form without it.
  {
    id: 'silent-backup',
    title: 'One follower says nothing',
    story: [
      'R3 receives everything and sends nothing during the whole run.',
      'Three of four are a quorum, so each phase completes without it. But no other vote may be missing.',
      'The view does not change, because the silent replica is not the leader.',
    ],
    commands: [{ atMs: 0, do: 'behave', replica: 3, as: 'silent' }],
    until: { quiet: true, ms: 20_000 },
    expect: { verdicts: safeAndLive, commits: 20, view: 0 },
  },
  // A damaged ledger is found at the next checkpoint and replaced by the certified state.
  {
    id: 'corrupted-state',
    title: 'A ledger is damaged',
    story: [
      'A memory error adds 1 USD to an account at R2, without any transaction.',
      'Its state root differs from then on. Its votes and replies do not show it, ' +
        'because they name requests only.',
      'At the next checkpoint three matching roots outvote it, and it fetches the certified state.',
    ],
    network: { delayMs: { min: 10, max: 20 } },
    commands: [{ atMs: 300, do: 'corrupt', replica: 2, account: 1, delta: 1_000_000 }],
    until: { quiet: true, ms: 20_000 },
    expect: { verdicts: safeAndLive, commits: 20, view: 0 },
  },
  // Neither half of four replicas is a quorum, so nothing is decided until the partition heals.
  {
    id: 'partition-2-2',
    title: 'Two against two',
    story: [
      'The network splits into two halves, and clients still reach everybody.',
      'Neither half is a quorum of three, so nothing more is decided. The protocol ' +
        'waits instead of guessing.',
      'When the network heals, a view change brings the replicas together and every request is answered.',
    ],
    network: { delayMs: { min: 10, max: 20 } },
    commands: [partition(400, [0, 1], [2, 3]), { atMs: 1500, do: 'heal' }],
    until: { quiet: true, ms: 30_000 },
    expect: { verdicts: safeAndLive, commits: 20 },
  },
  // The larger side goes on; the single replica catches up after the partition heals.
  {
    id: 'partition-3-1',
    title: 'Three against one',
    story: [
      'R3 is cut off. The other three are a quorum and go on.',
      'R3 suspects the leader and asks for a view change, but nobody joins.',
      'After the network heals, it learns the decisions from certificates and ' +
        'checkpoints, which it can check.',
    ],
    network: { delayMs: { min: 10, max: 20 } },
    commands: [partition(300, [0, 1, 2], [3]), { atMs: 1100, do: 'heal' }],
    // R3 catches up through STATUS messages. They are idle traffic, so `quiet: true` would end the run first.
    until: { quiet: false, ms: 3000 },
    expect: { verdicts: { ...safeAndLive, 'catch-up': 'holds' }, commits: 20 },
  },
  // The network loses messages and delivers some twice. Resending makes up for the losses.
  {
    id: 'lossy-network',
    title: 'Every tenth message is lost',
    story: [
      'During the whole run the network loses one message in ten and delivers one in twenty twice.',
      'Quorums hide most losses. Replicas tell each other what they lack, and it is sent again.',
      'No request is executed twice, however often it arrives.',
    ],
    seed: 7,
    network: { delayMs: { min: 10, max: 30 }, lossRate: 0.1, duplicateRate: 0.05 },
    until: { quiet: true, ms: 60_000 },
    expect: { verdicts: safeAndLive },
  },
  // The others have deleted what a crashed replica missed, so it needs a state transfer (OSDI'99 §4.3).
  {
    id: 'long-crash',
    title: 'Back after a long absence',
    story: [
      'R3 crashes early and comes back when the others have passed several checkpoints.',
      'The others have deleted the messages that it missed.',
      'It fetches the state of a stable checkpoint, checks its hashes against the ' +
        'certificate and votes again.',
    ],
    network: { delayMs: { min: 10, max: 20 } },
    workload: { source: 'builtin:transfers', everyMs: 50, count: 40 },
    commands: downUntil(150, 2000, 3),
    until: { quiet: true, ms: 30_000 },
    expect: { verdicts: { ...safeAndLive, 'catch-up': 'holds' }, commits: 40, view: 0 },
  },
  {
    id: 'lost-disk',
    title: 'A disk is lost',
    story: [
      'R2 crashes and loses its disk. When it comes back, it no longer knows its own votes.',
      'It could contradict itself without knowing it, so it counts as one of the f faulty replicas.',
      'Progress can rely on it again once it holds a stable checkpoint above every slot ' +
        'that it may have voted on. For safety, it stays one of the f.',
    ],
    network: { delayMs: { min: 10, max: 20 } },
    workload: { source: 'builtin:transfers', everyMs: 50, count: 40 },
    commands: [
      { atMs: 500, do: 'lose-disk', replica: 2 },
      { atMs: 900, do: 'recover', replica: 2 },
    ],
    until: { quiet: true, ms: 30_000 },
    expect: { verdicts: { ...safeAndLive, 'catch-up': 'holds' }, commits: 40, view: 0 },
  },
  // A fork in money: the same bitcoin reaches two accounts.
  {
    id: 'paid-twice',
    title: 'One bitcoin pays two people',
    story: [
      'Account 1 has one bitcoin. It sends the same bitcoin to account 2 and to account 3.',
      'R0 and R1 lie together. R2 hears of the first payment first, and R3 of the second.',
      'R2 gives the bitcoin to account 2, and R3 gives it to account 3. One of the accounts loses it.',
    ],
    workload: {
      opening: [{ account: 1, asset: 'BTC', amount: '1' }],
      commands: [2, 3].map(spendBitcoin),
      clients: 2,
      everyMs: 0,
    },
    commands: collude(0, 1, { a: [2], b: [3] }),
    ...endsInFork('state-root'),
  },
]);

/** The scenario of most challenges: two transfers that cannot both be paid, and no faults. */
export const provingGround: ScenarioSource = {
  ...usual,
  id: 'proving-ground',
  title: 'A proving ground for attacks',
  story: [
    'Account 1 holds 100 USD and signs two transfers of all of it, to account 2 and to account 3.',
    'The ledger can execute only one of them. Which one depends on the order that the replicas agree on.',
    'If you make the replicas disagree, the money is spent twice.',
  ],
  workload: {
    source: 'inline',
    opening: [{ account: 1, asset: 'USD', amount: '100' }],
    commands: [transfer(1, 2, '100'), transfer(1, 3, '100')],
    clients: 2,
    everyMs: 100,
  },
  // Liars violate a step of the proof first, which would end the run before the log forks.
  until: { quiet: true, ms: 20_000, violated: 'agreement' },
  expect: { verdicts: safeAndLive, commits: 2, view: 0 },
};

/** The scenario of the challenge "Name the liar". The seed decides which replica lies. */
export const hiddenLiar: ScenarioSource = {
  ...provingGround,
  id: 'hidden-liar',
  title: 'One of four lies',
  story: [
    'One replica sends one value to some replicas and another value to the rest. The seed ' +
      'decides which replica it is.',
    'Until you name it, the page shows only what the replicas know.',
    'Two of its signed votes contradict each other and convict it.',
  ],
  hidden: 'equivocate',
  until: { quiet: true, ms: 20_000 },
  expect: { verdicts: safeAndLive },
};
