/** Finds the slots or blocks in which one replica has requests, for each kind of board. */
import type { Digest } from '../../../core/kernel/ids.ts';
import { remembered } from '../../../core/kernel/maps/remembered.ts';
import type { Request } from '../../../core/kernel/message.ts';
import type { TreeView } from '../../../core/kernel/present.ts';
import type { RequestPlace } from '../../frames/requests.ts';
import { readEntries, readGraph, readTree, slotsHeld, toBoardEntry } from '../reading.ts';
import type { BoardSource, HeldState, Holder } from '../source.ts';

export interface Placed extends RequestPlace {
  readonly requests: readonly Request[];
  readonly votes?: { readonly has: number; readonly needed: number } | undefined;
  /** The entry was given up, or the replica's chain has passed the block by. */
  readonly isAbandoned?: boolean;
  /** The cursor just after the event that gave the entry up. */
  readonly cursor?: number;
}

const DECIDED = 3;

/**
 * Of the places that hold a request, the first one counts. Abandoned places are in the order of their age.
 * The executed part of a log or a tree is left out.
 */
export function listPlaces(source: BoardSource, holder: Holder, held: HeldState): readonly Placed[] {
  const { manifest } = source.run.assembly;
  const { board } = manifest;
  const graph = readGraph(manifest, held.protocol, holder.ctx);
  if (graph) return graph.blocks.map(({ id, round, requests }) => ({ number: round, value: id, requests }));
  const mayHaveTree = board === undefined || board.kind === 'tree';
  const tree = mayHaveTree ? readTree(source.run, held.protocol, holder.ctx) : undefined;
  return tree ? listBlocks(tree) : listSlots(source, holder, held);
}

/** A block is still in the race if it is on the replica's chain, or could extend that chain. */
const listBlocks = remembered(({ nodes }: TreeView): readonly Placed[] => {
  const tipPlace = nodes.findLast(({ best }) => best)?.place ?? -1;
  const behind: Placed[] = [];
  const ahead: Placed[] = [];
  for (const { id, place, requests, best, level, votes } of nodes) {
    if (!requests?.length || level === DECIDED) continue;
    const placed = { number: place, value: id, requests, votes };
    if (place > tipPlace) ahead.push(placed);
    else behind.push({ ...placed, isAbandoned: !best });
  }
  // Of the blocks that could extend the chain, the newest has the best chance.
  return [...behind, ...ahead.reverse()];
});

function listSlots(
  { run, frame }: BoardSource,
  { id, ctx }: Holder,
  { protocol, glyph }: HeldState,
): readonly Placed[] {
  const { manifest } = run.assembly;
  const { values, lost } = run.recording.log;
  // A replica that has only the digest of a value does not know which requests it holds.
  const requestsIn = (value: Digest): readonly Request[] =>
    glyph.slots.some(({ digest, unread }) => unread && digest === value)
      ? []
      : (values.names.findOwn(value, frame.cursor)?.requests ?? []);
  const entries =
    manifest.board?.kind === 'logs'
      ? readEntries(manifest, protocol, ctx)
      : slotsHeld(manifest, protocol, ctx).map(toBoardEntry);
  const open = entries.flatMap(({ slot, value, votes }): Placed | [] => {
    if (value === null || slot <= glyph.executedSlot) return [];
    const has = votes?.from.reduce((sum, voter) => sum + (votes.weights?.[voter] ?? 1), 0) ?? 0;
    return {
      number: slot,
      value,
      requests: requestsIn(value),
      votes: votes && { has, needed: votes.needed },
    };
  });
  const givenUp = lost
    .recentAt(frame.cursor)
    .filter(({ replica }) => replica === id)
    .map(({ slot, value, cursor }) => {
      return { number: slot, value, requests: requestsIn(value), isAbandoned: true, cursor };
    });
  return [...givenUp, ...open];
}
