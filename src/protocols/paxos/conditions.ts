/** What Paxos needs of its thresholds. The condition for safety is the assumption of its model. */
import { type Argument, requireOverlap, requireProgress } from '../../core/proof/conditions.ts';
import { majority } from '../kit/index.ts';

export const argument: Argument<'promises' | 'acceptances'> = {
  units: { promises: ['promise'], acceptances: ['acceptance'] },
  listConditions: ({ promises, acceptances }, { replicas, faults }) => [
    requireOverlap(replicas, 0, {
      id: 'decision-survives',
      sentence: 'A chosen value reaches every later proposer.',
      because:
        'Unlike a term in Raft, a ballot has only one proposer, so its promises need only include ' +
        'a replica that accepted the chosen value.',
      first: { ...acceptances, value: 'A', label: `${acceptances.label} of A` },
      second: promises,
      risk: 'fork',
      basis: 'proved',
    }),
    // A larger quorum lowers the run's f, which would hide its cost. So this counts the paper's crashes.
    requireProgress({ replicas, faults }, replicas - majority(replicas), [
      [acceptances, 'A decision'],
      [promises, 'A new proposer'],
    ]),
  ],
};
