/** Whose connection is busy: one row for each replica, filled in while that replica sends. */
import { type ReactNode, useMemo } from 'react';
import type { TimeUs } from '../../../../core/kernel/ids.ts';
import type { TimeSpan } from '../../model/replay.ts';
import { clipSpans } from '../../model/steady/bottleneck.ts';
import type { Point } from '../../model/steady/point.ts';
import { timeText } from '../../text/compare.ts';
import { busyWords, limitWords, resultText, steadyWords } from '../../text/steady.ts';
import './steady.css';

interface ConnectionsProps {
  readonly protocols: readonly string[];
  /** One for each protocol, under the same load. */
  readonly points: readonly Point[];
  /** The address of a point's run. Absent in a lesson. */
  readonly linkTo?: (point: Point) => string;
}

/** The runs below each other, on one time axis. */
export function Connections({ protocols, points, linkTo }: ConnectionsProps): ReactNode {
  const steady = points.filter(({ outcome }) => outcome === 'steady');
  const lengths = steady.map(({ activity: { span } }) => span.to - span.from).sort((a, b) => a - b);
  const length = lengths[0];
  return (
    <div className="steady-runs flex-column">
      {points.map((point) => {
        const { protocol, activity, throughput } = point;
        const handicap = throughput && point.handicap;
        return (
          <section key={protocol.id} className="flex-column" data-series={protocols.indexOf(protocol.id)}>
            <header className="flex-row">
              <h3>{linkTo ? <a href={linkTo(point)}>{protocol.title}</a> : protocol.title}</h3>
              <span>
                {resultText(point)}
                {handicap && '*'}
              </span>
              {throughput && point.uneven && <span className="hint">{point.uneven}</span>}
            </header>
            <p className="muted">{limitWords(point)}</p>
            {handicap && <p className="hint">* {handicap}</p>}
            {point.outcome === 'steady' && length !== undefined && (
              <BusyRows point={point} span={{ from: activity.span.from, to: activity.span.from + length }} />
            )}
          </section>
        );
      })}
      {length !== undefined && <TimeAxis length={length} />}
    </div>
  );
}

interface BusyRowsProps {
  readonly point: Point;
  readonly span: TimeSpan;
  /** The playhead, if the run is open. Every row then has its name. */
  readonly now?: TimeUs;
}

/** The part of a row's height that is left empty. */
const GAP = 0.16;

export function BusyRows({ point, span, now }: BusyRowsProps): ReactNode {
  const { busy } = point.activity;
  const { from, to } = span;
  const paths = useMemo(() => {
    const across = (time: TimeUs): string => ((time - from) / (to - from || 1)).toFixed(5);
    const bar = (period: TimeSpan, row: number): string =>
      `M${across(period.from)} ${row}H${across(period.to)}v${1 - GAP}H${across(period.from)}Z`;
    const sending = busy.flatMap((periods, row) =>
      clipSpans(periods, { from, to }).map((period) => bar(period, row)),
    );
    return { rows: busy.map((_, row) => bar({ from, to }, row)).join(''), sending: sending.join('') };
  }, [busy, from, to]);
  const named = now === undefined ? [0, busy.length - 1] : [...busy.keys()];
  return (
    <div className="steady-rows" role="img" aria-label={busyWords(point)}>
      <div className={now === undefined ? 'flex-column' : 'flex-column is-complete'}>
        {named.map((replica) => (
          <span key={replica}>R{replica}</span>
        ))}
      </div>
      <svg viewBox={`0 0 1 ${busy.length}`} preserveAspectRatio="none" aria-hidden="true">
        <path className="steady-idle" d={paths.rows} />
        <path d={paths.sending} />
        {now !== undefined && from <= now && now <= to && (
          <path className="steady-now" d={`M${(now - from) / (to - from || 1)} 0V${busy.length}`} />
        )}
      </svg>
    </div>
  );
}

export function TimeAxis({ length }: { readonly length: TimeUs }): ReactNode {
  return (
    <p className="steady-time flex-line hint">
      <span>0 s</span>
      <span>{steadyWords.key}</span>
      <span>{timeText(length)}</span>
    </p>
  );
}
