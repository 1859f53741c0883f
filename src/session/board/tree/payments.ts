/** What the blocks of a tree pay, and which of their payments compete for the same money. */
import type { Application, Holding, OperationReading } from '../../../core/kernel/application.ts';
import type { Digest } from '../../../core/kernel/ids.ts';
import type { Request } from '../../../core/kernel/message.ts';
import { valuesInWords } from '../../history/text/values.ts';
import type { BoardSource } from '../source.ts';
import type { Fate } from './fates.ts';
import type { Merged } from './merged.ts';

/** The most accounts whose balances end a row. */
const PAYEES = 2;

export interface Payments {
  /** By block: "1 BTC to account 2". Blocks without a request have none. */
  readonly words: ReadonlyMap<Digest, string>;
  /** The blocks with an operation whose sender has signed another one with the same number. */
  readonly contested: ReadonlySet<Digest>;
  /** Who is paid by the latest operations that are contested or undone, in the order of their accounts. */
  readonly payees: readonly Holding[];
}

export function paymentsOf(
  merged: readonly Merged[],
  fates: ReadonlyMap<Digest, Fate>,
  { run }: BoardSource,
): Payments {
  const blocks = merged.flatMap(({ node: { id, requests = [] } }) =>
    requests.length === 0
      ? []
      : [{ id, requests, reads: requests.map((one) => readingOf(one, run.assembly.application)) }],
  );
  const all = blocks.flatMap(({ id, reads }) =>
    reads.flatMap((read) => (read === null ? [] : [{ id, read }])),
  );
  const signed = new Map<string, Set<string>>();
  for (const { read } of all)
    signed.set(turnOf(read), (signed.get(turnOf(read)) ?? new Set<string>()).add(read.text));
  const contested = all.filter(({ read }) => (signed.get(turnOf(read))?.size ?? 0) > 1);
  const told = [...all.filter(({ id }) => fates.get(id)?.undoneBy), ...contested];
  const payees = new Map(told.flatMap(({ read }) => payeeOf(read) ?? []).map((one) => [one.account, one]));
  return {
    words: new Map(
      blocks.map(({ id, requests }) => [
        id,
        valuesInWords([{ digest: id, requests }], run.assembly.application.readOperation)[0] ?? '',
      ]),
    ),
    contested: new Set(contested.map(({ id }) => id)),
    payees: [...payees.values()].slice(-PAYEES).sort((a, b) => a.account - b.account),
  };
}

const readings = new WeakMap<Request, OperationReading | null>();

function readingOf(request: Request, { readOperation }: Application): OperationReading | null {
  const read = readings.get(request) ?? readOperation(request.operation);
  readings.set(request, read);
  return read;
}

function turnOf({ account, nonce }: OperationReading): string {
  return `${account} ${nonce}`;
}

function payeeOf({ row }: OperationReading): Holding | null {
  return 'to' in row && 'asset' in row ? { account: Number(row.to), asset: String(row.asset) } : null;
}
