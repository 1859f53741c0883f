/** Sums up the states of a request at all replicas, and at its client, in one state. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Frame } from '../../frames/frame.ts';
import {
  isSameRequest,
  type RequestRow,
  type RequestState,
  type StateAtReplica,
} from '../../frames/requests.ts';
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
  states: RequestRow['states'],
  notes: readonly RequestNote[],
): Summary {
  const { run, frame } = reader.source;
  const furthest = findFurthest(frame, states) ?? locateMissing(reader, states, notes);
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
  const all = states.flatMap((state, id) => (state === null ? [] : { state, id }));
  const trusted = all.filter(({ state, id }) => !isDone(state) || replicas[id]?.behaviour === 'honest');
  for (const candidates of [trusted, all]) {
    for (const kind of PROGRESS) {
      const found = candidates.filter(({ state }) => state.kind === kind);
      const [first] = found.toSorted((a, b) => compareStates(a.state, b.state));
      if (first) return { state: first.state, replicas: found.map(({ id }) => id) };
    }
  }
  return undefined;
}

/** Of two states of one kind, the one with more votes comes first, or else the older one. */
function compareStates(a: StateAtReplica, b: StateAtReplica): number {
  const votes = (state: StateAtReplica): number => ('votes' in state && state.votes?.has) || 0;
  const since = (state: StateAtReplica): number =>
    ('since' in state ? state.since : undefined) ?? Number.MAX_SAFE_INTEGER;
  return votes(b) - votes(a) || since(a) - since(b);
}

/** No replica that is up has the request. It may still travel in a proposal, or lie with a crashed one. */
function locateMissing(
  { source: { run, frame } }: RequestReader,
  states: RequestRow['states'],
  notes: readonly RequestNote[],
): Summary {
  const [sent] = notes;
  const holdsIt = (digest: string | null): boolean => {
    const value = digest === null ? undefined : run.recording.log.values.names.findOwn(digest, frame.cursor);
    return (
      value?.requests?.some((request) => sent !== undefined && isSameRequest(request, sent.request)) === true
    );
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
