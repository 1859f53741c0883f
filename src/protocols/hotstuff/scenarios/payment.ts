/** The run on which HotStuff opens. */
import { onePayment, withPayers } from '../../../core/scenario/one-payment.ts';

export const payment = onePayment({
  id: 'hotstuff-payment',
  title: 'HotStuff: one payment, step by step',
  story: [
    'R0 proposes a block with the payment, and all replicas send their votes to the next leader.',
    'That leader combines the votes into a certificate and puts it into an empty block.',
    'Three certified blocks of consecutive views commit the first of them, and with it the payment.',
  ],
  protocol: { id: 'hotstuff', replicas: 4, options: { requestTimeoutMs: 200 } },
});

export const opening = withPayers(payment);
