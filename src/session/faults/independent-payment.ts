/** What Pay sends: a payment with a payer and a client of its own, which succeeds in any order. */

import { isRecord } from '../../core/kernel/form.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { OperationRow } from '../../core/kernel/operation.ts';
import { transfer } from '../../core/scenario/builders.ts';
import { limits as fileLimits } from '../../core/scenario/limits.ts';
import { PAYERS } from '../../core/scenario/one-payment.ts';
import type { Intervention } from '../branches/intervention.ts';
import { limits } from '../limits.ts';
import { listAccounts } from '../open/run-info-of.ts';
import type { PageRun } from '../run/page-run.ts';
import { createSafeTrial, listRefusedNonces, listWaitingPayers, nextPayment } from './payable.ts';
import { AMOUNTS, freeClients, immediatePayment, submitBy, withNonce } from './payments.ts';

export interface PlannedPayment {
  readonly command: Intervention;
  /** Says why the payment is not independent. */
  readonly remark?: string;
}

const NO_PAYER = 'No payer is free, because each has a payment outstanding or too little money.';

/**
 * If nobody is free to pay, the payment joins a queue.
 * @param to the only replica that the client asks
 */
export function planPayment(run: PageRun, cursor: number, to?: ReplicaId): PlannedPayment {
  const only = to !== undefined && { to };
  const independent = independentPayment(run, cursor, AMOUNTS);
  if (independent !== null) return { command: { ...independent, ...only } };
  // With a longer workload or few payers, a payment for one replica could hardly ever leave at once.
  const { rows, scenario } = run.session;
  const mayOvertake = rows.length > 1 || scenario.workload.opening.length < PAYERS.length;
  if (to !== undefined && mayOvertake) return { command: requestTo(run, cursor, to) };
  return { command: { ...queuePayment(run, cursor, nextPayment(run, cursor)), ...only }, remark: NO_PAYER };
}

/**
 * The command by which a free client sends a payment to this replica alone. It may never be answered, so it
 * avoids the first client and the first account, which later payments use.
 */
export function requestTo(run: PageRun, cursor: number, to: ReplicaId): Intervention {
  const client = findSpareClient(run, cursor);
  const payment = immediatePayment(run, cursor, listAccounts(run)[client]);
  const row = payment === null ? nextPayment(run, cursor) : withNonce(payment);
  return { ...submitBy(run, client, row), to };
}

/** The client for a read that goes to one replica alone. It may never be answered either. */
export function chooseReader(run: PageRun, cursor: number): { client: number; newClient?: boolean } {
  const client = findSpareClient(run, cursor);
  return { client, ...(client >= run.session.scenario.workload.clients && { newClient: true }) };
}

function findSpareClient(run: PageRun, cursor: number): number {
  const [first, second] = freeClients(run, run.frame(cursor));
  return first > 0 ? first : second;
}

/** It waits behind the payer's open payment, because it would be refused for its nonce if it overtook it. */
export function queuePayment(run: PageRun, cursor: number, row: unknown): Intervention {
  const payer = isRecord(row) ? Number(row.account) : Number.NaN;
  const client = listWaitingPayers(run, cursor).findIndex((payers) => payers.includes(payer));
  return { do: 'submit', row, ...(client >= 0 && { client }) };
}

/**
 * The first account that waits for nothing pays the next one, so the money goes round. Null if there is no
 * such account with enough money.
 */
export function independentPayment(
  run: PageRun,
  cursor: number,
  amounts: readonly string[],
): Intervention | null {
  const { clients } = run.frame(cursor);
  const waiting = listWaitingPayers(run, cursor);
  const busy = new Set(waiting.flat());
  const accounts = listAccounts(run);
  const pairs = accounts
    .map((account, index) => ({ account, to: accounts[index + 1] ?? accounts[0] ?? account }))
    .filter(({ account }) => !busy.has(account))
    .slice(0, limits.payersTried);
  if (pairs.length === 0) return null;
  const rows = amounts.flatMap((amount) => pairs.map(({ account, to }) => transfer(account, to, amount)));
  const tryPayment = createSafeTrial(run, cursor, []);
  // A row that names its nonce fits only this course of the run, so it is the last resort.
  const withRefusedNonces = (row: OperationRow): readonly OperationRow[] =>
    listRefusedNonces(run, cursor, Number(row.account)).map((nonce) => ({ ...row, nonce }));
  const row =
    rows.find(tryPayment) ?? rows.flatMap(withRefusedNonces).slice(0, limits.paymentsTried).find(tryPayment);
  if (row === undefined) return null;
  const own = clients.findIndex(
    ({ onlyAccount, submitted }, client) =>
      waiting[client]?.length === 0 && (submitted === 0 || onlyAccount === row.account),
  );
  const client = own < 0 ? clients.length : own;
  if (client >= fileLimits.clients) return null;
  return submitBy(run, client, row);
}
