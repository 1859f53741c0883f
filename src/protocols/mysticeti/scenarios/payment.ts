/** The run on which Mysticeti opens. */
import { onePayment, withPayers } from '../../../core/scenario/one-payment.ts';

export const payment = onePayment({
  id: 'mysticeti-payment',
  title: 'Mysticeti: one payment, step by step',
  story: [
    'In every round, every replica sends a block. The leader’s block of round 1 carries the payment.',
    'A reference to that block is a vote. A block that references three votes is a certificate.',
    'Three certificates commit the leader’s block, and the replicas execute the payment.',
  ],
  protocol: { id: 'mysticeti', replicas: 4, options: { own: { timeoutMs: 120 } } },
});

export const opening = withPayers(payment);
