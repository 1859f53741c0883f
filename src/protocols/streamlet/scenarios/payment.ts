/** The run on which Streamlet opens. */
import { onePayment, withPayers } from '../../../core/scenario/one-payment.ts';

export const payment = onePayment({
  id: 'streamlet-payment',
  title: 'Streamlet: one payment, step by step',
  story: [
    'In every epoch, the next replica may propose a block. Votes from three of the four notarise it.',
    'The block with the payment is final once the chain has notarised blocks from three epochs in a row.',
    'Each replica passes on every message that it sees for the first time, in an ECHO.',
  ],
  protocol: { id: 'streamlet', replicas: 4, options: { own: { epochMs: 40 } } },
});

export const opening = withPayers(payment);
