/** Explains for one guarantee why it has lapsed, or why it still applies. */
import { weightOf } from '../kernel/members.ts';
import { guaranteeOf, type ToleranceName, toleranceOf } from '../kernel/verdicts/assumptions.ts';
import type { Verdict } from '../kernel/verdicts/property.ts';
import {
  asCountedFor,
  endangersOnlyClients,
  type Faulty,
  hasTwoTolerances,
} from '../kernel/verdicts/tolerance.ts';
import { describeBroken } from './faults.ts';
import { formatCount } from './names.ts';

/** Null while the guarantee applies. */
export function describeLapse(faulty: Faulty, name: ToleranceName): string | null {
  const reasons = describeBroken(faulty, name);
  if (name === 'safety' && endangersOnlyClients(faulty)) return `${reasons} So a client can be deceived.`;
  return reasons && `${reasons} So ${name === 'agreement' ? 'safety' : name} is not guaranteed.`;
}

/** Why liars who can deceive a client cannot cause a fork. Null unless a run has just that many. */
export function explainAgreement(faulty: Faulty, verdicts: readonly Verdict[]): string | null {
  if (!hasTwoTolerances(faulty) || !endangersOnlyClients(faulty)) return null;
  // The argument does not hold for a protocol from which a rule was removed.
  const violated = verdicts.filter(({ verdict }) => verdict === 'violated');
  if (violated.some((each) => toleranceOf(guaranteeOf(each), each.property) === 'agreement')) return null;
  const counted = asCountedFor('agreement', faulty);
  const { total, quorum, weights, liars } = counted;
  const size = weights ? formatCount(quorum, 'vote') : quorum;
  const reason = `Agreement is still guaranteed, because any two quorums of ${size} share an honest replica.`;
  if (total - weightOf(counted, liars) >= quorum) return reason;
  const stall = 'The honest replicas are too few for a quorum, so liars can stall the run but not fork it.';
  return `${reason} ${stall}`;
}
