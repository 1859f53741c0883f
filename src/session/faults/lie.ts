/**
 * The commands of the Lie tool. A liar cannot forge a request, so two clients send payments that spend the
 * same money. The liar runs two copies (Twins, Bano et al. 2020), and each offers one payment to one side.
 * Replicas that lie already join in.
 */
import type { OperationReading } from '../../core/kernel/application.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { OperationRow } from '../../core/kernel/operation.ts';
import type { Intervention } from '../branches/intervention.ts';
import { listLiars, sidesAgainst } from '../frames/fault-tools.ts';
import type { Frame } from '../frames/frame.ts';
import type { PageRun } from '../run/page-run.ts';
import { conflictingPayment, freeClients, immediatePayment, withNonce } from './payments.ts';

interface DoubleSpend {
  /** The client that sends the second payment. */
  readonly client: number;
  readonly commands: readonly Intervention[];
}

/** The two copies come first. The protocol's own equivocation follows, if it has one. */
export function planLies(
  run: PageRun,
  frame: Frame,
  added: readonly ReplicaId[],
): readonly (readonly Intervention[])[] {
  const { collude, equivocate } = run.assembly.manifest.behaviours;
  const liars = [...new Set([...added, ...listLiars(frame)])];
  const spend = frame.task ? null : planDoubleSpend(run, frame);
  const own = liars.map((replica) => ({
    do: 'behave',
    replica,
    as: 'equivocate',
    ...sidesAgainst(liars, frame),
  }));
  const copies = own.map((lie) => ({
    ...lie,
    // A protocol's own `collude` may follow another plan, which shares out no clients.
    as: liars.length > 1 && collude?.parameters?.client ? 'collude' : 'twin',
    ...(liars.length > 1 && { with: liars.filter((other) => other !== lie.replica) }),
    ...(spend && { client: `c${spend.client}` }),
  }));
  const plans = equivocate?.parameters?.b === undefined ? [copies] : spend ? [copies, own] : [own];
  return plans.map((lies) => [...lies, ...(spend?.commands ?? [])]);
}

/** It uses the transfers that are on their way, and adds what is missing. Null if no account can pay. */
function planDoubleSpend(run: PageRun, frame: Frame): DoubleSpend | null {
  const transfers = frame.clients.map(({ id, request }): OperationReading | null => {
    const isNew = frame.inFlight.some(({ from, resend }) => from === id && !resend);
    return isNew && request?.operation?.row.kind === 'transfer' ? request.operation : null;
  });
  const sent = transfers.find((transfer) => transfer !== null);
  const first = sent ?? immediatePayment(run, frame.cursor);
  if (first === null) return null;
  const rival = transfers.findIndex(
    (other) => other !== first && other?.account === first.account && other.nonce === first.nonce,
  );
  if (rival >= 0) return { client: rival, commands: [] };
  const [one, other] = freeClients(run, frame);
  const submit = (row: OperationRow, client: number): Intervention => ({
    do: 'submit',
    row,
    client,
    ...(client >= run.session.scenario.workload.clients && { newClient: true }),
  });
  const second = conflictingPayment(run, first);
  if (sent) return { client: one, commands: [submit(second, one)] };
  return { client: other, commands: [submit(withNonce(first), one), submit(second, other)] };
}
