/** What Tendermint needs of its thresholds. The conditions for safety are the assumptions of its model. */
import {
  type Argument,
  backing,
  requireHonestMember,
  requireOverlap,
  requireProgress,
} from '../../core/proof/conditions.ts';
import { moreThanTwoThirds } from '../kit/index.ts';

export const argument: Argument<'prevoteQuorum' | 'precommitQuorum'> = {
  units: { prevoteQuorum: ['PREVOTE'], precommitQuorum: ['PRECOMMIT'] },
  listConditions: ({ prevoteQuorum, precommitQuorum }, { replicas, faults, liars = faults }) => [
    requireOverlap(replicas, liars, {
      id: 'one-lock',
      sentence: 'Only one value is locked in a round.',
      because: 'An honest replica prevotes for only one value in a round, but a liar can prevote for both.',
      first: backing(prevoteQuorum, 'A'),
      second: backing(prevoteQuorum, 'B'),
      risk: 'fork',
      basis: 'proved',
    }),
    // The next condition implies this one, but this one has the simpler attack.
    requireHonestMember(replicas, liars, {
      id: 'honest-precommit',
      sentence: 'An honest replica backs each decision.',
      because: 'Whoever sends enough PRECOMMITs for a proposal makes a replica decide it.',
      group: backing(precommitQuorum, 'A'),
      risk: 'fork',
      basis: 'proved',
    }),
    requireOverlap(replicas, liars, {
      id: 'decision-survives',
      sentence: 'Locks protect a decision in later rounds.',
      because:
        'An honest replica that precommits A is locked, so it refuses to prevote for B in the next round.',
      first: backing(precommitQuorum, 'A'),
      second: backing(prevoteQuorum, 'B'),
      risk: 'fork',
      basis: 'proved',
    }),
    // The paper's quorum survives these crashes even if the run has a lower f.
    requireProgress({ replicas, faults, liars }, Math.max(liars, replicas - moreThanTwoThirds(replicas)), [
      [prevoteQuorum, 'A lock'],
      [precommitQuorum, 'A decision'],
    ]),
  ],
};
