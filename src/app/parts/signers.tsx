/**
 * The signers of a certificate as a row of boxes: the position stands for the replica, the texture for the
 * value, the shape for how the signature is known.
 */

import type { RingSegment } from '../../core/kernel/present.ts';
import type { CertificateInspection } from '../../session/inspection/inspect-certificate.ts';
import { endpointName } from '../format/names.ts';
import { useNamed } from '../widgets/names.ts';
import './signers.css';

/** One box per replica, in ring order. */
export function Seats({ certificate }: { readonly certificate: Pick<CertificateInspection, 'segments'> }) {
  const named = useNamed();
  const seats = certificate.segments.map((segment, id) => ({ name: endpointName(id), segment }));
  return (
    <ol className="actions">
      {seats.map(({ name, segment }) => (
        <li key={name} className="flex-column">
          <SeatBox segment={segment} word={segmentWords[segment]} />
          <span>{named(name)}</span>
        </li>
      ))}
    </ol>
  );
}

export function SeatBox({ segment, word }: { readonly segment: RingSegment; readonly word: string }) {
  return (
    <span className={`insp-seat is-${segment}`} title={word}>
      <span className="visually-hidden">{word}</span>
    </span>
  );
}

const segmentWords: Readonly<Record<RingSegment, string>> = {
  none: 'not in it',
  heard: 'signed, received from it',
  own: 'its own signature',
  certified: 'signed, known from a certificate',
  other: 'signed another value',
  double: 'signed two values',
};
