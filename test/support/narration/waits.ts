/** Checks a drawn wait: who has voted, who is missing, and what has become of each missing message. */
import type { ShownReason, Wait } from '../../../src/session/frames/reason.ts';
import type { Claims } from '../explanations/oracle.ts';
import type { Delivery } from './captions.ts';
import type { Knowledge } from './knowledge.ts';
import { hasVoted, weigh } from './votes.ts';

export function judgeWait(
  wait: Wait,
  { replica }: ShownReason,
  delivery: Delivery,
  knowledge: Knowledge,
): Claims {
  const last = delivery.past.findLast((step) => step.replica === replica);
  return {
    'a wait is below its threshold': weigh(wait, wait.voters) < wait.needed,
    'the voters of a wait have voted': wait.voters.every((voter) => hasVoted(voter, wait, last, knowledge)),
    'no voter is missing': wait.missing.every(({ from }) => !wait.voters.includes(from)),
  };
}
