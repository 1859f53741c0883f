/** Two runs side by side, with the inbox of one replica under each, and whether the two inboxes are equal. */

import { Equal, EqualApproximately, EqualNot } from 'lucide-react';
import type { ReactNode } from 'react';
import { ValueChip } from '../../../../../app/parts/value-chip.tsx';
import { useCursor } from '../../../../../app/store/hooks/use-store.ts';
import { useNamed } from '../../../../../app/widgets/names.ts';
import type { Endpoint, ReplicaId } from '../../../../../core/kernel/ids.ts';
import { inMs } from '../../../../../core/kernel/time-text.ts';
import { endpointName, formatCount } from '../../../../../core/text/names.ts';
import type { InboxComparison, InboxRow, Pair, Received, RunMoment } from '../../model/pair.ts';
import { SmallRing } from './small-ring.tsx';
import './pair.css';

const MAX_LINES = 5;
const MAX_SENDERS = 3;
const MAX_KEY = 4;
const SIGNS = { equal: Equal, 'other times': EqualApproximately, different: EqualNot } as const;

interface InboxPairProps {
  readonly compared: InboxComparison;
  /** By letter: the payment with its payee’s name, if the lesson has named the accounts. */
  readonly payments?: Readonly<Record<string, string>> | undefined;
  readonly labels: Pair<string>;
  readonly language?: string | undefined;
}

export function InboxPair({ compared, labels, language, payments }: InboxPairProps): ReactNode {
  const named = useNamed();
  const { viewer, runs, verdict, key } = compared;
  const cursor = useCursor();
  const isOver = cursor >= (runs[1].at(-1)?.cursor ?? 0);
  const Sign = SIGNS[verdict.kind];
  const side = (at: 0 | 1): ReactNode => {
    const moment = runs[at].findLast((other) => other.cursor <= cursor) ?? runs[at][0];
    return (
      moment && (
        <figure>
          <figcaption lang={language}>{named(labels[at])}</figcaption>
          <SmallRing moment={moment} viewer={viewer} />
          <Inbox moment={moment} viewer={viewer} />
        </figure>
      )
    );
  };
  return (
    <div className="run-pair" data-in-view>
      <div className="inbox-pair" data-verdict={isOver ? verdict.kind : undefined}>
        {side(0)}
        <Sign className="inbox-sign" aria-hidden />
        {side(1)}
        <p className="inbox-verdict">{named(verdictWords(compared))}</p>
        <p className="inbox-key">
          {key.slice(0, MAX_KEY).map(({ letter, words }) => (
            <span key={letter}>
              <ValueChip name={letter} /> {named(payments?.[letter] ?? words)}
            </span>
          ))}
        </p>
      </div>
    </div>
  );
}

function Inbox({
  moment: { inbox, replicas, balances },
  viewer,
}: {
  readonly moment: RunMoment;
  readonly viewer: ReplicaId;
}): ReactNode {
  const named = useNamed();
  const heard = new Set([viewer, ...inbox.flatMap(({ senders }) => senders)]);
  const silent = replicas.flatMap(({ id }) => (heard.has(id) ? [] : id));
  const room = MAX_LINES - Math.sign(silent.length);
  const shown = inbox.length > room ? inbox.slice(0, room - 1) : inbox;
  const more = countMessages(inbox) - countMessages(shown);
  return (
    <div className="inbox">
      <b>{named(`R${viewer}’s inbox`)}</b>
      <ul>
        {shown.map(({ type, value, senders, count, at }) => (
          <li key={`${type} ${value}`}>
            <span>
              {count > senders.length && `${count} × `}
              {type} {value && <ValueChip name={value} />} from {named(senderWords(senders))}
            </span>
            <span className="inbox-time">
              {count > 1 ? 'first at' : 'at'} {inMs(at)}
            </span>
          </li>
        ))}
        {more > 0 && <li>and {formatCount(more, 'more message')}</li>}
        {silent.length > 0 && <li>nothing from {named(senderWords(silent))}</li>}
      </ul>
      {balances && (
        <p className="inbox-balances">
          <b>{named(`R${viewer}’s accounts`)}</b>
          {balances.map(({ account, now }) => (
            <span key={account}>
              {named(`Account ${account}`)} <b>{now.split(/\s/)[0]}</b>
            </span>
          ))}
        </p>
      )}
    </div>
  );
}

function countMessages(rows: readonly InboxRow[]): number {
  return rows.reduce((sum, { count }) => sum + count, 0);
}

function senderWords(senders: readonly Endpoint[]): string {
  return senders.length > MAX_SENDERS ? `${senders.length} others` : senders.map(endpointName).join(', ');
}

function verdictWords({ viewer, verdict }: InboxComparison): string {
  const same = `R${viewer} received the same messages`;
  if (verdict.kind !== 'different')
    return verdict.kind === 'equal' ? `${same} at the same times.` : `${same}, but at different times.`;
  const [left, right] = verdict.first.map(messageWords);
  const how =
    left === right ? `the ${left} has different contents` : `${left} on the left, and ${right} on the right`;
  return `The inboxes first differ at message ${verdict.shared + 1}: ${how}.`;
}

function messageWords(message: Received | null): string {
  if (message === null) return 'nothing yet';
  return `${message.type}${message.value ? ` for ${message.value}` : ''} from ${endpointName(message.from)}`;
}
