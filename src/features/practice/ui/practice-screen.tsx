/** The screen of "Be a replica": the overview, a round for practice, or an assigned round or its review. */

import { UnknownAddress } from '../../../app/routes/unknown-address.ts';
import { useHash, useReadRoute } from '../../../app/routes/use-route.ts';
import { NotOpen } from '../../course/frame/ui/frame.tsx';
import { NO_KEY } from '../model/assigned.ts';
import { Assigned } from './assigned.tsx';
import { FreeRound, NewRound } from './free-round.tsx';
import { Overview } from './overview.tsx';
import { Review } from './review.tsx';
import { assignedRounds, practiceRoute } from './route.ts';

export function PracticeScreen() {
  const hash = useHash();
  const read = useReadRoute(practiceRoute);
  const refuse = (problem: string | null) => <NotOpen navPage="learn" what="round" problem={problem} />;
  if (!read?.ok && !hash.includes('?')) return <UnknownAddress />;
  if (!read?.ok) return refuse(read?.problem ?? null);
  const { protocol, role, version, chapter, seed, rules, assigned, review } = read.value;
  if (assigned !== undefined || review !== undefined) {
    const listed = assignedRounds.find((round) => round.protocol === protocol && round.role === role);
    if (listed === undefined)
      return refuse('expected a protocol and a role before "assigned", found no role');
    const found = { ...listed, keyHash: assigned === NO_KEY ? undefined : assigned };
    if (review !== undefined) return <Review key={hash} assigned={found} codes={review} />;
    if ((seed ?? rules) === undefined) return <Assigned key={hash} assigned={found} />;
    return refuse('expected "assigned" alone, because the name chooses the round, found "seed" or "rules"');
  }
  if (protocol === undefined) return <Overview />;
  if (seed === undefined) return <NewRound {...{ protocol, role, chapter, rules }} />;
  return <FreeRound key={hash} {...{ protocol, role, version, chapter, seed, rules }} />;
}
