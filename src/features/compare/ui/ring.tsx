/** A small ring at one moment: who talks to whom, who leads, who is down or lies, and who has executed. */
import { CROWN, starOutline } from '../../../app/widgets/geometry/outlines.ts';
import type { Endpoint, ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import type { ReplayFlight, RunReplay } from '../model/replay.ts';
import type { ComparedRun } from '../model/result.ts';
import { clientCount, cutMs, cutOff } from '../model/script.ts';

interface RingProps {
  readonly run: ComparedRun;
  readonly replay: RunReplay;
  readonly at: TimeUs;
}

const RADIUS = 38;

export function Ring({ run: { script, victim, answers, span }, replay, at: clock }: RingProps) {
  const { replicas, fault, network } = script;
  const at = Math.min(span.from + clock, span.to);
  const size = Math.min(6.5, 95 / replicas);
  const placeOf = (end: Endpoint, radius = RADIUS): readonly [number, number] => {
    if (typeof end !== 'number') return [-52, end === 'c0' ? 40 : -40];
    const angle = (2 * Math.PI * end) / replicas;
    return [radius * Math.sin(angle), -radius * Math.cos(angle)];
  };
  const flying =
    at < span.to ? replay.flights.filter((flight) => flight.sentAt <= at && at < flight.dueAt) : [];
  const leader = replay.leaders.findLast((change) => change.at <= at)?.leader;
  // The payment that the client waits for, or the last one.
  const wanted = answers.filter((answer) => answer <= at && answer < span.to).length + 1;
  const stateOf = (id: ReplicaId): string => {
    if (id === victim && fault !== 'none' && fault !== 'cut')
      return fault === 'crash' ? 'is-down' : 'is-liar';
    return (replay.executed[id]?.[wanted - 1] ?? Number.POSITIVE_INFINITY) <= at ? 'is-done' : '';
  };
  const edges = [victim - 0.5, victim + cutOff(victim, replicas).length - 0.5];
  return (
    <svg className="compare-ring" viewBox="-60 -54 112 104" aria-hidden="true">
      {[...new Set(flying.map(({ type }) => type))].map((type) => {
        const ways = flying
          .filter((flight) => flight.type === type)
          .map((flight) => flightPath(flight, at, placeOf));
        return (
          <g key={type} className={`hue-${replay.hues[type] ?? 'neutral'}`}>
            <path className="compare-ways" d={ways.map(({ line }) => line).join('')} strokeWidth={size / 9} />
            <path className="compare-dots" d={ways.map(({ dot }) => dot).join('')} strokeWidth={size / 1.6} />
          </g>
        );
      })}
      {fault === 'cut' && at < 1000 * cutMs(network) && (
        <path className="compare-cut" d={`M${edges.map((edge) => placeOf(edge, RADIUS + 10)).join('L')}`} />
      )}
      {(clientCount(script) > 1 ? (['c0', 'c1'] as const) : (['c0'] as const)).map((client) => (
        <rect
          key={client}
          x={placeOf(client)[0] - 5}
          y={placeOf(client)[1] - 5}
          width={10}
          height={10}
          rx={2}
        />
      ))}
      {replay.executed
        .map((_, id) => id)
        .map((id) => (
          <g key={id} className={stateOf(id)} transform={`translate(${placeOf(id)})`}>
            {stateOf(id) === 'is-liar' ? <path d={starOutline(size)} /> : <circle r={size} />}
            {id === leader && (
              <path className="compare-crown" d={CROWN} transform={`translate(0 ${-size - 2}) scale(0.6)`} />
            )}
          </g>
        ))}
    </svg>
  );
}

function flightPath(
  { from, to, sentAt, dueAt }: ReplayFlight,
  at: TimeUs,
  placeOf: (end: Endpoint) => readonly number[],
) {
  const [start, end] = [placeOf(from), placeOf(to)];
  const share = (at - sentAt) / (dueAt - sentAt);
  const here = start.map((coordinate, axis) => coordinate + share * ((end[axis] ?? 0) - coordinate));
  return { line: `M${start}L${end}`, dot: `M${here}h0` };
}
