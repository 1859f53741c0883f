/** The executed slots that have changed no balance, and the requests that the ledger has refused. */

import type { Digest, ReplicaId, Slot } from '../../core/kernel/ids.ts';
import { isChange } from '../../core/kernel/members.ts';
import type { Request } from '../../core/kernel/message.ts';
import type { BoardCell } from '../frames/board.ts';
import type { LoggedExecution } from '../history/work-log.ts';
import type { BoardSource } from './source.ts';

export interface RefusedSlot {
  readonly replica: ReplicaId;
  readonly slot: Slot;
  readonly digest: Digest;
  /**
   * Why the ledger refused. Null if the replica skipped the request, because it was not its client’s newest.
   */
  readonly reason: string | null;
}

export interface Refusal {
  readonly request: Request;
  readonly reason: string;
}

export function listRefused(
  { run }: BoardSource,
  { commands, receipts }: LoggedExecution,
): readonly Refusal[] {
  return commands.flatMap((request, position) => {
    const receipt = receipts?.[position];
    const reading = receipt === undefined ? null : run.assembly.application.readReceipt(receipt);
    return reading?.code ? { request, reason: reading.reason } : [];
  });
}

/** Finds the executed payments that have changed no balance: refused ones, and skipped ones. */
export function findRefusals(
  source: BoardSource,
  executions: readonly LoggedExecution[],
): readonly RefusedSlot[] {
  const { run, frame } = source;
  const { values } = run.recording.log;
  return executions.flatMap((execution): RefusedSlot | [] => {
    const { replica, slot, digest, commands } = execution;
    if (!digest) return [];
    // A change of members may take two entries, of which only the second is executed.
    if (commands.length === 0)
      return values.names.find(digest, frame.cursor)?.requests?.some(({ operation }) => !isChange(operation))
        ? { replica, slot, digest, reason: null }
        : [];
    const refused = listRefused(source, execution);
    const reason = refused.length === commands.length ? refused[0]?.reason : undefined;
    return reason === undefined ? [] : { replica, slot, digest, reason };
  });
}

/** Marks a cell whose slot had no effect, or whose batch holds a refused request. */
export function withRefusal(
  source: BoardSource,
  cell: BoardCell,
  execution: LoggedExecution | undefined,
): BoardCell {
  if (execution === undefined) return cell;
  const [refusal] = findRefusals(source, [execution]);
  if (refusal === undefined)
    return listRefused(source, execution).length > 0 ? { ...cell, hasRefusal: true } : cell;
  return { ...cell, text: refusal.reason === null ? 'skipped' : 'refused', isRefused: true };
}
