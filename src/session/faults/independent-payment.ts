/** What Pay sends: a payment with a payer and a client of its own, which succeeds in any order. */

import { isRecord } from '../../core/kernel/form.ts';
import type { Hex, ReplicaId } from '../../core/kernel/ids.ts';
import { transfer } from '../../core/scenario/builders.ts';
import { limits as fileLimits } from '../../core/scenario/limits.ts';
import { PAYERS } from '../../core/scenario/one-payment.ts';
import type { Intervention } from '../branches/intervention.ts';
import { limits } from '../limits.ts';
import { listAccounts } from '../open/run-info-of.ts';
import type { PageRun } from '../run/page-run.ts';
import { AMOUNTS, createTrial, nextPayment, planBefore, requestTo, submitBy } from './payments.ts';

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
  const row = amounts
    .flatMap((amount) => pairs.map(({ account, to }) => transfer(account, to, amount)))
    .find(createTrial(run, cursor, []));
  if (row === undefined) return null;
  const own = clients.findIndex(
    ({ onlyAccount, submitted }, client) =>
      waiting[client]?.length === 0 && (submitted === 0 || onlyAccount === row.account),
  );
  const client = own < 0 ? clients.length : own;
  if (client >= fileLimits.clients) return null;
  return submitBy(run, client, row);
}

/**
 * For each client, the accounts of its unanswered and planned requests. Other requests count as account 0.
 */
export function listWaitingPayers(run: PageRun, cursor: number): readonly (readonly number[])[] {
  const { application } = run.assembly;
  const plan = planBefore(run, cursor);
  return run.frame(cursor).clients.map(({ id, accepted }, client) => {
    const submitted = plan.commands.flatMap((command): Hex | [] =>
      command.do === 'submit' && command.client === id ? command.operation : [],
    );
    return [...(plan.clients[client]?.operations ?? []), ...submitted]
      .slice(accepted, accepted + limits.requestsAhead)
      .map((operation) => application.readOperation(operation)?.account ?? 0);
  });
}
