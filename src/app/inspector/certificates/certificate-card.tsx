/**
 * One certificate: its signers in ring order, their votes in words, and a comparison with a certificate that
 * was kept.
 */

import type { CertificateInspection } from '../../../session/inspection/inspect-certificate.ts';
import { endpointName, formatCount, sentenceCase } from '../../format/names.ts';
import { certificateName, quorumSentence, weightedQuorumSentence } from '../../format/quorums.ts';
import { Seats } from '../../parts/signers.tsx';
import { ValueLetter } from '../../parts/value-letter.tsx';
import { usePayments, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { CertificateOverlay } from './certificate-overlay.tsx';
import { type KeptCertificate, signersOf, signerWeight, voteText } from './quorums.ts';

interface CertificateCardProps extends KeptCertificate {
  readonly kept: KeptCertificate | null;
  readonly onKeep: (kept: KeptCertificate | null) => void;
}

export function CertificateCard({ certificate, holder, kept, onKeep }: CertificateCardProps) {
  const named = useNamed();
  const info = useUi((state) => state.info);
  const payments = usePayments();
  if (info === null) return null;
  const { replicas, faults } = info;
  const { votes } = certificate;
  return (
    <>
      <section className="insp-section">
        <div className="insp-title flex-line">
          <h2>{named(sentenceCase(certificateName(certificate)))}</h2>
        </div>
        <p className="hint">{named(holder)}</p>
        <Seats certificate={certificate} />
        <Sum certificate={certificate} replicas={replicas} faults={faults} />
      </section>
      <section className="insp-section">
        <h3>Signed statements</h3>
        {votes.length === 0 && <p className="hint">No replica has signed yet.</p>}
        <ul className="stack">
          {votes.map((vote) => (
            <li key={`${vote.signer}${vote.phase}${vote.digest}`}>
              <strong>{named(endpointName(vote.signer))}</strong> {named(voteText(vote, payments))}{' '}
              <ValueLetter slot={vote.slot} digest={vote.digest} />
            </li>
          ))}
        </ul>
      </section>
      <section className="insp-section">
        <h3>Two certificates</h3>
        {kept === null ? (
          <>
            <p className="hint">
              Keep this certificate and open another one to see which replicas signed both.
            </p>
            <Button onClick={() => onKeep({ certificate, holder })}>Keep for comparison</Button>
          </>
        ) : (
          <CertificateOverlay kept={kept} now={{ certificate, holder }} onForget={() => onKeep(null)} />
        )}
      </section>
    </>
  );
}

interface SumProps {
  readonly certificate: CertificateInspection;
  readonly replicas: number;
  readonly faults: number;
}

/** The number of signatures, the number needed, and the reason for that number. */
function Sum({ certificate, replicas, faults }: SumProps) {
  const { threshold, reached, members } = certificate;
  const count = signerWeight(certificate);
  const total = members?.total ?? replicas;
  if (reached && count < threshold) {
    return (
      <p>
        <strong>{formatCount(signersOf(certificate).length, 'signature')}</strong>. This step needs no quorum.
      </p>
    );
  }
  return (
    <>
      <p>
        <strong>
          {count} of {threshold} needed
        </strong>
        , {total} {members ? 'votes' : 'replicas'} in all:{' '}
        {count >= threshold ? 'enough' : `${threshold - count} missing`}
      </p>
      <p className="hint">
        {members ? weightedQuorumSentence(threshold, members) : quorumSentence(threshold, total, faults)}
      </p>
    </>
  );
}
