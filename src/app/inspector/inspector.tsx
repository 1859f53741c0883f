/**
 * The views Replica and Evidence: details of the selected replica, message or certificate at the playhead.
 * The engine supplies the details on demand; the page does not store them.
 */
import { useState } from 'react';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import type { Selection } from '../store/state/selection.ts';
import type { KeptCertificate } from './certificates/quorums.ts';
import { type CertificatePlace, EvidenceTab } from './evidence/evidence-tab.tsx';
import { ReplicaTab } from './replica/replica-tab.tsx';
import './inspector.css';

/** A log cell whose certificate is open. Selecting anything else closes it. */
interface OpenCertificate {
  readonly place: CertificatePlace;
  readonly during: Selection | null;
}

export function Inspector() {
  const isEvidence = useUi((state) => state.side === 'evidence');
  const selection = useUi((state) => state.selection);
  const { showSide } = useActions();
  const [certificate, setCertificate] = useState<OpenCertificate | null>(null);
  const [kept, setKept] = useState<KeptCertificate | null>(null);
  const open = certificate !== null && certificate.during === selection ? certificate.place : null;
  const show = (place: CertificatePlace) => {
    setCertificate({ place, during: selection });
    showSide('evidence');
  };
  const close = () => {
    setCertificate(null);
    showSide('replica');
  };
  if (!isEvidence) return <ReplicaTab onCertificate={show} />;
  return <EvidenceTab certificate={open} kept={kept} onKeep={setKept} onClose={close} />;
}
