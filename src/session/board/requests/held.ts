/**
 * Finds the requests that replicas keep outside their logs or chains. Most requests wait for a moment on
 * their usual way, so a replica is listed only once one of them is overdue.
 */
import { requestDigest } from '../../../core/kernel/crypto/signed.ts';
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import type { Request } from '../../../core/kernel/message.ts';
import type { HeldRequest, HeldRequests } from '../../frames/requests.ts';
import type { RequestNote } from '../../history/request-log.ts';
import type { BoardSource, Holder } from '../source.ts';
import { labelRequest } from './label.ts';
import { RequestReader } from './reader.ts';

/** The most requests that are named for one replica. */
const NAMED = 3;

/** A request is overdue once a replica has held it for this share of the time for which a client waits. */
const PATIENCE = 1 / 2;

export function listHeld(source: BoardSource): readonly HeldRequests[] {
  const reader = new RequestReader(source);
  const patience = PATIENCE * source.run.assembly.plan.options.clientRetry;
  const notesByRequest = new Map<Request, readonly RequestNote[]>();
  // It asks only what the replica can know, so a local view has the same rule.
  const readOverdue = ({ id }: Holder, request: Request): HeldRequest | [] => {
    const notes = getOrInsert(notesByRequest, request, () => reader.notesOf(request));
    const note = notes.findLast((other) => other.kind === 'held' && other.replica === id);
    if (note?.kind !== 'held') return [];
    const heldFor = source.frame.at - reader.timeOf(note);
    return note.isResent || heldFor >= patience ? { ...labelRequest(source, request), heldFor } : [];
  };
  return source.holders.flatMap((holder): HeldRequests | [] => {
    const outside = listOutside(reader, holder);
    const [first, ...rest] = outside.slice(0, NAMED).flatMap((request) => readOverdue(holder, request));
    if (first === undefined) return [];
    return { replica: holder.id, overdue: [first, ...rest], others: outside.length - rest.length - 1 };
  });
}

/** In the order of their arrival. */
function listOutside(reader: RequestReader, holder: Holder): readonly Request[] {
  const waiting = reader.waitingAt(holder);
  if (waiting.length === 0) return waiting;
  const standing = reader.placesAt(holder).filter(({ isAbandoned }) => !isAbandoned);
  const placed = new Set(standing.flatMap(({ requests }) => requests.map(requestDigest)));
  return waiting.filter((request) => !placed.has(requestDigest(request)));
}
