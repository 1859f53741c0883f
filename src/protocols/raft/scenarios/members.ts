/** Raft's changes of members, a removed server that disturbs, and the fault published in 2015. */

import { partition } from '../../../core/scenario/builders.ts';
import { payments, plantedBugScenario } from '../../../core/scenario/planted.ts';
import type { ScenarioSource } from '../../../core/scenario/schema.ts';
import { raftSafeAndLive } from './defaults.ts';

/** Replica 0 asks for votes after 300 ms, and each further one a little later. */
const options = { own: { electionMs: 300, random: false } };
const delayMs = { min: 10, max: 10 };
const shared = { version: 1, network: { delayMs }, until: { quiet: true, ms: 10_000 } } as const;

function change(atMs: number, replica: number, weight: 0 | 1, client = 0) {
  return { atMs, do: 'members' as const, set: [{ replica, weight }], client };
}

export const raftMembers: readonly ScenarioSource[] = [
  {
    ...shared,
    id: 'raft-members',
    title: 'Raft: one server joins, the leader leaves',
    story: [
      'Three servers are members, and R3 joins. A server that stores that entry needs 3 of 4 from then on.',
      'Then the leader removes itself. It leads until 2 of the other 3 store that entry, and steps down.',
      'Members change one at a time, so an old and a new majority always share a server.',
    ],
    protocol: { id: 'raft', replicas: 4, weights: [1, 1, 1, 0], options },
    workload: payments(2, 1, 600),
    commands: [change(400, 3, 1), change(500, 0, 0)],
    expect: { verdicts: raftSafeAndLive, commits: 4, view: 2 },
  },
  {
    ...shared,
    id: 'raft-removed-server',
    title: 'Raft: a removed server disturbs',
    story: [
      'R3 is removed. No message reaches it any more, so it never learns that.',
      'It hears from no leader and asks for votes. Its higher term deposes a healthy leader.',
      'The members lose time until R3 is switched off. A pre-vote would prevent this.',
    ],
    protocol: { id: 'raft', replicas: 4, options },
    workload: payments(4, 1, 500),
    commands: [
      ...[0, 1, 2].map((from) => ({ atMs: 400, do: 'cut', from, to: 3 }) as const),
      change(400, 3, 0),
      { atMs: 2000, do: 'crash', replica: 3 },
    ],
    expect: { verdicts: raftSafeAndLive, commits: 5 },
  },
];

export const changeTooEarly = plantedBugScenario({
  bug: 'change-too-early',
  title: 'Bug: a new leader changes members at once',
  story: [
    'R0 leads four members and adds R4. Only R4 hears of it.',
    'R1 is elected and removes R0 at once. R1 and R2 are 2 of 3, so they commit that change.',
    'R0, R3 and R4 are 3 of 5, and commit the other change. The two majorities do not overlap.',
  ],
  violated: 'agreement',
  also: ['raft/leader-completeness'],
  protocol: { id: 'raft', replicas: 5, weights: [1, 1, 1, 1, 0], options },
  // Each change reaches one of the two leaders only.
  network: {
    delayMs,
    links: [
      { from: 'c0', to: [1, 2, 3, 4], cut: true },
      { from: 'c1', to: [0, 2, 3, 4], cut: true },
    ],
  },
  workload: payments(1, 2),
  commands: [
    change(0, 4, 1),
    change(0, 0, 0, 1),
    // Both times, the votes for the new leader are on their way.
    partition(315, [0, 4], [1, 2, 3]),
    partition(685, [0, 3, 4], [1, 2]),
    { atMs: 1500, do: 'heal' },
  ],
});

const jointOptions = { checkpointInterval: 8, clientRetryMs: 500, own: { electionMs: 300, random: false } };
const jointProtocol = { id: 'raft', replicas: 5, weights: [1, 1, 1, 0, 0], options: jointOptions };
const joining = [3, 4].map((replica) => ({ replica, weight: 1 }));
const leaving = [0, 1].map((replica) => ({ replica, weight: 0 }));

/** Joint consensus (Ongaro and Ousterhout 2014, §6), and the two majorities of Figure 10 that it prevents. */
export const raftJoint: ScenarioSource = {
  ...shared,
  id: 'raft-joint-consensus',
  title: 'Raft: joint consensus, two join and two leave',
  story: [
    'R3 and R4 replace R0 and R1 in one change. Its first entry needs majorities of both the old ' +
      'and the new members.',
    'When that is committed, the leader appends the change again. From then on only the new members count.',
    'The leader is not one of them. It commits the second entry, and steps down.',
  ],
  protocol: jointProtocol,
  // The new members are far away, so the old ones answer first.
  network: { delayMs, links: [{ from: [3, 4], to: 0, delayMs: 60 }] },
  workload: payments(2, 1, 1200),
  commands: [{ atMs: 450, do: 'members', set: [...joining, ...leaving] }],
  expect: { verdicts: raftSafeAndLive, view: 2 },
};

export const newMembersOnly = plantedBugScenario({
  bug: 'new-members-only',
  title: 'Bug: several members change without joint consensus',
  story: [
    'With this bug, a change of several members needs no majority of the old ones.',
    'R0 adds R3 and R4, and only they hear of it. The three are a majority of five, and commit that.',
    'R1 and R2 are still a majority of the old three. They commit another entry in the same slot.',
  ],
  violated: 'agreement',
  also: ['raft/leader-completeness'],
  protocol: jointProtocol,
  workload: payments(1),
  commands: [
    partition(450, [0, 3, 4], [1, 2]),
    { atMs: 450, do: 'members', set: joining },
    { atMs: 1200, do: 'heal' },
  ],
});
