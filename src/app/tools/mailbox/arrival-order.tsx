/**
 * The messages in flight to one receiver, in their order of delivery. Moving a message up or down delays
 * others; all these delays are one act and are undone together.
 */

import { ArrowDown, ArrowUp } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { Endpoint, TimeUs } from '../../../core/kernel/ids.ts';
import type { Intervention } from '../../../session/branches/intervention.ts';
import type { Flight, Frame } from '../../../session/frames/frame.ts';
import { endpointName, inMs } from '../../format/names.ts';
import { describeMessage } from '../../format/value-names.ts';
import { MessageMark } from '../../parts/message-mark.tsx';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { onArrows } from '../../widgets/arrows.ts';
import { IconButton } from '../../widgets/button.tsx';
import { Select } from '../../widgets/fields/select.tsx';
import { useNamed } from '../../widgets/names.ts';

/** Most delays in one act. Each one replays the rest of the run, so hundreds would take minutes. */
const maxDelays = 64;

const maxRows = 40;

export function ArrivalOrder({ frame }: { readonly frame: Frame }) {
  const named = useNamed();
  const { openMailbox } = useActions();
  const asked = useUi((state) => state.mailboxOf);
  const ends = [...frame.replicas, ...frame.clients].map(({ id }) => [id, named(endpointName(id))] as const);
  const receiver = asked ?? frame.inFlight.find(({ atSender }) => atSender !== true)?.to ?? 0;
  const queue = queueAt(frame.inFlight, receiver);
  return (
    <section aria-label="Order of arrival">
      <h3>
        <label>
          Order of arrival at <Select value={receiver} options={ends} onChange={openMailbox} />
        </label>
      </h3>
      <Queue frame={frame} receiver={receiver} queue={queue} />
    </section>
  );
}

interface QueueProps {
  readonly frame: Frame;
  readonly receiver: Endpoint;
  readonly queue: readonly Flight[];
}

function Queue({ frame, receiver, queue }: QueueProps) {
  const named = useNamed();
  const { interveneAll, notify } = useActions();
  const list = useRef<HTMLOListElement>(null);
  const moved = useRef<string | null>(null);
  const why = whyNot(frame, receiver, queue);
  // React removes a moved row for a moment, which loses the focus.
  useEffect(() => {
    const id = moved.current;
    if (id === null || !queue.some((flight) => flight.id === id)) return;
    moved.current = null;
    list.current?.querySelector<HTMLElement>(`[data-message="${id}"] select`)?.focus();
  }, [queue]);
  const go = async (from: number, to: number) => {
    const delays = reorderCommands(queue, from, to);
    if (delays.length === 0 || to < 0 || to >= queue.length) return;
    const tooMany = tooManyWords(delays.length);
    if (tooMany !== null) return notify('message', { tone: 'info', text: tooMany });
    moved.current = queue[from]?.id ?? null;
    await interveneAll(delays, 'message');
  };
  if (why !== null) return <p className="hint">{named(why)}</p>;
  return (
    <>
      <ol className="divided" ref={list}>
        {queue.slice(0, maxRows).map((flight, at) => (
          <QueuedRow
            key={flight.id}
            flight={flight}
            at={at}
            count={Math.min(queue.length, maxRows)}
            onMove={(to) => void go(at, to)}
          />
        ))}
      </ol>
      {queue.length > maxRows && <p className="hint">And {queue.length - maxRows} more after these.</p>}
    </>
  );
}

/** The reason why the order cannot be changed; null if it can. */
function whyNot(frame: Frame, receiver: Endpoint, queue: readonly Flight[]): string | null {
  if (frame.viewer !== undefined)
    return `R${frame.viewer} cannot know what is on its way to ${endpointName(receiver)}.`;
  if (queue.length === 0) return `No message is on its way to ${endpointName(receiver)}.`;
  if (typeof receiver === 'number' && frame.replicas[receiver]?.status === 'paused')
    return `${endpointName(receiver)} is paused. You can order its messages once it resumes.`;
  return null;
}

interface QueuedRowProps {
  readonly flight: Flight;
  readonly at: number;
  readonly count: number;
  readonly onMove: (to: number) => void;
}

function QueuedRow({ flight, at, count, onMove }: QueuedRowProps) {
  const named = useNamed();
  const text = useUi(({ frame }) => (frame === null ? '' : describeMessage(flight.summary.text, frame)));
  const name = `${text} of ${endpointName(flight.from)}`;
  return (
    <li data-message={flight.id}>
      <div className="list-row flex-wrap">
        <Select
          aria-label={named(`Place of ${name}`)}
          title="The arrow keys move it up or down"
          value={at}
          options={Array.from({ length: count }, (_, index) => [index, `${index + 1}`] as const)}
          onKeyDown={onArrows({ y: (by) => onMove(at + by) })}
          onChange={onMove}
        />
        <IconButton
          icon={ArrowUp}
          label={named(`Earlier: ${name}`)}
          disabled={at === 0}
          onClick={() => onMove(at - 1)}
        />
        <IconButton
          icon={ArrowDown}
          label={named(`Later: ${name}`)}
          disabled={at === count - 1}
          onClick={() => onMove(at + 1)}
        />
        <MessageMark type={flight.summary.type} summary={flight.summary} />
        <span className="mailbox-text flex-fill">
          {named(endpointName(flight.from))}: {named(text)}
        </span>
        <span className="hint">due {inMs(flight.dueAt)}</span>
      </div>
    </li>
  );
}

type QueuedMessage = Pick<Flight, 'id' | 'from' | 'dueAt'>;

/** The messages in flight to one receiver, in their order of delivery. */
export function queueAt(inFlight: readonly Flight[], receiver: Endpoint): readonly Flight[] {
  const waiting = inFlight.filter(({ to, atSender }) => to === receiver && atSender !== true);
  return [...waiting].sort((a, b) => a.dueAt - b.dueAt || compareAtOnce(a, b));
}

/**
 * The delays that move the message at index `from` to index `to`; empty if it stays. No message can arrive
 * earlier than the network would deliver it, so moving one forwards means delaying the others.
 */
export function reorderCommands(
  queue: readonly QueuedMessage[],
  from: number,
  to: number,
): readonly Intervention[] {
  const moved = queue[from];
  if (moved === undefined || from === to) return [];
  const others = queue.filter((entry) => entry !== moved);
  const wanted = [...others.slice(0, to), moved, ...others.slice(to)];
  const delays: Intervention[] = [];
  let before: { readonly one: QueuedMessage; readonly at: TimeUs } | null = null;
  for (const entry of wanted) {
    const at: TimeUs = before === null ? entry.dueAt : notBefore(entry, before);
    if (at > entry.dueAt) delays.push({ do: 'delay', message: entry.id, byMs: (at - entry.dueAt) / 1000 });
    before = { one: entry, at };
  }
  return delays;
}

/** The reason for refusing a change of order; null if it is allowed. */
export function tooManyWords(delays: number): string | null {
  if (delays <= maxDelays) return null;
  return `Nothing was moved: ${delays} messages would have to wait, but the limit is ${maxDelays}.`;
}

/** At equal times the lower sender comes first. To follow it, a message needs one more microsecond. */
function notBefore(
  entry: QueuedMessage,
  before: { readonly one: QueuedMessage; readonly at: TimeUs },
): TimeUs {
  if (entry.dueAt > before.at) return entry.dueAt;
  return compareAtOnce(entry, before.one) < 0 ? before.at + 1 : before.at;
}

/** Compares by sender, clients last, then by the order of sending (sim/instant.ts). */
function compareAtOnce(a: QueuedMessage, b: QueuedMessage): number {
  return rank(a.from) - rank(b.from) || messageNumber(a) - messageNumber(b);
}

function rank(from: Endpoint): number {
  return typeof from === 'number' ? from : 0x1_0000 + Number(from.slice(1));
}

/** The message's number on its link: `r0>2#12` is number 12. */
function messageNumber({ id }: QueuedMessage): number {
  return Number.parseInt(id.slice(id.indexOf('#') + 1), 10);
}
