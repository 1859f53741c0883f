/**
 * Compares two certificates: the replicas that signed both, the arithmetic that proves there must be some,
 * and the conclusion.
 */

import { endpointName } from '../../format/names.ts';
import { valueName } from '../../format/payments.ts';
import { certificateName } from '../../format/quorums.ts';
import { CsvButton, type DataTable } from '../../parts/export/csv-button.tsx';
import { SeatBox } from '../../parts/signers.tsx';
import { useLetter } from '../../parts/value-letter.tsx';
import { usePayments, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { TableHead } from '../../widgets/table-head.tsx';
import { intersectCertificates, type KeptCertificate, signersOf, votedValue } from './quorums.ts';

interface CertificateOverlayProps {
  readonly kept: KeptCertificate;
  readonly now: KeptCertificate;
  /** Absent if the first certificate was not put aside by the reader. */
  readonly onForget?: () => void;
}

export function CertificateOverlay({ kept, now, onForget }: CertificateOverlayProps) {
  const named = useNamed();
  const info = useUi((state) => state.info);
  if (info === null) return null;
  const { replicas, faults, protocol } = info;
  const found = intersectCertificates(kept.certificate, now.certificate, replicas, faults, protocol.viewWord);
  const seats = Array.from({ length: info.replicas }, (_, id) => id);
  const differ = votedValue(kept.certificate) !== votedValue(now.certificate);
  return (
    <>
      <div className="table-scroll">
        <table className="table centred">
          <TableHead names={[null, ...seats.map(endpointName)].map(named)} />
          <tbody>
            <SeatRow row={kept} seats={seats} segment="heard" />
            <SeatRow row={now} seats={seats} segment={differ ? 'other' : 'heard'} />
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
      <p>
        <strong>{named(found.sum)}</strong>
      </p>
      <p>{named(found.conclusion)}</p>
      {onForget !== undefined && <Button onClick={onForget}>Stop comparing</Button>}
    </>
  );
}

interface SeatRowProps {
  readonly row: KeptCertificate;
  readonly seats: readonly number[];
  /** A second value is striped. */
  readonly segment: 'heard' | 'other';
}

function SeatRow({ row, seats, segment }: SeatRowProps) {
  const named = useNamed();
  const signers = signersOf(row.certificate);
  const letter = useLetter(row.certificate.slot, votedValue(row.certificate)) ?? '';
  const name = valueName(votedValue(row.certificate), usePayments());
  return (
    <tr>
      <th scope="row">
        {named(certificateName(row.certificate))}, {letter} {named(name)}, {named(row.holder)}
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
