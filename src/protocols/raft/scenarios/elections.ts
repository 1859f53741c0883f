/** How Raft elects a leader: without faults, after a split vote, and over links that fail in part. */

import {
  balances,
  cuts,
  fixedDelay,
  mends,
  partition,
  people,
  transfer,
  withDefaults,
} from '../../../core/scenario/builders.ts';
import { withPayers } from '../../../core/scenario/one-payment.ts';
import { laterTransfer, oneTransfer } from '../../../core/scenario/planted.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { raftSafeAndLive } from './defaults.ts';

/** Raft without faults: an election, and then one payment after the other. */
export const raftFirst: ScenarioSource = {
  version: 1,
  id: 'raft-first',
  title: 'Raft: the replicas elect a leader and order a payment',
  names: people(2),
  story: [
    'Nobody leads at first. The replica whose timeout runs out first asks the others for their votes.',
    'Two of the three votes make it the leader. Slot 1 gets its empty entry (no-op), and slot 2 the payment.',
    'An entry is committed once two of the three store it. Replicas may crash but must not lie, ' +
      'as nothing is signed.',
  ],
  protocol: { id: 'raft', replicas: 3 },
  network: { delayMs: { min: 20, max: 20 } },
  workload: {
    source: 'inline',
    opening: balances({ 1: '100', 2: '50' }),
    commands: [transfer(1, 2, '25')],
  },
  expect: { verdicts: raftSafeAndLive, commits: 1, view: 1 },
};

export const opening = withPayers(raftFirst);

/** A split vote, and how random timeouts resolve it (Ongaro and Ousterhout 2014, §5.2). */
export const raftSplitVote: ScenarioSource = {
  version: 1,
  id: 'raft-split-vote',
  title: 'Raft: a split vote',
  story: [
    'R0 and R1 are near each other, and so are R2 and R3. The timers of R0 and R2 run out almost together.',
    'Each candidate gets two of the four votes, so term 1 has no leader.',
    'The next timeouts are random again. R0 is the only candidate this time, and wins term 2.',
  ],
  // With this seed, two of the first timeouts are 5 ms apart.
  seed: 22,
  protocol: { id: 'raft', replicas: 4, options: { clientRetryMs: 2000 } },
  network: fixedDelay(
    20,
    { from: [0, 1], to: [2, 3], delayMs: 60 },
    { from: [2, 3], to: [0, 1], delayMs: 60 },
  ),
  workload: { ...oneTransfer, clients: 1 },
  expect: { verdicts: raftSafeAndLive, commits: 1, view: 2 },
};

/** With this seed, R0 leads term 1. */
const shared = {
  version: 1,
  seed: 54,
  network: { delayMs: { min: 20, max: 20 } },
  workload: oneTransfer,
  until: { quiet: true, ms: 10_000 },
} as const;

const protocol = (own: Readonly<Record<string, boolean>>) => ({ id: 'raft', replicas: 3, options: { own } });
const deafness = [...cuts(700, [1, 2], [0]), laterTransfer(720)];

/** Links that fail in one direction or for one replica, and the options that Raft has for them. */
export const raftPartialCuts: readonly ScenarioSource[] = withDefaults(shared, [
  {
    id: 'raft-deaf-leader',
    title: 'Raft: a leader that can speak and not hear',
    story: [
      'The leader can still send messages, but it can no longer receive any.',
      'It hears no acknowledgement, so it commits nothing. Its heartbeats keep the others from ' +
        'starting an election.',
      'A majority is up and connected, but the payment still waits until the links heal.',
    ],
    protocol: protocol({}),
    commands: [...deafness, ...mends(2200, [1, 2], [0])],
    expect: { verdicts: raftSafeAndLive, view: 1 },
  },
  {
    id: 'raft-check-quorum',
    title: 'Raft: CheckQuorum, a leader that hears nobody steps down',
    story: [
      'The links to the leader break for good. The extension CheckQuorum is on.',
      'No majority answers its heartbeats for an election timeout, so it steps down.',
      'The other two elect a leader, and commit the payment. They ignore R0 until it is switched off.',
    ],
    protocol: protocol({ checkQuorum: true }),
    commands: [...deafness, { atMs: 3200, do: 'crash', replica: 0 }],
    expect: { verdicts: raftSafeAndLive, commits: 2 },
  },
  {
    id: 'raft-pre-vote',
    title: 'Raft: pre-vote, a replica returns and disturbs nobody',
    story: [
      'R2 is cut off, and its timer runs out again and again. Each election now needs a pre-vote.',
      'R2 only asks whether it could win. No majority says yes, so it stays in its term.',
      'It returns, and the leader stays. Without a pre-vote, its higher term would depose the leader.',
    ],
    protocol: protocol({ preVote: true }),
    commands: [partition(700, [0, 1], [2]), { atMs: 2000, do: 'heal' }, laterTransfer(2200)],
    expect: { verdicts: raftSafeAndLive, commits: 2, view: 1 },
  },
]);
