/** Chooses the few requests that a frame lists, and sums up the states of each in a row. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Request } from '../../../core/kernel/message.ts';
import { requestName } from '../../../core/replica/say/seen.ts';
import type { Frame } from '../../frames/frame.ts';
import {
  isSameRequest,
  type RequestId,
  type RequestList,
  type RequestRow,
  type RequestState,
  type StateAtReplica,
} from '../../frames/requests.ts';
import { shortResult } from '../../frames/text/explain.ts';
import { blockNameIn } from '../../history/block-names.ts';
import type { RequestNote } from '../../history/request-log.ts';
import { letterOfDecision } from '../key.ts';
import type { BoardSource } from '../source.ts';
import { labelRequest } from './label.ts';
import { RequestReader } from './reader.ts';

/** The most rows of a frame. */
const ROWS = 6;

/** From the furthest state to the earliest. */
const PROGRESS: readonly StateAtReplica['kind'][] = [
  'executed',
  'refused',
  'proposed',
  'discarded',
  'held',
  'ignored',
  'on-its-way',
  'received',
];

type Summary = Pick<RequestRow, 'state' | 'replicas'>;

/** @param known rows of this moment that need not be read again */
export function listRequests(source: BoardSource, known: readonly RequestRow[] = []): RequestList {
  const reader = new RequestReader(source);
  const { frame } = source;
  const isLocal = frame.viewer !== undefined;
  const waiting = isLocal ? listOpenHere(reader) : listUnanswered(reader);
  const finished = isLocal
    ? listFinishedHere(source)
    : source.run.recording.log.requests.lastSent(frame.cursor, ROWS);
  const rows = new Map<string, RequestRow>();
  for (const id of [...listNamed(source), ...waiting, ...finished]) {
    if (rows.size === ROWS) break;
    if (rows.has(requestName(id))) continue;
    const row = known.find((other) => isSameRequest(other, id)) ?? readRow(reader, id);
    if (row !== null) rows.set(requestName(id), row);
  }
  const shown = [...rows.values()];
  const answered = frame.clients.reduce((sum, { accepted }) => sum + accepted, 0);
  return {
    rows: shown,
    more: {
      waiting: waiting.filter((id) => !rows.has(requestName(id))).length,
      answered: answered - shown.filter(({ answer }) => answer !== undefined).length,
    },
  };
}

/** Null for a request that was not sent, or that the viewer does not know. */
export function readRow(reader: RequestReader, id: RequestId): RequestRow | null {
  const { source } = reader;
  const { run, frame } = source;
  const notes = reader.notesOf(id);
  const [sent] = notes;
  if (sent?.kind !== 'sent') return null;
  const states = reader.statesOf(sent.request);
  const label = labelRequest(source, sent.request);
  if (frame.viewer !== undefined) {
    const state = states[frame.viewer];
    if (!state || !PROGRESS.includes(state.kind)) return null;
    const letter = findLocalLetter(source, sent.request, state);
    const row = { ...label, ...(letter && { letter }), state, replicas: [frame.viewer], states };
    return withBlockName(source, row);
  }
  const resent = notes.find(({ kind }) => kind === 'resent');
  const answered = notes.find((note) => note.kind === 'answered');
  const answer = answered && {
    at: reader.timeOf(answered),
    says: shortResult(answered.result, run.wording),
    isRefusal: Boolean(run.assembly.application.readReceipt(answered.result)?.code),
  };
  return withBlockName(source, {
    ...label,
    ...summarise(reader, states, notes),
    states,
    sentAt: reader.timeOf(sent),
    ...(resent && { resentAt: reader.timeOf(resent) }),
    ...(sent.onlyReplica !== undefined && { onlyReplica: sent.onlyReplica }),
    ...(answer && { answer }),
  });
}

function summarise(
  reader: RequestReader,
  states: RequestRow['states'],
  notes: readonly RequestNote[],
): Summary {
  const furthest = findFurthest(reader.source.frame, states);
  const { state } = furthest;
  const answered = notes.find(({ kind }) => kind === 'answered');
  const isUndone = state.kind === 'discarded' || (state.kind === 'proposed' && state.hasReturned);
  if (answered && !(isUndone && reader.source.run.assembly.manifest.board?.longestWins)) {
    const place = isDone(state) && 'place' in state && state.place;
    return {
      state: { kind: 'answered', since: reader.timeOf(answered), ...(place && { place }) },
      replicas: [],
    };
  }
  const heldBack = notes.findLast((note) => note.kind === 'held-back');
  const isOnlyAtLiar = state.kind !== 'proposed' || furthest.replicas.every((id) => id === heldBack?.replica);
  if (heldBack === undefined || isDone(state) || !isOnlyAtLiar) return furthest;
  const { at, inFlight } = reader.source.frame;
  const { replica, until, messageId } = heldBack;
  const flight = inFlight.find(({ id }) => id === messageId);
  if (flight === undefined || !(until === null ? flight.atSender : at < until)) return furthest;
  const since = reader.timeOf(heldBack);
  return { state: { kind: 'held-back', since, ...(until !== null && { until }) }, replicas: [replica] };
}

function isDone({ kind }: RequestState): boolean {
  return kind === 'executed' || kind === 'refused';
}

/** What a liar has executed counts for nothing. */
function findFurthest({ replicas }: Frame, states: RequestRow['states']): Summary {
  const counts = (state: StateAtReplica, id: ReplicaId): boolean =>
    !isDone(state) || replicas[id]?.behaviour === 'honest';
  for (const kind of PROGRESS) {
    const found = states.flatMap((state, id) =>
      state?.kind === kind && counts(state, id) ? { state, id } : [],
    );
    const [first] = found.toSorted((a, b) => compareStates(a.state, b.state));
    if (first) return { state: first.state, replicas: found.map(({ id }) => id) };
  }
  const liar = states.findIndex((state) => state !== null && isDone(state));
  const state = states[liar];
  return state ? { state, replicas: [liar] } : { state: { kind: 'lost' }, replicas: [] };
}

/** Of two states of one kind, the one with more votes comes first, or else the older one. */
function compareStates(a: StateAtReplica, b: StateAtReplica): number {
  const votes = (state: StateAtReplica): number => ('votes' in state && state.votes?.has) || 0;
  const since = (state: StateAtReplica): number =>
    ('since' in state ? state.since : undefined) ?? Number.MAX_SAFE_INTEGER;
  return votes(b) - votes(a) || since(a) - since(b);
}

function withBlockName({ run, frame }: BoardSource, row: RequestRow): RequestRow {
  const place = 'place' in row.state ? row.state.place : undefined;
  const blockName = place && blockNameIn(run, frame, place.value);
  return blockName ? { ...row, blockName } : row;
}

/** The letter that the viewer's board gives to the value which begins with this request. */
function findLocalLetter(source: BoardSource, request: Request, state: StateAtReplica): string | null {
  const place = 'place' in state ? state.place : undefined;
  if (place === undefined) return null;
  const { run, frame } = source;
  const first = run.recording.log.values.names.findOwn(place.value, frame.cursor)?.requests?.[0];
  if (first?.signature !== request.signature) return null;
  const blocks = frame.board && 'blocks' in frame.board ? frame.board.blocks : [];
  const drawn = blocks.find(({ id }) => id === place.value)?.letter;
  if (drawn !== undefined) return drawn;
  return frame.keepsLetters ||
    source.smallLetters.has(place.value) ||
    frame.contested.some(({ digest }) => digest === place.value)
    ? letterOfDecision(source, place.value)
    : null;
}

/** The followed request, and those of the values that the caption tells of. */
function listNamed({ run, frame }: BoardSource): readonly RequestId[] {
  const { followed, narration, cursor } = frame;
  const { values, requests } = run.recording.log;
  const told = (narration?.facts ?? []).flatMap(({ event, message, values: digests = [] }) => {
    const named = [...digests, message?.digest].map(
      (digest) => digest && values.names.findOwn(digest, cursor),
    );
    const noted = requests.notesBetween(event, event + 1).slice(0, 1);
    return [
      ...named.flatMap((value) => (value && value.requests?.[0]) || []),
      ...noted.map(({ request }) => request),
    ];
  });
  return [
    ...(followed && 'client' in followed ? [followed] : []),
    ...(narration?.request ? [narration.request] : []),
    ...told,
  ];
}

/** The one that has waited longest comes first. */
function listUnanswered(reader: RequestReader): readonly RequestId[] {
  const waiting = reader.source.frame.clients.flatMap(({ id: client, request }) => {
    if (request?.state !== 'waiting') return [];
    const id = { client, timestamp: request.timestamp };
    return { ...id, sent: reader.notesOf(id)[0]?.cursor ?? 0 };
  });
  return waiting.sort((a, b) => a.sent - b.sent);
}

/** What the viewer holds, in or outside its log, and has not executed. */
function listOpenHere(reader: RequestReader): readonly RequestId[] {
  return reader.source.holders.flatMap((holder) => {
    const hasBlocks = reader.source.frame.board && 'blocks' in reader.source.frame.board;
    const placed = hasBlocks ? [] : reader.placesAt(holder).filter(({ isAbandoned }) => !isAbandoned);
    const all = [...reader.waitingAt(holder), ...placed.flatMap(({ requests }) => requests)];
    return [...new Map(all.map((request) => [requestName(request), request])).values()];
  });
}

/** The requests that the viewer may have executed, discarded or ignored lately, the newest first. */
function listFinishedHere({ run, frame }: BoardSource): readonly RequestId[] {
  return run.recording.log.requests.lastSent(frame.cursor, 4 * ROWS);
}
