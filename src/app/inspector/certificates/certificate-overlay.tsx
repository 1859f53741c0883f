/**
 * Compares two certificates: the replicas that signed both, the arithmetic that proves there must be some,
 * and the conclusion.
 */
import type { Frame } from '../../../session/frames/frame.ts';
import { endpointName } from '../../format/names.ts';
import { valueName } from '../../format/payments.ts';
import { certificateName } from '../../format/quorums.ts';
import { createLetterLookup, valueKey } from '../../format/values.ts';
import { CsvButton, type DataTable } from '../../parts/export/csv-button.tsx';
import { SeatBox } from '../../parts/signers.tsx';
import { usePayments, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { TableHead } from '../../widgets/table-head.tsx';
import { intersectCertificates, type KeptCertificate, signersOf, votedValue } from './quorums.ts';

interface CertificateOverlayProps {
  readonly kept: KeptCertificate;
  readonly now: KeptCertificate;
  /** Absent if the first certificate was not put aside by the reader. */
  readonly onForget?: () => void;
}

export function CertificateOverlay({ kept, now, onForget }: CertificateOverlayProps) {
  const info = useUi((state) => state.info);
  const letters = useLetters(kept, now);
  if (info === null) return null;
  const { replicas, faults, protocol } = info;
  const found = intersectCertificates(kept.certificate, now.certificate, replicas, faults, protocol.viewWord);
  const seats = Array.from({ length: info.replicas }, (_, id) => id);
  const differ = votedValue(kept.certificate) !== votedValue(now.certificate);
  return (
    <>
      <div className="table-scroll">
        <table className="table insp-overlay">
          <TableHead names={[null, ...seats.map(endpointName)]} />
          <tbody>
            <SeatRow row={kept} seats={seats} letter={letters[0]} segment="heard" />
            <SeatRow row={now} seats={seats} letter={letters[1]} segment={differ ? 'other' : 'heard'} />
            <tr>
              <th scope="row">in both</th>
              {seats.map((id) => (
                <td key={id}>{found.both.includes(id) ? '▲' : ''}</td>
              ))}
            </tr>
          </tbody>
        </table>
        <CsvButton name="Two certificates" data={() => signaturesTable([kept, now])} />
      </div>
      <p className="insp-sum">
        <strong>{found.sum}</strong>
      </p>
      <p>{found.conclusion}</p>
      {onForget !== undefined && <Button onClick={onForget}>Forget the kept one</Button>}
    </>
  );
}

/** The letters used on the stage; empty if the slot is not contested. */
function useLetters(kept: KeptCertificate, now: KeptCertificate): readonly [string, string] {
  const contested = useUi((state) => state.frame?.contested ?? NONE);
  const letterOf = ({ certificate }: KeptCertificate): string | null => {
    const key = valueKey(certificate.slot, votedValue(certificate));
    return createLetterLookup({ contested }).get(key) ?? null;
  };
  return [letterOf(kept) ?? '', letterOf(now) ?? ''];
}

const NONE: Frame['contested'] = [];

interface SeatRowProps {
  readonly row: KeptCertificate;
  readonly seats: readonly number[];
  /** Letter of the certificate's value; may be empty. */
  readonly letter: string;
  /** A second value is striped. */
  readonly segment: 'heard' | 'other';
}

function SeatRow({ row, seats, letter, segment }: SeatRowProps) {
  const signers = signersOf(row.certificate);
  const name = valueName(votedValue(row.certificate), usePayments());
  return (
    <tr>
      <th scope="row">
        {certificateName(row.certificate)}, {letter} {name}, {row.holder}
      </th>
      {seats.map((id) => (
        <td key={id}>
          {signers.includes(id) ? (
            <SeatBox segment={segment} word={`signed ${letter}`} />
          ) : (
            <SeatBox segment="none" word="not in it" />
          )}
        </td>
      ))}
    </tr>
  );
}

/** The signatures of certificates as rows for CSV. */
export function signaturesTable(certificates: readonly KeptCertificate[]): DataTable {
  return {
    columns: ['certificate', 'holder', 'slot', 'signer', 'digest'],
    rows: certificates.flatMap(({ certificate, holder }) =>
      certificate.votes.map(({ signer, digest }) => [
        certificateName(certificate),
        holder,
        certificate.slot,
        endpointName(signer),
        digest,
      ]),
    ),
  };
}
