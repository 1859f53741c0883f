/** The run on which Jolteon opens. */
import { onePayment, withPayers } from '../../../core/scenario/one-payment.ts';

export const payment = onePayment({
  id: 'jolteon-payment',
  title: 'Jolteon: one payment, step by step',
  story: [
    'R0 proposes a block with the payment, and all replicas send their votes to the next leader.',
    'That leader combines the votes into a certificate and puts it into an empty block.',
    'Two certified blocks of consecutive views commit the first of them, and with it the payment.',
  ],
  protocol: { id: 'jolteon', replicas: 4, options: { requestTimeoutMs: 200 } },
});

export const opening = withPayers(payment);
