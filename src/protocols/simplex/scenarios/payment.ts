/** The run on which Simplex opens. */
import { onePayment, withPayers } from '../../../core/scenario/one-payment.ts';

export const payment = onePayment({
  id: 'simplex-payment',
  title: 'Simplex: one payment, step by step',
  story: [
    'R0 proposes a block with the payment. VOTEs from three of the four replicas notarise it.',
    'Each replica then sends a FINALIZE, and enters the next height at once.',
    'Three FINALIZEs make the block final, and the replicas execute the payment.',
  ],
  protocol: { id: 'simplex', replicas: 4, options: { own: { deltaMs: 40, batch: 1 } } },
});

export const opening = withPayers(payment);
