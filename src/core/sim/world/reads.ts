/**
 * Finds a place in the decided log for each read that was answered outside it (Herlihy and Wing 1990). A read
 * must fit a state that is no older than any request that was answered before the read was sent. The oldest
 * such state leaves later reads the most room, so no search is needed.
 */
import type { Application } from '../../kernel/application.ts';
import { clientNumber, type Hex, type Slot } from '../../kernel/ids.ts';
import { type IntMap, lookUp, withEntry } from '../../kernel/maps/int-map.ts';
import { answerRead, balanceIn, isRead } from '../../kernel/reads.ts';
import type { ClientEvent } from '../../kernel/trace.ts';
import type { Violation } from '../../kernel/verdicts/always.ts';
import { type SentRequest, toldWords } from '../properties/words.ts';
import { type LogEntry, type ReferenceLogs, stateAfter } from './reference-log.ts';
import { type RequestResults, resultsOf } from './results.ts';

export interface ClientHistory extends ReferenceLogs {
  results: RequestResults;
  /** The last slot that an answered request has seen. */
  seenSlot: Slot;
  /** By client number: its last request, with `seenSlot` at the time when it was sent. */
  lastRequests: IntMap<SentRequest & { readonly since: Slot }> | undefined;
}

/** A reason names at most this many balances. */
const maxNamed = 3;

/** Records what a client sent or accepted. Returns a violation if it accepted a read that fits no state. */
export function followClient(
  application: Application,
  history: ClientHistory,
  { client, action }: ClientEvent,
): Violation | null {
  const number = clientNumber(client);
  if (action.kind === 'submitted') {
    const sent = {
      client,
      timestamp: action.timestamp,
      operation: action.operation,
      since: history.seenSlot,
    };
    history.lastRequests = withEntry(history.lastRequests, number, sent, history.owner);
  }
  const request = lookUp(history.lastRequests, number);
  if (action.kind !== 'received' || action.accepted === null || request === undefined) return null;
  const { result, voters } = action.accepted;
  const known = resultsOf(history.results, client, request.timestamp);
  const ordered = known.find(({ final }) => final);
  const see = (slot: Slot = 0): null => {
    history.seenSlot = Math.max(history.seenSlot, slot);
    return null;
  };
  if (!isRead(request.operation)) return see((ordered ?? known[0])?.slot);
  // A read in the log takes the state before its slot.
  if (ordered !== undefined) return see(ordered.slot - 1);
  const possible = new Set<Hex>();
  for (const entry of possiblePlaces(history, request.since)) {
    const answer = answerRead(application, request.operation, stateAfter(application, entry));
    if (answer === result) return see(entry?.slot);
    possible.add(answer);
  }
  const balances = [...possible].slice(0, maxNamed).map(balanceIn).join(', then ');
  const truth = `${balances}${possible.size > maxNamed ? ' and so on' : ''}`;
  const told = toldWords(application, request, action.accepted);
  return { replicas: voters, because: `${told}, but from the question to the answer it held ${truth}.` };
}

/** The logs that end in the slot `since` or in a later request, shortest first. */
function possiblePlaces({ honestLog, liarLog }: ReferenceLogs, since: Slot): readonly (LogEntry | null)[] {
  // A leader that lies may be the first to know of a decision.
  let common = liarLog;
  while (common !== null && common.slot > (honestLog?.slot ?? 0)) common = common.previous;
  let entry = common === honestLog ? liarLog : honestLog;
  const later: LogEntry[] = [];
  for (; entry !== null && entry.slot > since; entry = entry.previous)
    if (entry.execute.length > 0) later.push(entry);
  return [entry, ...later.reverse()];
}
