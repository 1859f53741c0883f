/** Two payments that spend the same money, and that two clients send at once. */
import type { Intervention } from '../branches/intervention.ts';
import type { PageRun } from '../run/page-run.ts';
import { planPaymentPair } from './payments.ts';

/** If a payment is still on its way to the replicas, only its rival is sent. Null if no account can pay. */
export function planRivalPayments(run: PageRun, cursor: number): readonly Intervention[] | null {
  const pair = planPaymentPair(run, run.frame(cursor));
  if (pair === null) return null;
  // The caption knows the rival by `newClient`, which does no harm if the client exists.
  const rival = { ...pair.submitRival, newClient: true };
  return pair.submit === null ? [rival] : [pair.submit, rival];
}
