/**
 * The Evidence tab: a message with its content and causes, or a certificate with its signers. A certificate
 * can be kept and compared with another one, which shows the replicas that two quorums share.
 */

import type { CertificateInspection } from '../../../session/inspection/inspect-certificate.ts';
import type { MessageInspection } from '../../../session/inspection/inspect-message.ts';
import { fateWords } from '../../../session/inspection/text/inspected.ts';
import { CardView, useCard } from '../../card/card-view.tsx';
import { endpointName, groupDigits, inMs, sentenceCase } from '../../format/names.ts';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useCursor, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { CertificateCard } from '../certificates/certificate-card.tsx';
import { Contradiction } from '../certificates/contradiction.tsx';
import type { KeptCertificate } from '../certificates/quorums.ts';
import { CauseTree } from './cause-tree.tsx';
import { EventCard } from './event-card.tsx';
import { FlightList } from './flight-list.tsx';
import { MessageActions } from './message-actions.tsx';

/** The log cell that holds a certificate. */
export interface CertificatePlace {
  readonly replica: number;
  readonly slot: number;
  readonly column: number;
}

interface EvidenceTabProps {
  readonly certificate: CertificatePlace | null;
  /** A certificate kept for comparison while the Inspector is open. */
  readonly kept: KeptCertificate | null;
  readonly onKeep: (kept: KeptCertificate | null) => void;
  readonly onClose: () => void;
}

export function EvidenceTab({ certificate, kept, onKeep, onClose }: EvidenceTabProps) {
  const selection = useUi((state) => state.selection);
  const broken = useUi((state) => state.frame?.broken);
  if (certificate !== null) {
    return <CertificateAt place={certificate} kept={kept} onKeep={onKeep} onClose={onClose} />;
  }
  if (selection?.kind === 'message') return <MessageAt id={selection.id} />;
  if (selection?.kind === 'event') {
    const card = <EventCard event={selection.event} />;
    return broken?.event === selection.event ? <Contradiction broken={broken}>{card}</Contradiction> : card;
  }
  return (
    <>
      <p className="insp-section">
        Choose a message, or a cell of a replica’s log, to see its evidence here.
      </p>
      <FlightList />
    </>
  );
}

function MessageAt({ id }: { readonly id: string }) {
  const named = useNamed();
  const cursor = useCursor();
  const run = useRunKey();
  const asked = useAsk(`${id}@${cursor}|${run}`, (engine) => engine.message(cursor, id));
  const { value: card } = useCard(id);
  if (asked.problem !== null) return <p className="hint insp-section">{named(asked.problem)}</p>;
  if (card === null || asked.value?.id !== id) return <p className="hint insp-section">Reading {id} …</p>;
  return (
    <>
      <section className="insp-section">
        <CardView card={card} />
        <p className="hint">{named(card.says)}</p>
      </section>
      <MessageDetails message={asked.value} />
    </>
  );
}

type CertificateAtProps = Omit<EvidenceTabProps, 'certificate'> & { readonly place: CertificatePlace };

function CertificateAt({ place, kept, onKeep, onClose }: CertificateAtProps) {
  const named = useNamed();
  const { replica, slot, column } = place;
  const cursor = useCursor();
  const run = useRunKey();
  const key = `${replica}/${slot}/${column}@${cursor}|${run}`;
  const asked = useAsk<CertificateInspection>(key, (engine) =>
    engine.certificate(cursor, replica, slot, column),
  );
  const holder = `held by ${endpointName(replica)}`;
  return (
    <>
      {asked.problem !== null && <p className="hint insp-section">{named(asked.problem)}</p>}
      {asked.value !== null && (
        <CertificateCard certificate={asked.value} holder={holder} kept={kept} onKeep={onKeep} />
      )}
      <div className="insp-section">
        <Button onClick={onClose}>Close the certificate</Button>
      </div>
    </>
  );
}

/** What the sandbox adds below the card of a message: acts, its way, its causes, and its raw fields. */
export function MessageDetails({ message }: { readonly message: MessageInspection }) {
  return (
    <>
      <section className="insp-section">
        <MessageActions message={message.id} />
        <dl className="name-values">
          <Fact name="status" value={sentenceCase(fateWords(message.fate))} />
          <Fact name="sent" value={inMs(message.sentAt)} />
          {message.upload && (
            <Fact name="uplink" value={`from ${inMs(message.upload.start)} to ${inMs(message.upload.end)}`} />
          )}
          {message.via?.[0] !== undefined && (
            <Fact name="via" value={message.via.map(endpointName).join(', ')} />
          )}
          {message.dueAt !== null && <Fact name="due" value={inMs(message.dueAt)} />}
          <Fact name="id" value={message.id} mono />
          <Fact name="size" value={`${groupDigits(message.bytes)} bytes`} />
          <Fact name="digest" value={message.digest} mono />
        </dl>
      </section>
      <section className="insp-section">
        <h3>Causes and effects</h3>
        <CauseTree
          causes={message.causes}
          self={`${message.id}: ${message.type}`}
          consequences={message.consequences}
        />
      </section>
      <section className="insp-section">
        <h3>All fields</h3>
        <dl className="insp-fields name-values divided small-text">
          {message.fields.map(({ name, value }) => (
            <div key={name}>
              <dt className="mono">{name}</dt>
              <dd>
                <pre className="mono">{value}</pre>
              </dd>
            </div>
          ))}
        </dl>
      </section>
    </>
  );
}

interface FactProps {
  readonly name: string;
  readonly value: string;
  readonly mono?: boolean;
}

function Fact({ name, value, mono = false }: FactProps) {
  const named = useNamed();
  return (
    <div>
      <dt>{name}</dt>
      <dd className={mono ? 'mono insp-hex' : ''}>{named(value)}</dd>
    </div>
  );
}
