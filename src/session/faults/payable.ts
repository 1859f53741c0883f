/**
 * Finds payments that the ledger will accept in whatever order the open requests reach it. Only the requests
 * of one client keep their order, and a payment that overtakes another of its account is refused.
 */
import type { ClientId, Hex } from '../../core/kernel/ids.ts';
import { getOrInsert } from '../../core/kernel/maps/remembered.ts';
import type { OperationRow } from '../../core/kernel/operation.ts';
import type { RequestResult } from '../../core/sim/world/results.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';
import { createTrial, findFurthestLedger, listCandidates, planBefore, type Trial } from './payments.ts';

/**
 * One more payment, for the end of its payer's queue: the preset of the form, and what a button sends. It is
 * the first candidate if none can be paid, and null if the run has no accounts.
 */
export function nextPayment(run: PageRun, cursor: number): OperationRow | null {
  const waiting = listWaitingPayers(run, cursor);
  const candidates = listCandidates(run);
  const trials = new Map<number, Trial>();
  const isSafe = (row: OperationRow): boolean => {
    const client = waiting.findIndex((payers) => payers.includes(Number(row.account)));
    return getOrInsert(trials, client, () => createSafeTrial(run, cursor, [client]))(row) !== null;
  };
  // The money may still have to come, as with the deposits at the start of a workload.
  const safe = candidates.find(isSafe) ?? candidates.find(createSafeTrial(run, cursor, [...waiting.keys()]));
  return safe ?? candidates[0] ?? null;
}

/** Tries a row after the answered requests, and after the open requests of these clients alone. */
export function createSafeTrial(run: PageRun, cursor: number, waitsFor: readonly number[]): Trial {
  const { replicas, clients } = run.frame(cursor);
  const sound = replicas.filter(({ behaviour, corrupted }) => behaviour === 'honest' && !corrupted);
  const ledger = findFurthestLedger(run, cursor, sound);
  // The replicas that have answered may be down by now.
  const missed = listAnswered(run, cursor)
    .filter((result) => result.slot > ledger.slot && !isRefusal(run, result))
    .sort((a, b) => a.slot - b.slot)
    .map(({ request }) => request.operation);
  const queues = listOpenRequests(run, cursor);
  const open = clients.flatMap(({ id, accepted }, client) => {
    if (!waitsFor.includes(client)) return [];
    // A refusal may be on its way. Executing that request again could succeed, which would mislead the trial.
    const first = findResult(run, id, accepted + 1);
    return queues[client]?.slice(first && isRefusal(run, first) ? 1 : 0) ?? [];
  });
  return createTrial(run, cursor, ledger, [...missed, ...open]);
}

/** The account's recent nonces that the ledger has refused. It may still be waiting for one of them. */
export function listRefusedNonces(run: PageRun, cursor: number, account: number): readonly number[] {
  const refused = listAnswered(run, cursor)
    .filter((result) => isRefusal(run, result))
    .map(({ request }) => run.assembly.application.readOperation(request.operation));
  return [...new Set(refused.flatMap((read) => (read?.account === account ? Number(read.nonce) : [])))];
}

/** For each client, the accounts of its open requests. Other requests than operations count as account 0. */
export function listWaitingPayers(run: PageRun, cursor: number): readonly (readonly number[])[] {
  const { application } = run.assembly;
  return listOpenRequests(run, cursor).map((queue) =>
    queue.map((operation) => application.readOperation(operation)?.account ?? 0),
  );
}

/** For each client, its unanswered and planned requests. */
function listOpenRequests(run: PageRun, cursor: number): readonly (readonly Hex[])[] {
  const plan = planBefore(run, cursor);
  const submits = plan.commands.filter((command) => command.do === 'submit');
  return run.frame(cursor).clients.map(({ id, accepted }, client) => {
    const submitted = submits.filter((command) => command.client === id).map(({ operation }) => operation);
    const all = [...(plan.clients[client]?.operations ?? []), ...submitted];
    return all.slice(accepted, accepted + limits.requestsAhead);
  });
}

/** The true results of each client's last answered requests. */
function listAnswered(run: PageRun, cursor: number): readonly RequestResult[] {
  return run.frame(cursor).clients.flatMap(({ id, accepted }) => {
    const length = Math.min(accepted, limits.requestsAhead);
    const timestamps = Array.from({ length }, (_, index) => accepted - length + index + 1);
    return timestamps.flatMap((timestamp) => findResult(run, id, timestamp) ?? []);
  });
}

function findResult({ assembly }: PageRun, client: ClientId, timestamp: number): RequestResult | undefined {
  const results = assembly.engine.state.monitor.world.resultsOf(client, timestamp);
  return results.find(({ sound }) => sound) ?? results[0];
}

function isRefusal({ assembly }: PageRun, { receipt }: RequestResult): boolean {
  return (assembly.application.readReceipt(receipt)?.code ?? 0) !== 0;
}
