/**
 * Hides what a lesson asks for. Until the question is answered, thresholds of the message type in question
 * read "?" wherever the page counts votes. The counts themselves stay visible.
 */
import type { ReplicaGlyph, Ring } from '../../../core/kernel/present.ts';
import type { Waiting } from '../../../core/kernel/waiting.ts';
import type { Board, BoardWhy } from '../../../session/frames/board.ts';
import type { ClientFrame, Frame, ReplicaFrame } from '../../../session/frames/frame.ts';
import { useUi } from './use-store.ts';

/** Replies are counted by clients, whose frames have no ring. */
const REPLY = 'REPLY';

/** The frame with the thresholds hidden. */
export function useShownFrame(): Frame | null {
  const frame = useUi((state) => state.frame);
  const asked = useAsked();
  return frame === null ? null : veiled(frame, asked);
}

/** Message types whose thresholds a lesson still asks for, separated by spaces; empty for none. */
export function useAsked(): string {
  return useUi((state) => state.asked.join(' '));
}

/** @param asked the result of {@link useAsked} */
export function veiled(frame: Frame, asked: string): Frame {
  if (asked === '') return frame;
  const known = kept.get(frame);
  if (known?.asked === asked) return known.shown;
  const types = new Set(asked.split(' '));
  const shown: Frame = {
    ...frame,
    replicas: frame.replicas.map((replica) => veiledReplica(replica, types)),
    clients: types.has(REPLY) ? frame.clients.map(veiledClient) : frame.clients,
    ...(frame.board && { board: veiledBoard(frame.board, types) }),
  };
  kept.set(frame, { asked, shown });
  return shown;
}

/** Cached, because many components draw the same frame. */
const kept = new WeakMap<Frame, { readonly asked: string; readonly shown: Frame }>();

/** True if a threshold on the stage reads "?". */
export function hidesSomething({ replicas, clients }: Frame): boolean {
  return (
    clients.some(({ request }) => request?.asked === true && request.outcome === null) ||
    replicas.some(({ glyph }) => glyph !== null && ringsIn(glyph).some((ring) => ring.asked === true))
  );
}

/** The sentences of rules name thresholds, so they wait for the answer too. A hidden threshold is NaN. */
export function veiledWhy(why: BoardWhy, asked: string): BoardWhy {
  if (asked === '') return why;
  const types = new Set(asked.split(' '));
  const { event, votes, waiting } = why;
  return {
    ...why,
    event: event && { ...event, words: 'the lesson’s question comes first.' },
    votes: votes !== null && types.has(votes.type) ? { ...votes, needed: Number.NaN } : votes,
    waiting: waiting && veiledNeeds(waiting, types),
  };
}

/** An outlook could answer the question, so it waits too. */
function veiledBoard(board: Board, types: ReadonlySet<string>): Board {
  if (board.kind !== 'tree') return withoutOutlook(board);
  const blocks = board.blocks.map(({ count, ...block }) =>
    count ? { ...block, count: types.has(count.type) ? { ...count, needed: null } : count } : block,
  );
  return { ...board, blocks, brackets: board.brackets.map(withoutOutlook) };
}

function withoutOutlook<Part extends { readonly outlook?: string }>({ outlook: _, ...rest }: Part) {
  return rest;
}

function ringsIn({ slots, change }: ReplicaGlyph): readonly Ring[] {
  return [...slots.flatMap(({ rings }) => rings), ...(change === null ? [] : [change.ring])];
}

function veiledReplica(replica: ReplicaFrame, types: ReadonlySet<string>): ReplicaFrame {
  const { glyph, waiting } = replica;
  return {
    ...replica,
    glyph: glyph === null ? null : veiledGlyph(glyph, types),
    waiting: waiting === null ? null : veiledNeeds(waiting, types),
  };
}

function veiledGlyph(glyph: ReplicaGlyph, types: ReadonlySet<string>): ReplicaGlyph {
  const veil = (ring: Ring): Ring => (types.has(ring.label) ? { ...ring, asked: true } : ring);
  return {
    ...glyph,
    slots: glyph.slots.map((slot) => ({ ...slot, rings: slot.rings.map(veil) })),
    change: glyph.change === null ? null : { ...glyph.change, ring: veil(glyph.change.ring) },
  };
}

function veiledClient(client: ClientFrame): ClientFrame {
  const { request } = client;
  return request === null ? client : { ...client, request: { ...request, asked: true } };
}

function veiledNeeds(waiting: Waiting, types: ReadonlySet<string>): Waiting {
  return 'needs' in waiting && types.has(waiting.type) ? { ...waiting, needs: null } : waiting;
}
