/** What the picture shows and the caption leaves out: the replicas' phases, and the messages in flight. */

import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { ReplicaGlyph } from '../../../core/kernel/present.ts';
import { endpointNames, plural, sentenceCase, wholeSentence } from '../../../core/text/names.ts';
import { focusSlot } from '../focus.ts';
import type { Frame } from '../frame.ts';
import { decisionWords } from './decisions.ts';
import { formatFlights } from './flights.ts';
import { phaseWord } from './glyphs.ts';

/** "At slot 1 R0 to R3 are prepared. 12 COMMITs are on the way." */
export function describeState(frame: Frame): string {
  const flights = inFlightWords(frame);
  return flights === '' ? phasesSentence(frame) : `${phasesSentence(frame)} ${wholeSentence(flights)}`;
}

/** A replica knows what it sent, but not whether that is still in flight. */
function inFlightWords({ inFlight, viewer }: Frame): string {
  const isSingle = inFlight.length === 1;
  if (inFlight.length === 0) return viewer === undefined ? 'nothing is on its way' : '';
  if (viewer !== undefined)
    return `${formatFlights(inFlight)} ${isSingle ? 'was' : 'were'} sent by R${viewer}`;
  return `${formatFlights(inFlight)} ${isSingle ? 'is' : 'are'} on the way`;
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
    if (!ofBlocks || isDown) return `${span(ids, frame)} ${are(ids)} ${word}`;
    return `${word === 'waiting' ? 'awaited' : word} at ${span(ids, frame)}`;
  });
  return ofBlocks ? `slot ${slot} is ${parts.join(', ')}` : `at slot ${slot} ${parts.join(', ')}`;
}

/** The phase in a form that fits after "is". */
function describePhase(glyph: ReplicaGlyph, slot: number): string {
  const word = phaseWord(glyph, slot);
  if (glyph.change?.target === glyph.view) return `changing ${word}`;
  return word === glyph.mode ? `in ${word}` : word;
}

/** "R0 to R3" for three or more in a row, otherwise names. Display names may have no order. */
function span(ids: readonly number[], { names }: Frame): string {
  const [first = 0] = ids;
  const inRow = !names?.replicas?.[first] && ids.every((id, index) => id === first + index);
  return inRow && ids.length > 2 ? `R${first} to R${first + ids.length - 1}` : endpointNames(ids);
}
