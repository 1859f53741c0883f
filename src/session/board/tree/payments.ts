/** What the blocks of a tree pay, and which of their payments compete for the same money. */

import type { Holding, OperationReading } from '../../../core/kernel/application.ts';
import type { Digest } from '../../../core/kernel/ids.ts';
import type { BoardBlock } from '../../frames/board.ts';
import { valuesInWords } from '../../history/text/values.ts';
import type { LoggedExecution } from '../../history/work-log.ts';
import { letterOf } from '../key.ts';
import { listRefused } from '../refusals.ts';
import type { BoardSource } from '../source.ts';
import type { HeldTree, Merged } from './merged.ts';

/**
 * This many executions of each replica are read. It is twice the blocks of a tree, because some are undone.
 */
const EXECUTIONS_READ = 256;

/** The most accounts whose balances end a row. */
const PAYEES = 2;

export interface TreePayments {
  /** By block. Blocks without a request have none. */
  readonly of: ReadonlyMap<Digest, Payment>;
  /** Who is paid by the latest operations that are contested or undone, in the order of their accounts. */
  readonly payees: readonly Holding[];
}

type Payment = Pick<BoardBlock, 'payment' | 'letter' | 'isContested' | 'isRefused'>;

export function analysePayments(
  merged: readonly Merged[],
  fates: ReadonlyMap<Digest, BlockFate>,
  source: BoardSource,
): TreePayments {
  const { application } = source.run.assembly;
  const blocks = merged.flatMap(({ node: { id, place, requests = [] } }) => {
    const reads = requests.flatMap(({ operation }) => application.readOperation(operation) ?? []);
    return requests.length === 0 ? [] : [{ id, place, requests, reads }];
  });
  const signed = new Map<string, Set<string>>();
  for (const read of blocks.flatMap(({ reads }) => reads))
    signed.set(nonceKey(read), (signed.get(nonceKey(read)) ?? new Set<string>()).add(read.text));
  const isContested = (read: OperationReading): boolean => (signed.get(nonceKey(read))?.size ?? 0) > 1;
  const firsts = new Map<string, (typeof blocks)[number]>();
  const payments = blocks.map((block): [Digest, Payment] => {
    const { id, place, requests, reads } = block;
    // A payment that a later block takes up again keeps its letter. A local view knows only its own blocks.
    const key = requests.map(({ client, timestamp }) => `${client} ${timestamp}`).join();
    const first = firsts.get(key) ?? block;
    firsts.set(key, first);
    const seenFirst = first.place < place ? first.id : id;
    const worn =
      source.frame.viewer === undefined ? source.run.recording.log.wornValue(id)?.digest : seenFirst;
    const letter = letterOf(source, worn ?? id) ?? letterOf(source, id);
    const executed = fates.get(id)?.executed;
    const refused = executed ? listRefused(source, executed).length : 0;
    const isRefused = refused > 0 && refused === executed?.commands.length;
    const payment = withNonBreakingSpaces(
      valuesInWords([{ digest: id, requests }], () => reads[0] ?? null)[0] ?? '',
    );
    const marks = {
      ...(isRefused && { isRefused }),
      ...(reads.some(isContested) && { isContested: true as const }),
    };
    return [id, { payment, ...(letter !== null && { letter }), ...marks }];
  });
  const told = blocks.flatMap(({ id, reads }) =>
    fates.get(id)?.undoneBy ? reads : reads.filter(isContested),
  );
  const payees = new Map(
    told.flatMap((read) => payeeOf(read) ?? []).map((holding) => [holding.account, holding]),
  );
  return {
    of: new Map(payments),
    payees: [...payees.values()].slice(-PAYEES).sort((a, b) => a.account - b.account),
  };
}

/** Where the words wrap, an amount stays with its asset, and an account or block with its number. */
export function withNonBreakingSpaces(words: string): string {
  return words.replace(/(account|block|\d) (?=\d|[A-Z]{3})/g, '$1\u00a0');
}

function nonceKey({ account, nonce }: OperationReading): string {
  return `${account} ${nonce}`;
}

function payeeOf({ row }: OperationReading): Holding | null {
  return 'to' in row && 'asset' in row ? { account: Number(row.to), asset: String(row.asset) } : null;
}

export interface BlockFate {
  /** The first execution of the block. */
  readonly executed: LoggedExecution;
  /** The first execution of another block in its place at one replica; null if there is none. */
  readonly undoneBy: LoggedExecution | null;
}

/** What became of the blocks that honest replicas executed. No state keeps that, so it comes from the log. */
export function computeFates(
  trees: readonly HeldTree[],
  { run, frame }: BoardSource,
): ReadonlyMap<Digest, BlockFate> {
  const { work } = run.recording.log;
  const { replicas } = run.assembly.plan;
  const honest = new Set(trees.flatMap(({ replica, lies }) => (lies ? [] : [replica])));
  const fates = new Map<Digest, BlockFate>();
  /** By replica and slot: the execution that counts now. */
  const latest = new Map<number, LoggedExecution>();
  const end = work.executionsUpTo(frame.cursor);
  for (let row = end - 1; row >= Math.max(0, end - EXECUTIONS_READ * replicas); row--) {
    const executed = work.executions.at(row);
    if (!executed?.digest || !honest.has(executed.replica)) continue;
    const place = executed.slot * replicas + executed.replica;
    const now = latest.get(place) ?? executed;
    latest.set(place, now);
    const before = fates.get(executed.digest)?.undoneBy ?? null;
    const isEarlier = now.digest !== executed.digest && now.cursor < (before?.cursor ?? Infinity);
    fates.set(executed.digest, { executed, undoneBy: isEarlier ? now : before });
  }
  return fates;
}
