/**
 * A replica in full: its condition, votes, log, variables and ledger. It marks the changes by the last event,
 * or the differences from a second replica.
 */

import { Crown, type LucideIcon, Pause } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { weightOf } from '../../../core/kernel/members.ts';
import { repliesWords, timerName } from '../../../core/text/names.ts';
import { waitingWords } from '../../../core/text/waiting.ts';
import type { ClientFrame, Frame, ReplicaFrame } from '../../../session/frames/frame.ts';
import { describeTally } from '../../../session/frames/text/clients.ts';
import { OperationForm } from '../../controls/operations/operation-form.tsx';
import { endpointName, formatCount, inMs, othersThan, sentenceCase } from '../../format/names.ts';
import { FollowButton } from '../../parts/follow-button.tsx';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useActions, useCursor, useUi } from '../../store/hooks/use-store.ts';
import { selectSubjectReplica } from '../../store/state/subject.ts';
import { TOOL_ICONS } from '../../widgets/fault-icons.ts';
import { Select } from '../../widgets/fields/select.tsx';
import { useNamed } from '../../widgets/names.ts';
import type { CertificatePlace } from '../evidence/evidence-tab.tsx';
import { ChartHistory } from './chart-history.tsx';
import { countDifferences, diffDetails } from './differences.ts';
import { SeatPicker } from './picker.tsx';
import { ReplicaLedger } from './replica-ledger.tsx';
import { ReplicaLog } from './replica-log.tsx';
import { ReplicaVariables } from './replica-variables.tsx';
import { describeRole, listConditions, type ReplicaCondition } from './status.ts';
import { VoteGrid } from './vote-grid.tsx';

const icons: Readonly<Record<ReplicaCondition['kind'], LucideIcon>> = {
  crashed: TOOL_ICONS.crash,
  paused: Pause,
  liar: TOOL_ICONS.lie,
  corrupted: TOOL_ICONS.corrupt,
  cut: TOOL_ICONS.partition,
};

export function ReplicaTab({ onCertificate }: { readonly onCertificate: (place: CertificatePlace) => void }) {
  const named = useNamed();
  const frame = useUi((state) => state.frame);
  const info = useUi((state) => state.info);
  const selection = useUi((state) => state.selection);
  const { select } = useActions();
  const chosen = useUi(selectSubjectReplica);
  const [against, setAgainst] = useState<number | null>(null);
  if (frame === null || info === null) return null;
  const client =
    selection?.kind === 'client' ? frame.clients.find(({ id }) => id === selection.client) : undefined;
  const replica = frame.replicas[chosen];
  const compared = against === chosen ? null : against;
  const others = othersThan(chosen, info.replicas).map((id) => [id, named(`R${id} now`)] as const);
  return (
    <>
      <SeatPicker
        label="Replica or client"
        seats={[...frame.replicas, ...frame.clients].map(({ id }) => id)}
        chosen={client === undefined ? chosen : client.id}
        onChoose={(end) =>
          select(
            typeof end === 'number' ? { kind: 'replica', replica: end } : { kind: 'client', client: end },
          )
        }
      />
      {client !== undefined && (
        <>
          <ClientCard client={client} />
          <section className="insp-section">
            <h3>Send one more transfer</h3>
            <OperationForm />
          </section>
        </>
      )}
      {client === undefined && replica !== undefined && (
        <>
          <ReplicaHead frame={frame} replica={replica} />
          <label className="field insp-compare">
            Mark what differs from
            <Select<number | ''>
              value={compared ?? ''}
              options={[['', 'the event before'], ...others]}
              onChange={(id) => setAgainst(id === '' ? null : id)}
            />
          </label>
          <ReplicaState id={chosen} against={compared} onCertificate={onCertificate}>
            <VoteGrid frame={frame} replica={chosen} />
          </ReplicaState>
        </>
      )}
    </>
  );
}

interface ReplicaStateProps {
  readonly id: number;
  readonly against: number | null;
  readonly onCertificate: (place: CertificatePlace) => void;
  /** Follows the log. */
  readonly children: ReactNode;
}

function ReplicaState({ id, against, onCertificate, children }: ReplicaStateProps) {
  const named = useNamed();
  const cursor = useCursor();
  const run = useRunKey();
  const hasCharts = useUi((state) => (state.info?.protocol.charts ?? []).length > 0);
  const hasLedger = useUi((state) => state.info?.task === undefined);
  const now = useAsk(`${id}@${cursor}|${run}`, (engine) => engine.replica(cursor, id));
  const [other, at] = against === null ? [id, cursor - 1] : [against, cursor];
  const compared = useAsk(at < 0 ? null : `${other}@${at}|${run}`, (engine) => engine.replica(at, other));
  if (now.problem !== null) return <p className="problem">{named(now.problem)}</p>;
  const { value } = now;
  if (value === null || value.replica !== id)
    return <p className="hint insp-section">Reading {named(endpointName(id))} …</p>;
  if (value.detail === null) return children;
  const fits = compared.value?.replica === other && !compared.loading && !now.loading;
  const changes = diffDetails(value, fits ? compared.value : null);
  const versus = against === null ? 'was' : endpointName(against);
  const count = countDifferences(changes);
  return (
    <>
      {against !== null && fits && (
        <p className="insp-section">
          {named(
            count === 0
              ? `${endpointName(id)} and ${endpointName(against)} have the same state.`
              : `${formatCount(count, 'value differs', 'values differ')} from ${endpointName(against)}.`,
          )}
        </p>
      )}
      {hasLedger && (
        <ReplicaLog
          table={value.detail.log}
          changes={changes.cells}
          versus={versus}
          onCell={(slot, column) => onCertificate({ replica: id, slot, column })}
        />
      )}
      {children}
      <ReplicaVariables chart={value.detail} changes={changes} versus={versus} />
      {hasCharts && <ChartHistory replica={id} />}
      {hasLedger && (
        <ReplicaLedger
          inspection={value}
          changes={changes}
          versus={versus}
          beside={against !== null && fits ? compared.value : null}
        />
      )}
    </>
  );
}

/** One client: the number of its requests, and the current or last one. */
export function ClientCard({ client }: { readonly client: ClientFrame }) {
  const named = useNamed();
  const { request } = client;
  return (
    <section className="insp-section">
      <div className="insp-title flex-line">
        <h2>{client.id}</h2>
        <span className="hint">client</span>
      </div>
      {client.unknown === true ? (
        <p>This replica cannot see the client’s requests or the replies to them.</p>
      ) : (
        <p>
          It has sent {formatCount(client.submitted, 'request')} and got an answer to {client.accepted}. The
          ledger refused {client.rejected} of them.
        </p>
      )}
      {request !== null && (
        <>
          <p className="inset">{named(sentenceCase(request.text))}</p>
          <p>
            {named(
              request.outcome ??
                repliesWords(
                  `${weightOf(request, request.equal)} of ${request.threshold}`,
                  request.threshold,
                  request,
                ),
            )}
          </p>
          {client.tallies?.[0] && <p>Replies: {named(describeTally(client.tallies[0]))}</p>}
          <FollowButton subject={{ client: client.id, timestamp: request.timestamp }} />
        </>
      )}
    </section>
  );
}

/** A replica's role, view, condition and timers, and what it waits for. */
export function ReplicaHead({ frame, replica }: { readonly frame: Frame; readonly replica: ReplicaFrame }) {
  const named = useNamed();
  const info = useUi((state) => state.info);
  const leads = replica.glyph?.leaders.includes(replica.id) === true;
  return (
    <section className="insp-section">
      <div className="insp-title flex-line">
        <h2>
          {named(endpointName(replica.id))} {leads && <Crown size={16} />}
        </h2>
        <span className="hint">{named(describeRole(replica))}</span>
        <FollowButton subject={{ replica: replica.id }} />
      </div>
      {replica.decided !== undefined && (
        <p className="inset">
          It has {frame.task?.did} {replica.decided}.
        </p>
      )}
      {replica.waiting !== null && (
        <p className="inset">{named(sentenceCase(waitingWords(replica.waiting)))}</p>
      )}
      <ul>
        {listConditions(frame, replica, info).map(({ kind, text }) => {
          const Icon = icons[kind];
          return (
            <li key={kind} className="ctl-row">
              <Icon size={16} />
              <span className="flex-fill">{named(text)}</span>
            </li>
          );
        })}
      </ul>
      {replica.timers.length > 0 && (
        <ul className="hint">
          {replica.timers.map((timer) => (
            <li key={timer.name}>
              Its {timerName(timer.name)} fires in {inMs(Math.max(0, timer.dueAt - frame.at))}
              {timer.idle && ' (idle)'}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
