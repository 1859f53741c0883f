/** Values in words. Each gets just enough detail to differ from the others beside it. */
import type { Application, OperationReading } from '../../../core/kernel/application.ts';
import type { Digest } from '../../../core/kernel/ids.ts';
import { changeIn, isChange } from '../../../core/kernel/members.ts';
import type { Request } from '../../../core/kernel/message.ts';
import { isRead } from '../../../core/kernel/reads.ts';
import { readWords } from '../../../core/text/commands.ts';
import { memberChangeWords } from '../../../core/text/member-changes.ts';
import { shortDigest } from '../../../core/text/names.ts';
import { NO_OP } from '../../frames/letters.ts';

export type ReadOperation = Application['readOperation'];

export interface RequestBatch {
  readonly digest: Digest;
  /** Null when only the digest is known. */
  readonly requests: readonly Request[] | null;
}

interface ValueText {
  /** "25 USD to account 2" */
  readonly short: string;
  readonly digest: Digest;
  readonly request: Request | undefined;
  readonly read: OperationReading | null;
}

const payment = ({ read }: ValueText): string => `payment ${Number(read?.nonce) + 1}`;

/** From short to precise. The first that tells equal words apart is used. */
const details: readonly ((said: ValueText) => string)[] = [
  ({ short }) => short,
  (said) => (said.read ? `${payment(said)}: ${said.short}` : said.short),
  (said) => (said.read ? `${payment(said)} of account ${said.read.account}: ${said.short}` : said.short),
  ({ short, request }) => (request ? `${short}, sent by ${request.client}` : short),
  ({ short, request }) => (request ? `${short}, request ${request.timestamp} of ${request.client}` : short),
];

/** Null for a value whose requests are not known. */
export function valuesInWords(
  values: readonly RequestBatch[],
  read: ReadOperation,
): readonly (string | null)[] {
  const all = values.map((value) => describeValue(value, read));
  return all.map((said) => said && tellApart(said, all));
}

/**
 * "account 1 pays 25 USD to account 2", for a list in which letters tell repeated payments apart. Empty if
 * the short words will do, because one account pays them all and hardly repeats itself.
 */
export function valuesWithPayers(
  values: readonly RequestBatch[],
  read: ReadOperation,
): readonly (string | null)[] {
  const readWithPayer: ReadOperation = (operation) => {
    const reading = read(operation);
    return reading && { ...reading, short: reading.text.replace(/\.00(?= )/, '') };
  };
  const all = values.map((value) => describeValue(value, readWithPayer));
  const payers = new Set(all.flatMap((said) => said?.read?.account ?? []));
  const sentences = all.flatMap((said) => (said?.read ? said.short : []));
  const repeats = sentences.length - new Set(sentences).size;
  if (payers.size < 2 && repeats < 2) return [];
  return all.map((said) => {
    const sameNonce = all.filter((other) => other?.read?.nonce === said?.read?.nonce);
    return said && tellApart(said, sameNonce);
  });
}

function tellApart(said: ValueText, all: readonly (ValueText | null)[]): string {
  const alike = all.filter((other): other is ValueText => other?.short === said.short);
  const detail = details.find((words) => new Set(alike.map(words)).size === alike.length);
  return detail?.(said) ?? `${said.short}, hash ${shortDigest(said.digest)}`;
}

function emptyWords(digest: Digest): string {
  return digest === NO_OP ? 'a no-op' : 'an empty block';
}

function describeValue({ digest, requests }: RequestBatch, readOperation: ReadOperation): ValueText | null {
  if (requests === null) return null;
  const [request, ...more] = requests;
  // A change of members is no operation of the ledger.
  const change = requests.find(({ operation }) => isChange(operation));
  if (change) return { short: memberChangeWords(changeIn(change.operation)), digest, request, read: null };
  const read = request === undefined ? null : readOperation(request.operation);
  const other = request && isRead(request.operation) ? readWords(request.operation) : 'unreadable operation';
  const first = request === undefined ? emptyWords(digest) : (read?.short ?? other);
  return { short: more.length === 0 ? first : `${first}, and ${more.length} more`, digest, request, read };
}
