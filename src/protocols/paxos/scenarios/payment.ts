/** The run on which Paxos opens. */
import { onePayment, withPayers } from '../../../core/scenario/one-payment.ts';

export const payment = onePayment({
  id: 'paxos-payment',
  title: 'Paxos: one payment, step by step',
  story: [
    'R0 receives the payment, and first collects promises for ballot 1.',
    'The payment is chosen when two of the three replicas have accepted it.',
    'R0 learns that from their answers, and then tells the others.',
  ],
  protocol: {
    id: 'paxos',
    replicas: 3,
    options: { clientRetryMs: 1000, own: { electionMs: 300, backoffMs: 300, random: false } },
  },
});

export const opening = withPayers(payment);
