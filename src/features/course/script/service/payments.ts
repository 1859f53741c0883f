/** The payments of a run: what its clients have asked for, and what each replica's ledger has made of it. */
import type { ClientId, Digest, ReplicaId, Slot } from '../../../../core/kernel/ids.ts';
import type { Request } from '../../../../core/kernel/message.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import type { Flight } from '../../../../session/frames/frame.ts';
import { NotNow } from '../model/mistake.ts';
import { type ActPhrase, type EventRange, frameAt, type StatePhrase } from './reading.ts';

export interface Payment {
  readonly client: ClientId;
  readonly timestamp: number;
  /** Every message that asks for it or proposes it has this digest. */
  readonly digest: Digest;
  readonly row: OperationRow;
}

interface Execution {
  readonly request: Request;
  readonly isPaid: boolean;
}

export const deliverPayment: ActPhrase = {
  form: 'deliver the payment of <client> to <replicas>',
  example: 'deliver the payment of c0 to R1, R2',
  means: 'the oldest message on its way to each of them that carries the first payment of this client',
  commands({ client, replicas }, at) {
    const payment = listPayments(at).find((candidate) => candidate.client === client);
    return replicas.map((replica) => {
      const flight = payment && findFlight(payment, replica, at);
      if (flight) return { do: 'deliver', message: flight.id };
      throw new NotNow(`expected a payment of ${client} on its way to R${replica}, found none`);
    });
  },
};

export const hasPaid: StatePhrase = {
  form: '<replica> has paid account <account>',
  example: 'R1 has paid account 2',
  means: 'it is honest, and its ledger has executed a payment to this account without refusing it',
  // The frame is costly, so it is read last.
  holds: ({ replica, account }, at) =>
    listExecutions(replica, at).some(
      ({ request, isPaid }) =>
        isPaid && at.run.assembly.application.readOperation(request.operation)?.row.to === account,
    ) && frameAt(at).replicas[replica]?.behaviour === 'honest',
};

/** The first payment of each client, in the order in which they were sent. */
export function listPayments(at: EventRange): readonly Payment[] {
  const all = listAllPayments(at);
  return all.filter((payment) => payment === all.find(({ client }) => client === payment.client));
}

export function listAllPayments({ run, to }: EventRange): readonly Payment[] {
  const { application, manifest } = run.assembly;
  const payments: Payment[] = [];
  for (const event of run.recording.slice(0, to)) {
    if (event.kind !== 'client' || event.action.kind !== 'submitted') continue;
    const { client, action, sent } = event;
    const row = application.readOperation(action.operation)?.row;
    const digest = sent[0] && manifest.summary(sent[0].message).digest;
    if (digest && row?.kind === 'transfer')
      payments.push({ client, timestamp: action.timestamp, digest, row });
  }
  return payments;
}

/** The oldest message that is taking the payment to the replica. */
export function findFlight({ digest }: Payment, replica: ReplicaId, at: EventRange): Flight | undefined {
  return frameAt(at)
    .inFlight.filter(({ to, summary }) => to === replica && summary.digest === digest)
    .sort((a, b) => a.sentStep - b.sentStep)[0];
}

/** The requests that the replica's ledger has executed, in their order. */
export function listExecutions(replica: ReplicaId, { run, to }: EventRange): readonly Execution[] {
  const decided = new Map<Slot, readonly Request[]>();
  const executions: Execution[] = [];
  for (const event of run.recording.slice(0, to)) {
    if (event.kind !== 'replica' || event.replica !== replica) continue;
    for (const effect of event.effects)
      if (effect.kind === 'commit') decided.set(effect.slot, effect.execute);
    for (const { slot, receipts } of event.applied)
      for (const [index, receipt] of receipts.entries()) {
        const request = decided.get(slot)?.[index];
        const isPaid = run.assembly.application.readReceipt(receipt)?.code === 0;
        if (request) executions.push({ request, isPaid });
      }
  }
  return executions;
}
