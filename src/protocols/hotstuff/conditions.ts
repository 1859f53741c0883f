/**
 * What HotStuff needs of its thresholds. It has no model here, so the conditions rest on the arguments of its
 * paper. Safety needs only the VOTEs, because a replica checks its lock however its view has begun.
 */
import {
  type Argument,
  backing,
  requireHonestMember,
  requireOverlap,
  requireProgress,
} from '../../core/proof/conditions.ts';

export const argument: Argument<'voteQuorum' | 'timeoutQuorum'> = {
  units: { voteQuorum: ['VOTE'], timeoutQuorum: ['TIMEOUT'] },
  listConditions: ({ voteQuorum, timeoutQuorum }, { replicas, faults, liars = faults }) => [
    requireOverlap(replicas, liars, {
      id: 'one-certificate',
      sentence: 'A view has at most one certified block.',
      because: 'An honest replica votes for only one block in a view, but a liar can vote for both.',
      first: backing(voteQuorum, 'A'),
      second: backing(voteQuorum, 'B'),
      risk: 'fork',
      basis: 'paper',
    }),
    requireOverlap(replicas, liars, {
      id: 'decision-survives',
      sentence: 'Locks protect a commit in later views.',
      because:
        'If A is committed, the honest voters of its grandchild are locked on it, and refuse a rival B.',
      first: { ...voteQuorum, value: 'A', label: `${voteQuorum.size} locked on A` },
      second: backing(voteQuorum, 'B'),
      risk: 'fork',
      basis: 'paper',
    }),
    requireProgress({ replicas, faults, liars }, liars, [
      [voteQuorum, 'A certificate'],
      [timeoutQuorum, 'Replacing a leader'],
    ]),
    // The next condition implies this one, but this one has the simpler attack.
    requireHonestMember(replicas, liars, {
      id: 'honest-timeout',
      sentence: 'Liars alone cannot end a view.',
      because: 'Whoever sends enough TIMEOUTs ends a view, even if its leader is doing well.',
      group: timeoutQuorum,
      risk: 'stall',
      basis: 'unproved',
    }),
    requireOverlap(replicas, liars, {
      id: 'locks-heard',
      sentence: 'A new leader hears of every lock.',
      because:
        'If a replica is locked on A, the voters of A’s child hold A’s QC. A leader that hears from none ' +
        'of them may propose a block that the lock forbids.',
      first: { ...voteQuorum, value: 'A', label: `${voteQuorum.size} with the QC of A` },
      second: timeoutQuorum,
      risk: 'stall',
      basis: 'paper',
    }),
  ],
};
