/**
 * What Jolteon needs of its thresholds. It has no model here, so safety rests on the argument of its paper.
 * Unlike in HotStuff, the TIMEOUTs are part of that argument, because they take the place of a lock.
 */
import { type Argument, backing, requireOverlap, requireProgress } from '../../core/proof/conditions.ts';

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
      sentence: 'Every later TC protects a commit.',
      because:
        'If A is committed, the honest voters of its child name A’s QC or a newer one in their TIMEOUTs. ' +
        'A TC without them lets a leader leave A out.',
      first: { ...voteQuorum, value: 'A', label: `${voteQuorum.size} with the QC of A` },
      second: timeoutQuorum,
      risk: 'fork',
      basis: 'paper',
    }),
    requireProgress({ replicas, faults, liars }, liars, [
      [voteQuorum, 'A certificate'],
      [timeoutQuorum, 'Replacing a leader'],
    ]),
  ],
};
