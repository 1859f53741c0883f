/** Words for verdicts: short digests, names of replicas and requests, and results. */
import type { Application } from '../../kernel/application.ts';
import type { Digest, Hex, ReplicaId } from '../../kernel/ids.ts';
import type { Request } from '../../kernel/message.ts';
import { balanceIn, isRead, readAccount } from '../../kernel/reads.ts';
import type { Accepted } from '../../kernel/trace.ts';

/** The null request has no digest. */
export const nullRequest = 'a no-op';

/** `a3f1…`, or `a no-op`. */
export function shortDigest(digest: Digest | null): string {
  return digest === null ? nullRequest : `${digest.slice(0, 4)}…`;
}

/** `R0, R2 and R3`, or `nobody`. Of more than eight replicas, only the first seven are named. */
export function replicaNames(replicas: readonly ReplicaId[]): string {
  const named = replicas.length > 8 ? replicas.slice(0, 7) : replicas;
  const names = named.map((replica) => `R${replica}`);
  if (named.length < replicas.length) names.push(`${replicas.length - named.length} more`);
  const last = names.pop();
  if (last === undefined) return 'nobody';
  return names.length === 0 ? last : `${names.join(', ')} and ${last}`;
}

/** `c0's request 3`. */
export function requestName({ client, timestamp }: Pick<Request, 'client' | 'timestamp'>): string {
  return `${client}'s request ${timestamp}`;
}

/** `c0's request 3, c1's request 1`. At most four requests are named. */
export function requestNames(requests: readonly Request[]): string {
  if (requests.length === 0) return 'nothing';
  const named = requests.slice(0, 4).map(requestName).join(', ');
  return requests.length > 4 ? `${named} and ${requests.length - 4} more` : named;
}

export type SentRequest = Pick<Request, 'client' | 'timestamp' | 'operation'>;

/** `25 USD to account 2`. */
function operationWords(application: Application, operation: Hex): string {
  return application.readOperation(operation)?.short ?? application.describeOperation(operation);
}

/** `c0's request 3 (25 USD to account 2)`. */
export function requestWords(application: Application, request: SentRequest): string {
  return `${requestName(request)} (${operationWords(application, request.operation)})`;
}

/**
 * `holds 75 USD`, `was carried out` or `was refused (too late)`. Null if it is no result of such a request.
 */
export function outcomeWords(
  application: Application,
  { operation }: SentRequest,
  result: Hex,
): string | null {
  const balance = balanceIn(result);
  if (isRead(operation)) return balance && `holds ${balance}`;
  const receipt = balance === null ? application.readReceipt(result) : null;
  if (receipt === null) return null;
  const { code, reason, missing } = receipt;
  return code === 0 ? 'was carried out' : `was refused (${reason}${missing ? `, ${missing} missing` : ''})`;
}

/** `R2 told c0 that account 1 holds 75 USD`. */
export function toldWords(
  application: Application,
  request: SentRequest,
  { result, voters }: Accepted,
): string {
  const { client, timestamp, operation } = request;
  const subject = isRead(operation)
    ? `account ${readAccount(operation)}`
    : `its request ${timestamp} (${operationWords(application, operation)})`;
  const outcome = outcomeWords(application, request, result);
  const senders = replicaNames(voters.toSorted((a, b) => a - b));
  return outcome === null
    ? `${senders} gave ${client} an unreadable result for ${subject}`
    : `${senders} told ${client} that ${subject} ${outcome}`;
}
