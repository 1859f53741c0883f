/** Chooses the few requests that a frame lists, and reads a row for each. */
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import { type Request, sameRequest } from '../../../core/kernel/message.ts';
import { requestName } from '../../../core/replica/say/seen.ts';
import {
  isSameRequest,
  type RequestId,
  type RequestList,
  type RequestRow,
  type StateAtReplica,
} from '../../frames/requests.ts';
import { shortResult } from '../../frames/text/explain.ts';
import { blockNameIn } from '../../history/block-names.ts';
import { findContact, type RequestNote } from '../../history/request-log.ts';
import { letterOfDecision } from '../key.ts';
import type { BoardSource } from '../source.ts';
import { labelRequest } from './label.ts';
import { RequestReader } from './reader.ts';
import { summarise } from './summary.ts';

/** The most rows of a frame. */
const ROWS = 6;

/** A local view looks through this many of the last requests for those that the viewer knows. */
const SEARCHED = 24;

/** A receipt is decoded once, and not in every frame. */
const answers = new WeakMap<RequestNote, RequestRow['answer']>();

/** @param known rows of this moment that need not be read again */
export function listRequests(source: BoardSource, known: readonly RequestRow[] = []): RequestList {
  const reader = new RequestReader(source);
  const { frame } = source;
  const isLocal = frame.viewer !== undefined;
  const waiting = isLocal ? listOpenHere(reader) : listUnanswered(source);
  const newest = source.run.recording.log.requests.lastSent(frame.cursor, isLocal ? SEARCHED : ROWS);
  const rows = new Map<string, RequestRow>();
  for (const id of [...listNamed(source), ...waiting, ...newest]) {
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
    const contact = findContact(notes, frame.viewer);
    if (!state || !isKnownHere(state, contact)) return null;
    const letter = findLocalLetter(source, sent.request, state);
    const order = orderLocally(state, contact, frame.cursor);
    const row = { ...label, ...(letter && { letter }), state, replicas: [frame.viewer], states, order };
    return withBlockName(source, row);
  }
  const resent = notes.find(({ kind }) => kind === 'resent');
  const answered = notes.find((note) => note.kind === 'answered');
  const answer =
    answered &&
    getOrInsert(answers, answered, () => ({
      at: reader.timeOf(answered),
      says: shortResult(answered.result, run.wording),
      isRefusal: Boolean(run.assembly.application.readReceipt(answered.result)?.code),
    }));
  return withBlockName(source, {
    ...label,
    ...summarise(reader, sent.request, states, notes),
    states,
    order: sent.cursor,
    sentAt: reader.timeOf(sent),
    ...(isExecutedOnce(notes) && { isExecutedOnce: true }),
    ...(resent && { resentAt: reader.timeOf(resent) }),
    ...(sent.onlyReplica !== undefined && { onlyReplica: sent.onlyReplica }),
    ...(answer && { answer }),
  });
}

function isExecutedOnce(notes: readonly RequestNote[]): boolean {
  const executions = notes.filter((note) => note.kind === 'executed');
  const [first] = executions;
  const isResentLater = first && notes.some(({ kind, cursor }) => kind === 'resent' && cursor > first.cursor);
  return isResentLater === true && executions.every(({ slot }) => slot === first?.slot);
}

/** The viewer knows its own log, and when the other requests reached it. */
function orderLocally(state: StateAtReplica, contact: RequestNote | undefined, cursor: number): number {
  const place = 'place' in state ? state.place : undefined;
  return place ? place.number : cursor + (contact?.cursor ?? 0);
}

/** A copied state says that a request is executed, but not what it asked for. */
function isKnownHere(state: StateAtReplica, contact: RequestNote | undefined): boolean {
  if (state.kind === 'unheard' || state.kind === 'down') return false;
  return 'place' in state || contact !== undefined;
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
  if (!sameRequest(request, first)) return null;
  const blocks = frame.board && 'blocks' in frame.board ? frame.board.blocks : [];
  const drawn = blocks.find(({ id }) => id === place.value)?.letter;
  if (drawn !== undefined) return drawn;
  // Asking for any other letter would hand out a new one.
  const isLettered =
    frame.keepsLetters ||
    source.smallLetters.has(place.value) ||
    frame.contested.some(({ digest }) => digest === place.value);
  return isLettered ? letterOfDecision(source, place.value) : null;
}

/** The followed request, and those of the values that the caption tells of. */
function listNamed({ run, frame }: BoardSource): readonly RequestId[] {
  const { followed, narration, cursor } = frame;
  const { values, requests } = run.recording.log;
  const named: RequestId[] = [];
  if (followed && 'client' in followed) named.push(followed);
  if (narration?.request) named.push(narration.request);
  for (const { event, message, values: digests = [] } of narration?.facts ?? []) {
    for (const digest of [...digests, message?.digest]) {
      const first = digest ? values.names.findOwn(digest, cursor)?.requests?.[0] : undefined;
      if (first) named.push(first);
    }
    const [note] = requests.notesBetween(event, event + 1);
    if (note) named.push(note.request);
  }
  return named;
}

/** The one that has waited longest comes first. */
function listUnanswered({ run, frame }: BoardSource): readonly RequestId[] {
  const waiting = frame.clients.flatMap(({ id: client, request }) => {
    if (request?.state !== 'waiting') return [];
    const id = { client, timestamp: request.timestamp };
    return { ...id, sent: run.recording.log.requests.sentAt(id) };
  });
  return waiting.sort((a, b) => a.sent - b.sent);
}

/** What the viewer holds, in or outside its log, and has not executed. */
function listOpenHere(reader: RequestReader): readonly RequestId[] {
  const { holders, frame } = reader.source;
  const [viewer] = holders;
  if (viewer === undefined || frame.replicas[viewer.id]?.status === 'crashed') return [];
  // A chain or a graph also shows executed blocks. Their protocols keep a request waiting until then.
  const hasBlocks = frame.board !== undefined && 'blocks' in frame.board;
  const entries = hasBlocks ? [] : reader.placesAt(viewer).filter(({ isAbandoned }) => !isAbandoned);
  const open = [...reader.waitingAt(viewer), ...entries.flatMap(({ requests }) => requests)];
  return [...new Map(open.map((request) => [requestName(request), request])).values()];
}
