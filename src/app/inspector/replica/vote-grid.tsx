/**
 * The votes that a replica holds, as a table with a row per phase and a lamp per sender, like the rings of
 * its glyph. A lamp with a bar means that the sender signed two values.
 */

import type { Ring, RingSegment } from '../../../core/kernel/present.ts';
import type { Cell } from '../../../core/scenario/formats/csv.ts';
import { pluralOf } from '../../../core/text/names.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { endpointName, endpointNames } from '../../format/names.ts';
import { valueName } from '../../format/payments.ts';
import { valueColour } from '../../format/value-colours.ts';
import { createLetterLookup, letterOfValue } from '../../format/values.ts';
import { CsvButton, type DataTable } from '../../parts/export/csv-button.tsx';
import { SeatBox } from '../../parts/signers.tsx';
import { ValueChip } from '../../parts/value-chip.tsx';
import { useNamed } from '../../widgets/names.ts';
import { TableHead } from '../../widgets/table-head.tsx';

interface VoteGridProps {
  readonly frame: Frame;
  readonly replica: number;
}

/** Most slots shown; the newest are kept. */
const maxSlots = 16;

export function VoteGrid({ frame, replica }: VoteGridProps) {
  const named = useNamed();
  const glyph = frame.replicas[replica]?.glyph ?? null;
  const seats = frame.replicas.map(({ id }) => id);
  const letters = createLetterLookup(frame);
  const slots = (glyph?.slots ?? [])
    .filter(({ rings }) => rings.some(isDrawn))
    .slice(-maxSlots)
    .map((held) => ({
      ...held,
      letter: held.digest && letterOfValue(frame, letters, held.slot, held.digest),
    }));
  return (
    <section className="insp-section">
      <h3>Votes that {named(endpointName(replica))} holds</h3>
      {slots.length === 0 ? (
        <p className="hint">{named(emptyWords(glyph === null, frame.replicas.length))}</p>
      ) : (
        <div className="table-scroll">
          <table className="table centred insp-log">
            <TableHead
              names={[frame.task ? 'phase' : 'slot and phase', ...seats.map(endpointName), 'votes'].map(
                named,
              )}
            />
            {slots.map(({ slot, digest, rings, letter }) => (
              <tbody key={slot} data-colour={valueColour(frame, letter)}>
                <tr>
                  <th scope="rowgroup" colSpan={seats.length + 2}>
                    <strong>{named(frame.task ? 'For' : `Slot ${slot}:`)}</strong>{' '}
                    {letter && !frame.task && <ValueChip name={letter} />}{' '}
                    {named(valueName(digest, frame.payments))}
                  </th>
                </tr>
                {rings.map((ring) => (
                  <Lamps key={ring.label} ring={ring} seats={seats} />
                ))}
              </tbody>
            ))}
          </table>
          <CsvButton name={`Votes at ${endpointName(replica)}`} data={() => votesTable(frame, replica)} />
        </div>
      )}
      {glyph?.change && (
        <p>
          It is moving to {named(`${glyph.viewWord ?? 'view'} ${glyph.change.target}`)}, and holds{' '}
          {glyph.change.ring.count} of {glyph.change.ring.threshold} {pluralOf(glyph.change.ring.label)}.
        </p>
      )}
    </section>
  );
}

function Lamps({ ring, seats }: { readonly ring: Ring; readonly seats: readonly number[] }) {
  const named = useNamed();
  const { label, segments, count, threshold } = ring;
  const contradicting = seats.filter((id) => segments[id] === 'double');
  return (
    <tr>
      <th scope="row">
        {named(label)}
        {contradicting.length > 0 && (
          <span className="insp-was">{named(endpointNames(contradicting))}: two values, both kept</span>
        )}
      </th>
      {seats.map((id) => (
        <td key={id}>
          <SeatBox segment={segments[id] ?? 'none'} word={lampWords[segments[id] ?? 'none']} />
          {ring.weights && <div className="hint">×{ring.weights[id]}</div>}
        </td>
      ))}
      <td className="is-number">
        {count >= threshold ? <strong>{threshold}</strong> : count}/{threshold}
        {count > threshold && `, ${count - threshold} more`}
      </td>
    </tr>
  );
}

function isDrawn({ segments }: Ring): boolean {
  return segments.length > 0;
}

function emptyWords(isDown: boolean, replicas: number): string {
  if (isDown) return 'Its votes are hidden, because it is down or you see only what another replica knows.';
  return replicas > 31
    ? 'With more than 31 replicas, open a cell of the log to see the individual votes.'
    : 'It holds no votes for an open slot.';
}

const lampWords: Readonly<Record<RingSegment, string>> = {
  none: 'not heard',
  heard: 'heard from it',
  own: 'its own',
  certified: 'known from a certificate',
  other: 'for another value',
  double: 'two values',
};

/** The votes that a replica holds as rows for CSV. */
export function votesTable(frame: Frame, replica: number): DataTable {
  const slots = frame.replicas[replica]?.glyph?.slots ?? [];
  return {
    columns: ['slot', 'digest', 'type', 'sender', 'vote'],
    rows: slots.flatMap(({ slot, digest, rings }) =>
      rings.flatMap(({ label, segments }) =>
        segments.map((segment, id): readonly Cell[] => [slot, digest, label, endpointName(id), segment]),
      ),
    ),
  };
}
