/** Checks two drawn quorums: their members have voted so, they are enough, and their overlap is right. */
import type { ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { QuorumGroup, TwoQuorums } from '../../../src/session/frames/reason.ts';
import type { Claims } from '../explanations/oracle.ts';
import { fixtures } from '../fixtures.ts';
import type { Delivery } from './captions.ts';
import { hasHeardVote, weigh } from './votes.ts';

export function judgeQuorums({ first, second, shared, liars }: TwoQuorums, delivery: Delivery): Claims {
  const { run, frame } = delivery;
  const { faults, members } = run.recording.log.standingAt(frame.cursor);
  const isQuorum = (group: QuorumGroup) =>
    members.history.some((electorate) => {
      const weight = weigh(electorate, group.members);
      return weight >= electorate.quorum && weight === (group.votes ?? group.members.length);
    });
  const inBoth = first.members.filter((id) => second.members.includes(id));
  const mayBeNamed = frame.viewer === undefined ? faults.lied : [];
  return {
    'the members of both quorums have voted so': haveVoted(first, delivery) && haveVoted(second, delivery),
    // A planted bug may make do with fewer.
    ...(run.assembly.plan.bugs.length === 0 && {
      'both groups are quorums': isQuorum(first) && isQuorum(second),
    }),
    'the overlap is right': `${shared.toSorted()}` === `${inBoth.toSorted()}`,
    'only liars are marked as liars': liars.every((id) => mayBeNamed.includes(id)),
  };
}

/** In a local view, the votes must have reached the viewer. */
function haveVoted(group: QuorumGroup, { run, frame, past, knowledge }: Delivery): boolean {
  const holders = frame.viewer === undefined ? frame.replicas.map(({ id }) => id) : [frame.viewer];
  const lastSteps = holders.flatMap((id) => past.findLast(({ replica }) => replica === id) ?? []);
  const isSeen = (member: ReplicaId) =>
    lastSteps.some((step) => hasHeardVote(member, group, step, knowledge));
  const unseen = group.members.filter((member) => !isSeen(member));
  // The replica that collects the votes may not have sent its own.
  return unseen.length <= (fixtures[run.assembly.manifest.id].narration.keepsOwnVote ? 1 : 0);
}
