/** The run on which Nakamoto opens. */
import { onePayment, withPayers } from '../../../core/scenario/one-payment.ts';

export const payment = onePayment({
  id: 'nakamoto-payment',
  title: 'Nakamoto: one payment, step by step',
  story: [
    'Four miners look for a block that contains the payment. Luck decides who finds the next one.',
    'Nobody votes. A miner that hears of a longer chain builds on it.',
    'The payment counts when its block and two more are found.',
  ],
  protocol: { id: 'nakamoto', replicas: 4, options: { clientRetryMs: 60_000, own: { confirmations: 3 } } },
});

export const opening = withPayers(payment);
