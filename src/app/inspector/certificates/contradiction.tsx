/**
 * Shows a broken promise as two certificates of the replicas that contradict each other. They come from the
 * first column of the replicas' logs in which both certificates are complete and have different values.
 */

import type { ReactNode } from 'react';
import type { EngineApi } from '../../../engine/engine.ts';
import type { Broken } from '../../../session/frames/frame.ts';
import type { CertificateInspection } from '../../../session/inspection/inspect-certificate.ts';
import { endpointName, endpointNames } from '../../format/names.ts';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { useNamed } from '../../widgets/names.ts';
import { CertificateOverlay } from './certificate-overlay.tsx';
import { type KeptCertificate, signersOf, signerWeight, votedValue } from './quorums.ts';

/** More columns than any log has. */
const MAX_COLUMNS = 8;

type CertificatePair = readonly [KeptCertificate, KeptCertificate];

interface ContradictionProps {
  readonly broken: Broken;
  /** The event that broke the promise. It is folded if two certificates explain the contradiction. */
  readonly children: ReactNode;
}

export function Contradiction({ broken, children }: ContradictionProps) {
  const run = useRunKey();
  const asked = useAsk(`${broken.property}/${broken.event}|${run}`, async (engine) => ({
    pair: await findContradiction(engine, broken),
  }));
  if (asked.value === null && asked.problem === null) return <p className="hint insp-section">Reading …</p>;
  const pair = asked.value?.pair ?? null;
  if (pair === null) return children;
  return (
    <>
      <section className="insp-section">
        <h3>The two certificates</h3>
        <CertificateOverlay kept={pair[0]} now={pair[1]} />
        <Liars pair={pair} />
      </section>
      <details className="insp-section">
        <summary>The event that violated the guarantee</summary>
        {children}
      </details>
    </>
  );
}

/** Names the liars among the replicas that signed both certificates. No replica can know this. */
function Liars({ pair }: { readonly pair: CertificatePair }) {
  const named = useNamed();
  const frame = useUi((state) => state.frame);
  if (frame === null || frame.viewer !== undefined) return null;
  const both = signersOf(pair[0].certificate).filter((id) => signersOf(pair[1].certificate).includes(id));
  const liars = both.filter((id) => frame.replicas[id]?.behaviour !== 'honest');
  if (liars.length === 0) return null;
  const who =
    liars.length === both.length
      ? 'Every replica in both certificates lies'
      : 'Of the replicas in both certificates, these lie';
  return (
    <p>
      {who}: {named(endpointNames(liars))}.
    </p>
  );
}

/** Null if the logs contain no such pair, because the promise was about something else. */
export async function findContradiction(
  engine: Pick<EngineApi, 'certificate'>,
  { replicas, slot, event }: Broken,
): Promise<CertificatePair | null> {
  const [first, second] = replicas;
  if (first === undefined || second === undefined || slot === null) return null;
  for (let column = 0; column < MAX_COLUMNS; column += 1) {
    const ask = (replica: number) => engine.certificate(event + 1, replica, slot, column);
    const [a, b] = await Promise.all([ask(first), ask(second)]);
    if ('problem' in a || 'problem' in b) return null;
    if (!isComplete(a) || !isComplete(b) || votedValue(a) === votedValue(b)) continue;
    return [heldBy(first, a), heldBy(second, b)];
  }
  return null;
}

function isComplete(certificate: CertificateInspection): boolean {
  return signerWeight(certificate) >= certificate.threshold;
}

function heldBy(replica: number, certificate: CertificateInspection): KeptCertificate {
  return { certificate, holder: `held by ${endpointName(replica)}` };
}
