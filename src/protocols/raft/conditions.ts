/**
 * What Raft needs of its thresholds. It has no model here, so safety rests on §5.2 and §5.4.3 of its paper.
 */
import { type Argument, createAmount, requireOverlap, requireProgress } from '../../core/proof/conditions.ts';

export const argument: Argument<'electionQuorum' | 'replicationQuorum'> = {
  units: { electionQuorum: ['vote'], replicationQuorum: ['copy', 'copies'] },
  listConditions: ({ electionQuorum: votes, replicationQuorum: copies }, { replicas, faults }) => [
    requireOverlap(replicas, 0, {
      id: 'one-leader',
      sentence: 'A term has at most one leader.',
      because: 'Unlike a ballot in Paxos, a term can have two candidates, and a replica votes for only one.',
      first: { ...votes, value: 'A', label: `${votes.label} for candidate A` },
      second: { ...votes, value: 'B', label: `${votes.label} for candidate B` },
      risk: 'fork',
      basis: 'paper',
    }),
    requireOverlap(replicas, 0, {
      id: 'decision-survives',
      sentence: 'Every later leader has each committed entry.',
      because: 'A replica that stores a committed entry refuses to vote for a candidate whose log is older.',
      first: { ...copies, value: 'A', label: `${copies.label} of A` },
      second: createAmount(votes.name, votes.size, 'later voter'),
      risk: 'fork',
      basis: 'paper',
    }),
    requireProgress({ replicas, faults }, faults, [
      [copies, 'To commit an entry, the leader'],
      [votes, 'A new leader'],
    ]),
  ],
};
