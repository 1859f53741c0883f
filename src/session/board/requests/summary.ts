/** Sums up the states of a request at all replicas, and at its client, in one state. */
import { requestDigest } from '../../../core/kernel/crypto/signed.ts';
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import { type Request, sameRequest } from '../../../core/kernel/message.ts';
import type { Frame } from '../../frames/frame.ts';
import type { RequestRow, RequestState, StateAtReplica } from '../../frames/requests.ts';
import { findContact, type RequestNote } from '../../history/request-log.ts';
import type { RequestReader } from './reader.ts';

type Summary = Pick<RequestRow, 'state' | 'replicas'>;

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

export function summarise(
  reader: RequestReader,
  request: Request,
  states: RequestRow['states'],
  notes: readonly RequestNote[],
): Summary {
  const { run, frame } = reader.source;
  const furthest = findFurthest(frame, states) ?? locateMissing(reader, request, states, notes);
  const { state } = furthest;
  const answered = notes.find(({ kind }) => kind === 'answered');
  // Where the longest chain wins, an answer is not the end. Elsewhere, such a replica only lags behind.
  const isUndone =
    run.assembly.manifest.board?.longestWins &&
    (state.kind === 'discarded' || (state.kind === 'proposed' && state.hasReturned));
  if (answered && !isUndone) {
    const place = isDone(state) && 'place' in state && state.place;
    const since = reader.timeOf(answered);
    return { state: { kind: 'answered', since, ...(place && { place }) }, replicas: [] };
  }
  return findHeldBack(reader, furthest, notes) ?? furthest;
}

function isDone({ kind }: RequestState): boolean {
  return kind === 'executed' || kind === 'refused';
}

/** What a liar has executed counts only if no other replica has the request. */
function findFurthest({ replicas }: Frame, states: RequestRow['states']): Summary | undefined {
  const rankOf = (state: StateAtReplica, id: ReplicaId): number =>
    isDone(state) && replicas[id]?.behaviour !== 'honest' ? PROGRESS.length : PROGRESS.indexOf(state.kind);
  const ranked = states
    .flatMap((state, id) => (state === null ? [] : { state, id, rank: rankOf(state, id) }))
    .filter(({ rank }) => rank >= 0);
  const [first] = ranked.toSorted((a, b) => a.rank - b.rank || compareStates(a.state, b.state));
  if (first === undefined) return undefined;
  return {
    state: first.state,
    replicas: ranked.filter(({ rank }) => rank === first.rank).map(({ id }) => id),
  };
}

/** Of two states of one kind, the one with more votes comes first, or else the older one. */
function compareStates(a: StateAtReplica, b: StateAtReplica): number {
  const votes = (state: StateAtReplica): number => ('votes' in state && state.votes?.has) || 0;
  const since = (state: StateAtReplica): number =>
    ('since' in state ? state.since : undefined) ?? Number.MAX_SAFE_INTEGER;
  return votes(b) - votes(a) || since(a) - since(b);
}

/**
 * No replica that is up has the request. It may travel in a proposal or to a crashed replica, or lie there.
 */
function locateMissing(
  { source: { run, frame } }: RequestReader,
  request: Request,
  states: RequestRow['states'],
  notes: readonly RequestNote[],
): Summary {
  const holdsIt = (digest: Digest | null): boolean => {
    if (digest === requestDigest(request)) return true;
    const value = digest === null ? undefined : run.recording.log.values.names.findOwn(digest, frame.cursor);
    return value?.requests?.some((other) => sameRequest(other, request)) === true;
  };
  const carriers = frame.inFlight.filter(({ summary }) =>
    [summary.digest, ...(summary.carried ?? [])].some(holdsIt),
  );
  const ids: readonly ReplicaId[] = [...states.keys()];
  const receivers = ids.filter((id) => carriers.some(({ to }) => to === id));
  if (receivers.length > 0) return { state: { kind: 'on-its-way' }, replicas: receivers };
  const crashed = ids.filter((id) => states[id]?.kind === 'down' && findContact(notes, id) !== undefined);
  return { state: { kind: crashed.length > 0 ? 'down' : 'lost' }, replicas: crashed };
}

/** Undefined once the proposal has left the liar, or another replica has the request in a place. */
function findHeldBack(
  reader: RequestReader,
  furthest: Summary,
  notes: readonly RequestNote[],
): Summary | undefined {
  const note = notes.findLast((other) => other.kind === 'held-back');
  if (note === undefined || isDone(furthest.state)) return undefined;
  const { replica, until, messageId } = note;
  if (furthest.state.kind === 'proposed' && furthest.replicas.some((id) => id !== replica)) return undefined;
  const { at, inFlight } = reader.source.frame;
  const flight = inFlight.find(({ id }) => id === messageId);
  const isAtLiar = flight !== undefined && (until === null ? flight.atSender : at < until);
  if (!isAtLiar) return undefined;
  const since = reader.timeOf(note);
  return { state: { kind: 'held-back', since, ...(until !== null && { until }) }, replicas: [replica] };
}
