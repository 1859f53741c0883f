import { describe, expect, it } from 'vitest';
import { byzantineCluster, crashCluster, moreThanTwoThirds } from '../../../src/core/kernel/cluster.ts';
import { enoughToFork, findFellows } from '../../../src/session/faults/named-lies.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { faultyWith } from '../../support/faulty.ts';

describe('the fellows of a liar', () => {
  it('include the leader, and are none where no liar is tolerated', () => {
    const frame = scriptedFrame(16);
    expect(findFellows(1, frame)).toEqual([0]);
    const three = { ...frame, replicas: frame.replicas.slice(0, 3) };
    expect(findFellows(1, { ...three, faulty: faultyWith({}, crashCluster, [1, 1, 1]) })).toEqual([]);
  });

  it.each([
    [3, 1],
    [6, 4],
    [9, 5],
  ])('among %i replicas that need more than two thirds, let %i lie together', (count, liars) => {
    const ids = [...Array(count).keys()];
    const cluster = { ...byzantineCluster, quorum: moreThanTwoThirds, decidesByQuorums: true };
    const faulty = faultyWith({}, cluster, Array(count).fill(1));
    expect(enoughToFork(ids, { replicas: ids, faulty })).toHaveLength(liars);
  });
});
