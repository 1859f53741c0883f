/** The executed slots that have changed no balance. */

import type { Digest, ReplicaId, Slot } from '../../core/kernel/ids.ts';
import { isChange } from '../../core/kernel/members.ts';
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

/** Finds the executed payments that have changed no balance: refused ones, and skipped ones. */
export function findRefusals(
  { run, frame }: BoardSource,
  executions: readonly LoggedExecution[],
): readonly RefusedSlot[] {
  const { values } = run.recording.log;
  return executions.flatMap(({ replica, slot, digest, commands, receipts }): RefusedSlot | [] => {
    if (!digest) return [];
    // A change of members may take two entries, of which only the second is executed.
    if (commands.length === 0)
      return values.names.find(digest, frame.cursor)?.requests?.some(({ operation }) => !isChange(operation))
        ? { replica, slot, digest, reason: null }
        : [];
    const read = (receipts ?? []).map((receipt) => run.assembly.application.readReceipt(receipt));
    const reason = read.every((reading) => reading !== null && reading.code !== 0)
      ? read[0]?.reason
      : undefined;
    return reason === undefined ? [] : { replica, slot, digest, reason };
  });
}

export function withRefusal(cell: BoardCell, refusal: RefusedSlot | undefined): BoardCell {
  if (refusal === undefined) return cell;
  return { ...cell, text: refusal.reason === null ? 'skipped' : 'refused', isRefused: true };
}
