/** The run on which Gasper opens. */
import { onePayment, withPayers } from '../../../core/scenario/one-payment.ts';

export const payment = onePayment({
  id: 'gasper-payment',
  title: 'Gasper: one payment, step by step',
  story: [
    'In each slot a leader adds a block, and one validator votes. The payment is tentative at first.',
    'The votes of an epoch justify its checkpoint. Those of the next epoch make it final.',
    'This is scaled down: an epoch has 4 slots here, and 32 in Ethereum.',
  ],
  protocol: {
    id: 'gasper',
    replicas: 4,
    options: { clientRetryMs: 4000, own: { slotMs: 120, leaders: 'rotation' } },
  },
});

export const opening = withPayers(payment);
