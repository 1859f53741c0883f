/** Reads from a run what a diagram with a true time axis draws: messages, timers, crashes and decisions. */
import type { Endpoint, TimeUs } from '../../../../../core/kernel/ids.ts';
import { envelopeId, type TraceEvent } from '../../../../../core/kernel/trace.ts';
import { createLaneMarks } from '../../../../../session/history/lane-marks.ts';
import { receivedMessage } from '../../../../../session/history/taken-in.ts';
import type { Pair, TimedArrow, TimedMark, TimedRun } from '../../model/pair.ts';
import { type NamedRun, valueOfMessage } from './shared-names.ts';

const MAX_ARROWS = 4000;

export function readTimedRun(named: NamedRun): TimedRun {
  const { run, cursor, shownSince: since } = named;
  const { at: end, clients, replicas, inFlight } = run.frame(cursor);
  const events = run.recording.slice(0, cursor);
  const clientLanes = clients.slice(0, 1).map(({ id }) => (clients.length > 1 ? 'clients' : id));
  const laneOf = (id: Endpoint): number => (typeof id === 'number' ? id + clientLanes.length : 0);
  const arrivals = new Map(
    inFlight.flatMap(({ id, dueAt, atSender }) => (atSender ? [] : [[id, dueAt] as const])),
  );
  for (const event of events) {
    const envelope = receivedMessage(event);
    if (envelope) arrivals.set(envelopeId(envelope), event.at);
  }
  const arrows = events
    .flatMap(({ sent }) => sent)
    .flatMap((envelope): readonly TimedArrow[] => {
      const { from, to, sentAt, message } = envelope;
      const [arrival = -1, { type }] = [arrivals.get(envelopeId(envelope)), message];
      if (arrival <= since || sentAt >= end || run.assembly.manifest.idleTypes.includes(type)) return [];
      const value = valueOfMessage(named, message);
      return [{ lanes: [laneOf(from), laneOf(to)], times: [sentAt - since, arrival - since], type, value }];
    });
  const marks = findSpans(named, events, end)
    .filter(({ times }) => times[1] > since)
    .map(
      ({ kind, at, times }): TimedMark => ({
        kind,
        lane: laneOf(at),
        times: [Math.max(0, times[0] - since), times[1] - since],
      }),
    );
  return {
    since,
    duration: end - since,
    lanes: [...clientLanes, ...replicas.map(({ id }) => `R${id}`)],
    arrows: arrows.slice(0, MAX_ARROWS),
    omitted: Math.max(0, arrows.length - MAX_ARROWS),
    marks,
  };
}

interface Span {
  readonly kind: TimedMark['kind'];
  readonly at: Endpoint;
  readonly times: Pair<TimeUs>;
}

/** Only timers that ran out are listed, because nobody waited for the others. */
function findSpans({ run }: NamedRun, events: readonly TraceEvent[], end: TimeUs): readonly Span[] {
  const spans: Span[] = [];
  const [armed, down] = [new Map<string, TimeUs>(), new Map<Endpoint, TimeUs>()];
  const add = (kind: Span['kind'], at: Endpoint, from: TimeUs | undefined, to: TimeUs): void => {
    if (from !== undefined) spans.push({ kind, at, times: [from, to] });
  };
  for (const event of events) {
    if (event.kind === 'client' && event.action.kind !== 'received') {
      if (event.action.kind === 'retried') add('timer', event.client, armed.get(event.client), event.at);
      armed.set(event.client, event.at);
    }
    for (const { kind, lane, name, at } of createLaneMarks(event, 0, run.assembly.manifest, null)) {
      if (lane === null) continue;
      if (kind === 'armed') armed.set(`${lane} ${name}`, at);
      else if (kind === 'fired') add('timer', lane, armed.get(`${lane} ${name}`), at);
      else if (kind === 'executed' || kind === 'accepted') add('done', lane, at, at);
      else if (kind === 'down' && !down.has(lane)) down.set(lane, at);
      else if (kind === 'up') {
        add('down', lane, down.get(lane), at);
        down.delete(lane);
      }
    }
  }
  for (const [lane, from] of down) add('down', lane, from, end);
  return spans;
}
