/** What a partition does to the logs of Raft, and what the return of a follower does to its leader. */
import { partition } from '../../../core/scenario/builders.ts';
import { pay } from '../../../core/scenario/one-payment.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { fixedTimers, raftSafeAndLive } from './defaults.ts';
import { opening } from './elections.ts';

export const raftBothSides: ScenarioSource = {
  ...opening,
  id: 'raft-both-sides',
  title: 'Raft: both sides of a partition take payments',
  story: [
    'The leader R0 is cut off with one follower. It accepts two payments, but cannot commit them.',
    'The other three elect R2, which commits two other payments.',
    'When the network heals, the entries of R0 are overwritten. Their clients ask again, and are paid.',
  ],
  protocol: fixedTimers(5, 350),
  commands: [
    partition(600, [0, 1], [2, 3, 4]),
    pay(620, 2, 0),
    pay(620, 3, 0),
    pay(1300, 4, 2),
    pay(1300, 5, 2),
    { atMs: 1500, do: 'heal' },
  ],
  expect: { verdicts: raftSafeAndLive, commits: 5, view: 2 },
};

export const raftHighTerm: ScenarioSource = {
  ...opening,
  id: 'raft-high-term',
  title: 'Raft: a follower returns with a high term',
  story: [
    'R2 is cut off, and begins one election after another. There is no pre-vote, so its term keeps rising.',
    'When it returns, its term deposes a leader that was working well.',
    'It cannot win, because its log lacks a payment. The others must still hold a new election.',
  ],
  protocol: fixedTimers(3, 350),
  commands: [partition(600, [0, 1], [2]), pay(700, 2), { atMs: 2200, do: 'heal' }, pay(2400, 3)],
  expect: { verdicts: raftSafeAndLive, commits: 3 },
};
