/**
 * Announces each move to screen readers in one sentence: the delivery or the distance, what arrived, the
 * replicas' phases, and what is in flight. The text is made from the two frames, so it matches the picture.
 * Only a broken promise takes more than one sentence.
 */

import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { ReplicaGlyph } from '../../../core/kernel/present.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import {
  endpointNames,
  formatCount,
  groupDigits,
  joinWithAnd,
  plural,
  pluralOf,
  sentenceCase,
  wholeSentence,
} from '../../../core/text/names.ts';
import { waitingShort } from '../../../core/text/waiting.ts';
import { brokenHere } from '../../frames/broken-here.ts';
import { focusSlot } from '../../frames/focus.ts';
import type { Flight, Frame } from '../../frames/frame.ts';
import type { StopReason } from '../../frames/stop.ts';
import { decisionWords } from '../../frames/text/decisions.ts';
import { phaseWord } from '../../frames/text/glyphs.ts';
import { spokenBroken } from '../../frames/text/verdicts.ts';
import { acceptedResults, answeredWords, type MarkedRun, moveSummary, roundSummary } from './moves.ts';
import { stopWords } from './stops.ts';

/** Where a move led, and what happened on the way. */
interface MoveResult {
  readonly frame: Frame;
  readonly info: MarkedRun & { readonly start?: number };
  /** Why the move missed its goal; null if it did not. */
  readonly stopped: StopReason | null;
  readonly taken?: readonly TypeCount[];
  readonly round?: number;
}

/** The announcement after a move; the reason if the playhead did not move. */
export function spokenArrival(before: Frame, moved: MoveResult, move: { readonly kind: string }): string {
  const { frame: after, stopped } = moved;
  const broken = brokenHere(after);
  if (broken !== null) return `${spokenBroken(broken, after)} ${phasesSentence(after)}`;
  if (stopped !== null && after.cursor === before.cursor) return wholeSentence(stopWords(stopped));
  if (after.cursor < before.cursor) {
    // A search backwards without a result ends at the start.
    const start = after.cursor === (moved.info.start ?? 0) ? 'the start, ' : '';
    return `Back at ${start}${place(after)}: ${stateWords(after)}.`;
  }
  if (move.kind === 'step' && after.line !== null) return after.line.sentence;
  return move.kind === 'round' ? roundSpoken(before, moved) : farSpoken(before, moved);
}

/** "Delivery 3: 9 PREPAREs arrived; at slot 1 R0 to R3 are prepared; 12 COMMITs are on the way." */
function roundSpoken(before: Frame, moved: MoveResult): string {
  const { frame: after, info, round } = moved;
  const clauses = [
    arrivals(before, moved),
    ...roundSummary(info, before.cursor, after.cursor),
    ...answers(before, moved),
    stateWords(after),
  ].filter((part) => part !== '');
  const whole = `${clauses.join('; ')}.`;
  return round === undefined ? sentenceCase(whole) : `Delivery ${groupDigits(round)}: ${whole}`;
}

/** "From event 2 (20 ms) to event 30 (100 ms): slot 1 was committed; 9 PREPAREs … arrived; …" */
function farSpoken(before: Frame, moved: MoveResult): string {
  const { frame: after, info } = moved;
  const clauses = [
    ...moveSummary(info, before.cursor, after.cursor),
    ...answers(before, moved),
    arrivals(before, moved),
    stateWords(after),
  ].filter((part) => part !== '');
  return `From ${place(before)} to ${place(after)}: ${clauses.join('; ')}.`;
}

/** "event 1,204 (60 ms)" */
function place({ cursor, at }: Frame): string {
  return `event ${groupDigits(cursor)} (${inMs(at)})`;
}

/** What was delivered. If the engine has not counted it, this is what is not in flight any more. */
function arrivals(before: Frame, { frame: after, taken }: MoveResult): string {
  const left = new Set(after.inFlight.map((flight) => flight.id));
  const gone = before.inFlight.filter((flight) => !left.has(flight.id));
  const arrived = taken ?? countByType(gone);
  return arrived.length === 0 ? '' : `${listedCounts(arrived)} arrived`;
}

/** The replicas' phases, the messages in flight, and what replicas wait for. */
function stateWords(frame: Frame): string {
  const parts = [phases(frame), inFlightWords(frame), ...blockedWords(frame)];
  return parts.filter((part) => part !== '').join('; ');
}

/** A replica knows what it sent, but not whether that is still in flight. */
function inFlightWords({ inFlight, viewer }: Frame): string {
  const isSingle = inFlight.length === 1;
  if (inFlight.length === 0) return viewer === undefined ? 'nothing is on its way' : '';
  if (viewer !== undefined)
    return `${formatFlights(inFlight)} ${isSingle ? 'was' : 'were'} sent by R${viewer}`;
  return `${formatFlights(inFlight)} ${isSingle ? 'is' : 'are'} on the way`;
}

/** "R1 to R3 wait: request 6 of c0 needs the PRE-PREPARE of R0", grouped by what is missing. */
function blockedWords({ blocked, replicas }: Frame): readonly string[] {
  const waiting = groupBy(blocked, (id) => {
    const reason = replicas[id]?.waiting;
    return reason == null ? '' : waitingShort(reason);
  });
  return [...waiting].map(([why, ids]) => `${span(ids)} ${plural(ids.length, 'waits', 'wait')}: ${why}`);
}

/** After an act or an undo: the sentence of the last event. */
export function actSpoken({ frame }: { readonly frame: Frame | null }): string {
  return frame?.act ?? frame?.line?.sentence ?? 'At the start.';
}

/** The sentences of one act; after the first three only the number of the others. */
export function partsSpoken(clauses: readonly string[]): string {
  const more = clauses.length - 3;
  return [...clauses.slice(0, 3), ...(more > 0 ? [`And ${more} more.`] : [])].join(' ');
}

/** After opening a session or moving to another place of the run. */
export function placeSpoken(frame: Frame, title: string | null): string {
  const opened = title === null ? `At ${place(frame)}` : `“${title}” is open`;
  const broken = brokenHere(frame);
  if (broken !== null) return `${opened}. ${spokenBroken(broken, frame)} ${phasesSentence(frame)}`;
  return `${opened}: ${stateWords(frame)}.`;
}

/** "9 PREPAREs and 1 REPLY" */
export function formatFlights(flights: readonly Pick<Flight, 'summary'>[]): string {
  return listedCounts(countByType(flights));
}

interface TypeCount {
  readonly type: string;
  readonly count: number;
}

/** Most message types named in one sentence. */
const TYPES_NAMED = 5;

function listedCounts(counts: readonly TypeCount[]): string {
  const named = counts
    .slice(0, TYPES_NAMED)
    .map(({ type, count }) => formatCount(count, type, pluralOf(type)));
  const others = counts.slice(TYPES_NAMED).reduce((sum, { count }) => sum + count, 0);
  const parts = others === 0 ? named : [...named, formatCount(others, 'other')];
  return parts.length === 0 ? 'nothing' : joinWithAnd(parts);
}

function countByType(flights: readonly Pick<Flight, 'summary'>[]): readonly TypeCount[] {
  const byType = groupBy(flights, ({ summary }) => summary.type);
  return [...byType].map(([type, { length }]) => ({ type, count: length }));
}

/** "At slot 1 R0 to R3 are prepared." */
export function phasesSentence(frame: Frame): string {
  return sentenceCase(`${phases(frame)}.`);
}

/**
 * "at slot 1 R0 to R3 are prepared", by phase of the focus slot. Protocols whose phases belong to blocks read
 * "slot 1 is notarised at R0 to R3". In a local view, only its own phase is known.
 */
function phases(frame: Frame): string {
  if (frame.task !== undefined) return decisionWords(frame);
  const slot = focusSlot(frame, null);
  const seen = frame.replicas.filter(({ id }) => frame.viewer === undefined || id === frame.viewer);
  const ofBlocks = seen.some(({ glyph }) => glyph?.phasesOf === 'block');
  const groups = groupBy(seen, ({ glyph, status }) => (glyph === null ? status : describePhase(glyph, slot)));
  const are = (ids: readonly number[]) => plural(ids.length, 'is', 'are');
  const parts = [...groups].map(([word, replicas]) => {
    const ids = replicas.map(({ id }) => id);
    const isDown = replicas[0].glyph === null;
    if (!ofBlocks || isDown) return `${span(ids)} ${are(ids)} ${word}`;
    return `${word === 'waiting' ? 'awaited' : word} at ${span(ids)}`;
  });
  return ofBlocks ? `slot ${slot} is ${parts.join(', ')}` : `at slot ${slot} ${parts.join(', ')}`;
}

/** The phase in a form that fits after "is". */
function describePhase(glyph: ReplicaGlyph, slot: number): string {
  const word = phaseWord(glyph, slot);
  if (glyph.change?.target === glyph.view) return `changing ${word}`;
  return word === glyph.mode ? `in ${word}` : word;
}

/** New answers, with outcomes unless a client has already sent its next request. */
function answers(before: Frame, { frame: after, info }: MoveResult): readonly string[] {
  const all = acceptedResults(info.marks, before.cursor, after.cursor);
  const clauses = outcomes(before, after);
  return clauses.length === all.length || all.length === 0 ? clauses : [answeredWords(all)];
}

/** "c0 is answered (paid: 2 equal replies)", for answers that are new since `before`. */
function outcomes(before: Frame, after: Frame): string[] {
  return after.clients.flatMap((client) => {
    const outcome = client.request?.outcome ?? null;
    const known = before.clients.find((earlier) => earlier.id === client.id)?.request;
    const isNews =
      outcome !== null && (known?.outcome !== outcome || known.timestamp !== client.request?.timestamp);
    return isNews ? [`${client.id} is answered (${outcome})`] : [];
  });
}

/** "R0 to R3" for three or more in a row, otherwise names. */
function span(ids: readonly number[]): string {
  const [first = 0] = ids;
  const inRow = ids.every((id, index) => id === first + index);
  return inRow && ids.length > 2 ? `R${first} to R${first + ids.length - 1}` : endpointNames(ids);
}
