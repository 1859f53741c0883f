/** Finds payments that the ledger will accept, by trying candidates on a copy of it. */

import { loaded } from '../../assembly/loaded.ts';
import type { OperationReading, Snapshot } from '../../core/kernel/application.ts';
import type { Hex, ReplicaId } from '../../core/kernel/ids.ts';
import type { OperationRow } from '../../core/kernel/operation.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import type { RunPlan } from '../../core/sim/plan.ts';
import { type Intervention, isBefore, placeCommand } from '../branches/intervention.ts';
import type { Frame } from '../frames/frame.ts';
import { limits } from '../limits.ts';
import { listAccounts } from '../open/run-info-of.ts';
import type { PageRun } from '../run/page-run.ts';

export const AMOUNTS = ['10.00', '0.10'];

/**
 * One more payment, for the end of a client's queue: the preset of the form, and what a button sends. It is
 * the first candidate if none can be paid, and null if the run has no accounts.
 */
export function nextPayment(run: PageRun, cursor: number): OperationRow | null {
  const { clients } = run.frame(cursor);
  const planned = run.assembly.plan.clients.flatMap(({ operations }, client) =>
    operations.slice(clients[client]?.accepted).slice(0, limits.requestsAhead),
  );
  const candidates = listCandidates(run);
  return candidates.find(createTrial(run, cursor, planned)) ?? candidates[0] ?? null;
}

/** A payment that can be sent at once, ahead of the rest of the workload. `payer` is tried first. */
export function immediatePayment(run: PageRun, cursor: number, payer?: number): OperationReading | null {
  const { application, plan } = run.assembly;
  const { clients } = run.frame(cursor);
  const sent = plan.clients.flatMap(({ operations }, client) =>
    operations.slice(clients[client]?.accepted, clients[client]?.submitted),
  );
  const tryPayment = createTrial(run, cursor, sent);
  // The workload may have signed ahead for every account. Then its own next payments tell the valid nonces.
  const upcoming = plan.clients
    .flatMap(({ operations }, client) => operations.slice(clients[client]?.submitted))
    .slice(0, limits.paymentsTried)
    .map((operation) => application.readOperation(operation))
    .flatMap((next) => (next?.row.kind === 'transfer' ? { ...withNonce(next), amount: '0.10' } : []));
  const candidates = listCandidates(run);
  const row = [...candidates.filter(({ account }) => account === payer), ...candidates, ...upcoming].find(
    tryPayment,
  );
  return row === undefined ? null : tryPayment(row);
}

/** An account for which no client is waiting, so that its new clients have names of their own. */
export function findFreePayer(run: PageRun, { clients }: Frame): number | undefined {
  const busy = clients.flatMap(({ request }) => (request?.state === 'waiting' ? request.account : []));
  return busy.length === 0 ? undefined : listAccounts(run).find((account) => !busy.includes(account));
}

/**
 * A double spend: the same money goes to somebody else. It has the account and the nonce of this transfer,
 * so a ledger executes only one of them.
 */
export function conflictingPayment(run: PageRun, first: OperationReading): OperationRow {
  const row = withNonce(first);
  const to = listAccounts(run).find((account) => account !== first.account && account !== row.to);
  // A new account would change the run's past. But account 0 exists in every ledger, and can be paid too.
  return { ...row, to: to ?? 0 };
}

/** A payment, and a rival that spends the same money. Each has a client of its own. */
export interface PaymentPair {
  readonly client: number;
  /** Null if the client has sent the payment already. */
  readonly submit: Intervention | null;
  readonly rival: number;
  readonly submitRival: Intervention;
}

/** It uses a transfer that nobody has proposed yet, if there is one. Null if no account can pay. */
export function planPaymentPair(run: PageRun, frame: Frame): PaymentPair | null {
  const waiting = findUnproposedTransfer(run, frame);
  const payment = waiting?.transfer ?? immediatePayment(run, frame.cursor);
  if (payment === null) return null;
  const [one, other] = freeClients(run, frame);
  const client = waiting?.client ?? one;
  const rival = waiting ? one : other;
  return {
    client,
    submit: waiting ? null : submitBy(run, client, withNonce(payment)),
    rival,
    submitRival: submitBy(run, rival, conflictingPayment(run, payment)),
  };
}

/** A transfer whose client waits for an answer, and that no replica has proposed yet. */
function findUnproposedTransfer(
  run: PageRun,
  { clients, cursor }: Frame,
): { readonly client: number; readonly transfer: OperationReading } | undefined {
  const proposed = run.recording.log.values.names.recentAt(cursor).flatMap(({ requests }) => requests ?? []);
  for (const [client, { id, request }] of clients.entries()) {
    if (request?.state !== 'waiting' || request.operation?.row.kind !== 'transfer') continue;
    const isProposed = proposed.some((other) => other.client === id && other.timestamp === request.timestamp);
    if (!isProposed) return { client, transfer: request.operation };
  }
  return undefined;
}

/** Three clients that would send a request at once. A client sends one at a time, so they may be new ones. */
export function freeClients(
  { assembly: { plan } }: PageRun,
  { clients }: Frame,
): readonly [number, number, number] {
  const idle = clients.flatMap(({ request, submitted }, number) =>
    request?.state !== 'waiting' && submitted >= (plan.clients[number]?.operations.length ?? 0) ? number : [],
  );
  const after = (client: number): number => Math.max(client + 1, clients.length);
  const [first = clients.length, second = after(first), third = after(second)] = idle;
  return [first, second, third];
}

/**
 * The command by which a free client sends a payment to this replica alone. It may never be answered, so it
 * avoids the first client and the first account, which later payments use.
 */
export function requestTo(run: PageRun, cursor: number, to: ReplicaId): Intervention {
  const [first, second] = freeClients(run, run.frame(cursor));
  const client = first > 0 ? first : second;
  const payment = immediatePayment(run, cursor, listAccounts(run)[client]);
  const row = payment === null ? nextPayment(run, cursor) : withNonce(payment);
  return { ...submitBy(run, client, row), to };
}

/** The command adds the client to the run if the workload has fewer. */
export function submitBy(run: PageRun, client: number, row: OperationRow | null): Intervention {
  const isNew = client >= run.session.scenario.workload.clients;
  return { do: 'submit', row, client, ...(isNew && { newClient: true }) };
}

export function withNonce({ row, nonce }: OperationReading): OperationRow {
  return { ...row, nonce: Number(nonce) };
}

/**
 * Returns a function that tries a row after `pending` and the submitted requests. It gives null if refused.
 */
export function createTrial(
  run: PageRun,
  cursor: number,
  pending: readonly Hex[],
): (row: OperationRow) => OperationReading | null {
  const { application, planner } = run.assembly;
  const now = placeCommand(run.recording, cursor, { do: 'heal' });
  const commands = commandsBefore(run, cursor);
  const { replicas, at } = run.frame(cursor);
  // The ledger refuses a request that it has executed already, so it does no harm to repeat one.
  const submitted = (plan: RunPlan): readonly Hex[] =>
    plan.commands.flatMap((command) =>
      command.do === 'submit' && command.at <= at ? command.operation : [],
    );
  const executedSlotAt = (id: number): number => replicas[id]?.glyph?.executedSlot ?? -1;
  const [furthest = 0] = [...replicas.keys()].sort((a, b) => executedSlotAt(b) - executedSlotAt(a));
  const slot = Math.max(0, executedSlotAt(furthest)) + 1;
  const before: Snapshot = run.recording.stateAt(furthest, cursor)?.application ?? application.genesis;
  const recent = submitted(planBefore(run, cursor)).slice(-limits.requestsAhead);
  const { state } = application.execute(before, slot, [...pending, ...recent]);
  return (row) => {
    const signed = submitted(planner([...commands, { atMs: now.atMs, do: 'submit', row }])).at(-1) ?? '';
    const [receipt = ''] = application.execute(state, slot + 1, [signed]).receipts;
    return application.readReceipt(receipt)?.code === 0 ? application.readOperation(signed) : null;
  };
}

/** The commands that stay if the user acts at this cursor. */
function commandsBefore({ session, recording }: PageRun, cursor: number): readonly ScenarioCommand[] {
  const now = placeCommand(recording, cursor, { do: 'heal' });
  return [...session.scenario.commands, ...session.interventions.filter((act) => isBefore(act, now))];
}

/** The plan of those commands. Planning signs every payment again, so the run's own plan serves if it can. */
export function planBefore(run: PageRun, cursor: number): RunPlan {
  const { scenario, interventions } = run.session;
  const commands = commandsBefore(run, cursor);
  const isWhole = commands.length === scenario.commands.length + interventions.length;
  return isWhole ? run.assembly.plan : run.assembly.planner(commands);
}

function listCandidates(run: PageRun): readonly OperationRow[] {
  const accounts = listAccounts(run);
  return AMOUNTS.flatMap((amount) =>
    loaded.declaration.assets.flatMap(({ name: asset }) =>
      accounts.map((account) => {
        const to = accounts.find((other) => other !== account) ?? account;
        return { kind: 'transfer', account, to, asset, amount };
      }),
    ),
  ).slice(0, limits.paymentsTried);
}
