/** The warning about a cluster that is too small for its f. */
import type { Shortfall } from '../kernel/cluster.ts';
import { numberWord, plural } from './names.ts';

/** Null for a cluster that is large enough. */
export function tooFewReplicas({
  tooSmall,
}: {
  readonly tooSmall?: Shortfall | string | null;
}): string | null {
  if (tooSmall == null || typeof tooSmall === 'string') return tooSmall ?? null;
  const { model, votes, isWeighted, tolerated, wanted, needed } = tooSmall;
  const unit = model === 'work' ? 'miner' : 'replica';
  const fault = model === 'crash' ? 'crash' : 'liar';
  const lower = (count: number): string => numberWord(count).toLowerCase();
  const who = `${numberWord(votes)} ${plural(votes, isWeighted ? 'vote' : unit)}`;
  const few = `${lower(tolerated)} ${tolerated < 2 ? fault : fault === 'crash' ? 'crashes' : 'liars'}`;
  const takes = `${lower(wanted)} ${plural(wanted, 'needs', 'need')} ${lower(needed)}`;
  const liars = `${lower(wanted)} ${plural(wanted, 'liar')}`;
  const warning = tooSmall.keepsAgreement
    ? `${who} keep agreement with ${liars}, but it takes ${lower(needed)} to keep every guarantee.`
    : `${who} ${plural(votes, 'tolerates', 'tolerate')} ${few}: ${takes}.`;
  return `${warning} ${lossWords(tooSmall)}`.trimEnd();
}

/** What the faults that are too many can do. */
function lossWords({ model, votes, quorum, wanted }: Shortfall): string {
  if (votes === 1) return '';
  if (model === 'work') return 'A liar would do half of the work or more.';
  // A protocol in which nobody waits for votes.
  if (quorum === 1 && votes > 2) return '';
  if (model === 'byzantine' && 2 * quorum - votes <= wanted)
    return `Two quorums of ${quorum} may share no honest replica: safety needs 2q − n > f.`;
  if (2 * quorum <= votes) return `A quorum of ${quorum} is not a majority: a decision needs 2q > n.`;
  const silent = wanted === 1 ? 'one silent replica stops' : `${wanted} missing votes stop`;
  return `A quorum is ${quorum} of ${votes}, so ${silent} all payments: liveness needs q ≤ n − f.`;
}
