/**
 * The commands of the Lie tool under a protocol that has a textbook lie of its own. One payment goes to all
 * replicas, and a rival payment of the same money goes to the first liar alone.
 */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { Intervention } from '../branches/intervention.ts';
import { listLiars } from '../frames/fault-tools.ts';
import type { Frame } from '../frames/frame.ts';
import type { PageRun } from '../run/page-run.ts';
import { planPaymentPair } from './payments.ts';

interface Payments {
  readonly clients: { readonly client?: unknown; readonly rival?: unknown };
  readonly commands: readonly Intervention[];
}

/** Null if the protocol has no such lie, or if no account can pay. */
export function planTextbookLie(
  run: PageRun,
  frame: Frame,
  added: readonly ReplicaId[],
): readonly Intervention[] | null {
  const [as, behaviour] =
    Object.entries(run.assembly.manifest.behaviours).find(([, lie]) => lie.textbook) ?? [];
  if (behaviour?.textbook === undefined) return null;
  const { textbook, isUnfinished } = behaviour;
  const running = listLiars(frame).flatMap((replica) => {
    const lie = run.recording.stateAt(replica, frame.cursor)?.behaviour;
    return lie && lie.as === as && isUnfinished?.(lie.memory) ? { replica, parameters: lie.parameters } : [];
  });
  // New liars join a lie that is under way. The one that began it is the one that works for nobody else.
  const first = running.find(({ parameters }) => parameters.for === undefined);
  const liars = [...new Set([first?.replica ?? [], added, listLiars(frame)].flat())];
  const payments = first ? continuePayments(first.parameters) : planPayments(run, frame, liars[0] ?? 0);
  if (payments === null) return null;
  const lies = liars.map((replica) => {
    const parameters = { ...textbook(liars, replica, first === undefined), ...payments.clients };
    return { do: 'behave', replica, as, ...parameters };
  });
  return [...lies, ...payments.commands];
}

function continuePayments({ client, rival }: Readonly<Record<string, unknown>>): Payments {
  return {
    clients: { ...(client !== undefined && { client }), ...(rival !== undefined && { rival }) },
    commands: [],
  };
}

function planPayments(run: PageRun, frame: Frame, to: ReplicaId): Payments | null {
  const pair = planPaymentPair(run, frame);
  if (pair === null) return null;
  const secret = { ...pair.submitRival, to };
  return {
    clients: { client: `c${pair.client}`, rival: `c${pair.rival}` },
    commands: pair.submit ? [pair.submit, secret] : [secret],
  };
}
