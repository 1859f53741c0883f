/** The part of the world that verdicts about votes need, for hand-made traces of four replicas. */
import { VoteRecord } from '../../../src/core/sim/world/vote-record.ts';
import { fourMembers } from './four-members.ts';

export function worldOfFour(liars: ReadonlySet<number> = new Set(), signed = new VoteRecord(4)) {
  return {
    membersAt: fourMembers,
    signed,
    hasLied: (replica: number) => liars.has(replica),
    isCorrect: (replica: number) => !liars.has(replica),
  };
}
