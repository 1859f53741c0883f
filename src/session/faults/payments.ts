/** Finds payments that the ledger will accept, by trying candidates on a copy of it. */

import { loaded } from '../../assembly/loaded.ts';
import type { OperationReading, Snapshot } from '../../core/kernel/application.ts';
import type { Hex, Slot, TimeUs } from '../../core/kernel/ids.ts';
import type { OperationRow } from '../../core/kernel/operation.ts';
import { type ScenarioCommand, toMicroseconds } from '../../core/scenario/types.ts';
import type { RunPlan } from '../../core/sim/plan.ts';
import { type Intervention, isBefore, placeCommand } from '../branches/intervention.ts';
import type { Frame, ReplicaFrame } from '../frames/frame.ts';
import { limits } from '../limits.ts';
import { listAccounts } from '../open/run-info-of.ts';
import type { PageRun } from '../run/page-run.ts';

export const USUAL_AMOUNT = '10.00';
/** So small that the first payers last for thousands of payments. */
export const SMALL_AMOUNT = '0.10';
export const AMOUNTS = [USUAL_AMOUNT, SMALL_AMOUNT];

/** A payment that can be sent at once, ahead of the rest of the workload. `payer` is tried first. */
export function immediatePayment(run: PageRun, cursor: number, payer?: number): OperationReading | null {
  const { application, plan } = run.assembly;
  const { clients } = run.frame(cursor);
  const sent = plan.clients.flatMap(({ operations }, client) =>
    operations.slice(clients[client]?.accepted, clients[client]?.submitted),
  );
  const tryPayment = createTrialAfterAll(run, cursor, sent);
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

/** The accounts for which no client is waiting. Their new payments overtake no others. */
export function listFreePayers(run: PageRun, { clients }: Frame): readonly number[] {
  const busy = clients.flatMap(({ request }) => (request?.state === 'waiting' ? request.account : []));
  return listAccounts(run).filter((account) => !busy.includes(account));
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

/** The command adds the client to the run if the workload has fewer. */
export function submitBy(run: PageRun, client: number, row: OperationRow | null): Intervention {
  const isNew = client >= run.session.scenario.workload.clients;
  return { do: 'submit', row, client, ...(isNew && { newClient: true }) };
}

export function withNonce({ row, nonce }: OperationReading): OperationRow {
  return { ...row, nonce: Number(nonce) };
}

/** Tries a row as the next command of the session. Null if the ledger refuses it. */
export type Trial = (row: OperationRow) => OperationReading | null;

/** It assumes that `pending` and all submitted requests are executed in their order. */
function createTrialAfterAll(run: PageRun, cursor: number, pending: readonly Hex[]): Trial {
  const { replicas, at } = run.frame(cursor);
  const recent = listSubmitted(planBefore(run, cursor), at).slice(-limits.requestsAhead);
  return createTrial(run, cursor, findFurthestLedger(run, cursor, replicas), [...pending, ...recent]);
}

interface Ledger {
  readonly state: Snapshot;
  /** The last slot that it has executed. */
  readonly slot: Slot;
}

export function findFurthestLedger(run: PageRun, cursor: number, replicas: readonly ReplicaFrame[]): Ledger {
  const slotOf = ({ glyph }: ReplicaFrame): Slot => glyph?.executedSlot ?? -1;
  const [furthest] = replicas.toSorted((a, b) => slotOf(b) - slotOf(a));
  const state = furthest && run.recording.stateAt(furthest.id, cursor)?.application;
  const slot = furthest ? Math.max(0, slotOf(furthest)) : 0;
  return { state: state ?? run.assembly.application.genesis, slot };
}

/** @param pending what the ledger executes before the row */
export function createTrial(run: PageRun, cursor: number, ledger: Ledger, pending: readonly Hex[]): Trial {
  const { application, planner } = run.assembly;
  const { atMs } = placeCommand(run.recording, cursor, { do: 'heal' });
  const commands = commandsBefore(run, cursor);
  const { state } = application.execute(ledger.state, ledger.slot + 1, pending);
  return (row) => {
    const plan = planner([...commands, { atMs, do: 'submit', row }]);
    const signed = listSubmitted(plan, toMicroseconds(atMs)).at(-1) ?? '';
    const [receipt = ''] = application.execute(state, ledger.slot + 2, [signed]).receipts;
    return application.readReceipt(receipt)?.code === 0 ? application.readOperation(signed) : null;
  };
}

function listSubmitted({ commands }: RunPlan, until: TimeUs): readonly Hex[] {
  const submits = commands.filter((command) => command.do === 'submit');
  return submits.filter(({ at }) => at <= until).map(({ operation }) => operation);
}

/** The commands that stay if the user acts at this cursor. */
function commandsBefore({ session, recording }: PageRun, cursor: number): readonly ScenarioCommand[] {
  const now = placeCommand(recording, cursor, { do: 'heal' });
  return [...session.scenario.commands, ...session.interventions.filter((act) => isBefore(act, now))];
}

/**
 * The plan of those commands. Planning may sign every payment again, so the run's own plan serves if it can.
 */
export function planBefore(run: PageRun, cursor: number): RunPlan {
  const { scenario, interventions } = run.session;
  const commands = commandsBefore(run, cursor);
  const isWhole = commands.length === scenario.commands.length + interventions.length;
  return isWhole ? run.assembly.plan : run.assembly.planner(commands);
}

export function listCandidates(run: PageRun): readonly OperationRow[] {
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
