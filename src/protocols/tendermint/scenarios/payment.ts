/** The run on which Tendermint opens. */
import { onePayment, withPayers } from '../../../core/scenario/one-payment.ts';

export const payment = onePayment({
  id: 'tendermint-payment',
  title: 'Tendermint: one payment, step by step',
  story: [
    'R0 proposes the payment, and all four replicas vote on it twice.',
    'After three PREVOTEs, a replica locks the payment. After three PRECOMMITs, it decides.',
    'The next slot would have another leader, even though nothing has gone wrong.',
  ],
  protocol: { id: 'tendermint', replicas: 4 },
});

export const opening = withPayers(payment);
