/** Says what has become of each request of a block, or of an entry of a log. */
import type { Digest } from '../../../core/kernel/ids.ts';
import { isChange } from '../../../core/kernel/members.ts';
import type { Request } from '../../../core/kernel/message.ts';
import type { BoardWhy } from '../../frames/board.ts';
import { type BlockRequest, isSameRequest, type RequestId } from '../../frames/requests.ts';
import { createBlockNamer } from '../../history/block-names.ts';
import type { LoggedExecution } from '../../history/work-log.ts';
import { readTree } from '../reading.ts';
import type { BoardSource, Holder } from '../source.ts';
import { labelRequest } from './label.ts';
import type { Placed } from './places.ts';
import { type History, RequestReader } from './reader.ts';

/**
 * In the order of the block.
 * @param witnesses the replicas whose executions and logs count. Default: the honest ones.
 */
export function listInBlock(
  source: BoardSource,
  block: Digest,
  requests: readonly Request[],
  witnesses: readonly Holder[] = listHonest(source),
): readonly BlockRequest[] {
  const reader = new RequestReader(source);
  const isWitnessed = ({ replica, digest }: LoggedExecution): boolean =>
    digest === block && witnesses.some(({ id }) => id === replica);
  const histories = requests.map((request) => reader.historyOf(request));
  const execution = histories.flatMap(({ executions }) => executions).findLast(isWitnessed);
  return histories.map((history, index) => {
    const isMeant = (other: RequestId): boolean => isSameRequest(other, history.request);
    const position = requests.findIndex(isMeant) === index ? execution?.commands.findIndex(isMeant) : -1;
    const { reason } = reader.readResult(execution?.receipts?.[position ?? -1]);
    // A change of members may take two entries, of which only the second is executed.
    const isSkipped = execution !== undefined && position === -1 && !isChange(history.request.operation);
    const returnedFrom = witnesses
      .map((holder) => nameAbandoned(reader, block, holder, history))
      .find(Boolean);
    return {
      ...labelRequest(source, history.request),
      ...(reason !== undefined && { refusal: reason }),
      ...(isSkipped && { isSkipped }),
      ...(returnedFrom && { returnedFrom }),
    };
  });
}

/** A single request that has gone its usual way needs no list. */
export function listIfTelling(requests: readonly BlockRequest[]): Pick<BoardWhy, 'requests'> {
  const isMarked = requests.some(
    ({ refusal, returnedFrom, isSkipped }) => refusal || returnedFrom || isSkipped,
  );
  return requests.length > 1 || isMarked ? { requests } : {};
}

export function listHonest({ frame, holders }: BoardSource): readonly Holder[] {
  return holders.filter(({ id }) => frame.replicas[id]?.behaviour === 'honest');
}

/** The abandoned block or entry from which a request has come into this one. */
function nameAbandoned(
  reader: RequestReader,
  block: Digest,
  holder: Holder,
  { request, executions }: History,
): string | undefined {
  const places = reader.placesOf(holder, request);
  const execution = executions.find(({ replica, digest }) => replica === holder.id && digest === block);
  // An entry of a log that returns has the same digest as the one that was given up.
  const own = places.find(({ value, isAbandoned }) => value === block && !isAbandoned);
  const { run, frame } = reader.source;
  const executedAt =
    execution && (run.recording.log.blocks.find(block, frame.cursor)?.place ?? execution.slot);
  const place = own?.number ?? executedAt;
  if (place === undefined) return undefined;
  const left = places.findLast(({ isAbandoned, number }) => isAbandoned && number < place);
  return left && namePlace(reader.source, holder, left);
}

/** A local view names a block among those that its replica knows, as its board does. */
function namePlace({ run, frame }: BoardSource, { held, ctx }: Holder, { number, value }: Placed): string {
  const nodes = (held && readTree(run, held.protocol, ctx)?.nodes.filter(({ isDummy }) => !isDummy)) ?? [];
  const node = nodes.find(({ id }) => id === value);
  return node === undefined ? `slot ${number}` : createBlockNamer(run, frame, nodes)(node).name;
}
