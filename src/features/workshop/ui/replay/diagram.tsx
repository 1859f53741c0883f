/**
 * The space-time diagram of a replay, up to the moment on display. The sandbox's diagram asks an engine for
 * its run. This one draws only the checked data that has left the contained worker.
 */
import { AlarmClock, X } from 'lucide-react';
import { type PointerEvent, useMemo } from 'react';
import { CROWN, starOutline } from '../../../../app/widgets/geometry/outlines.ts';
import { withKeys } from '../../../../app/widgets/keyed.ts';
import type { Size } from '../../../../app/widgets/use-size.ts';
import type { ReplayArrow, ReplayMark, StageReplay } from '../../model/judgement.ts';
import type { ShownStep } from '../../model/recording.ts';
import type { RunDebugger } from '../debugger/use-debugger.ts';
import { layOutReplay, MARGIN, type ReplayLayout } from './layout.ts';
import { findStepNear, StepMarks } from './step-marks.tsx';

interface DiagramProps {
  readonly replay: StageReplay;
  readonly debug: RunDebugger;
  readonly found: readonly ShownStep[];
  readonly size: Size;
}

export function ReplayDiagram({ replay, debug, found, size }: DiagramProps) {
  // While the learner steps, the whole run stays in sight.
  const [now, chosen] = debug.isStepping ? [replay.end, debug.step?.event] : [debug.now, -1];
  // On a projector, everything grows.
  const zoom = Math.max(1, Math.min(size.width / 660, size.height / 220));
  const [width, height] = [size.width / zoom, size.height / zoom];
  const layout = useMemo(() => layOutReplay(replay, { width, height }), [replay, width, height]);
  const sent = replay.arrows.filter(
    (arrow) => arrow.sent < now && (arrow.matters || (arrow.arrived ?? arrow.value) !== null),
  );
  const arrows = withKeys(sent.toSorted(importantLast), describeArrow);
  const marks = withKeys(
    replay.marks.filter(({ at }) => at <= now),
    ({ replica, label, value }) => `R${replica} ${label} ${value ?? ''}`.trim(),
  );
  const label = ['Space-time diagram', ...marks.map(({ key }) => key)].join('. ');
  function choose({ target, currentTarget, clientX, clientY }: PointerEvent<SVGSVGElement>): void {
    const { left, top } = currentTarget.getBoundingClientRect();
    const named = target instanceof Element && target.closest('[data-event]')?.getAttribute('data-event');
    const point = { x: (clientX - left) / zoom, y: (clientY - top) / zoom };
    const hit = debug.recording?.steps.find(({ event }) => String(event) === named);
    debug.chooseStep(hit ?? findStepNear(debug, layout, point));
  }
  return (
    <svg fontSize={12} onPointerUp={choose} viewBox={`0 0 ${width} ${height}`} role="img" aria-label={label}>
      <Background {...{ replay, layout, now }} />
      {arrows.map(({ key, item }) => (
        <Arrow key={key} arrow={item} isChosen={item.event === chosen} {...{ layout, now }} />
      ))}
      <CarriedVotes {...{ replay, layout, now }} />
      {marks.map(({ key, item }) => (
        <g
          key={key}
          transform={`translate(${layout.x(item.at)} ${layout.y(item.replica)})`}
          data-mark={item.kind}
        >
          <title>{key}</title>
          <Mark {...item} />
        </g>
      ))}
      <StepMarks {...{ debug, replay, layout, found }} />
    </svg>
  );
}

interface PartProps {
  readonly layout: ReplayLayout;
  readonly now: number;
}

type ReplayProps = PartProps & { readonly replay: StageReplay };

function Background({ replay, layout: { x, y, views, phases }, now }: ReplayProps) {
  const firstInput = replay.replicas.findIndex(({ role }) => role !== 'liar');
  const bottom = y(replay.replicas.length - 1) + MARGIN.bottom;
  return (
    <>
      {views.map(({ view, from, to }, index) => (
        <g key={view} className="replay-view">
          {index % 2 === 1 && <rect x={x(from)} width={x(to) - x(from)} height={bottom} rx={4} />}
          <text x={(x(from) + x(to)) / 2} y={10}>
            {x(to) - x(from) > 44 ? `view ${view}` : view}
            {x(to) - x(from) > 130 && (
              <tspan fontWeight={400}>, R{view % replay.replicas.length} leads</tspan>
            )}
          </text>
        </g>
      ))}
      {phases.map(({ text, at, ...place }) => (
        <text
          key={`${at} ${place.y}`}
          className="replay-phase"
          data-now={Math.ceil(now) === at + 1 && now < replay.end}
          {...place}
        >
          {text}
        </text>
      ))}
      {withKeys(replay.replicas, ({ role }) => role).map(({ key, item: { role, input } }, id) => (
        <g key={key} className="replay-lane" data-role={role} transform={`translate(21 ${y(id)})`}>
          <line x2={x(replay.end) - 21} />
          {role === 'liar' ? <path d={starOutline(15)} /> : <circle r={13} />}
          {id === 0 && views.length === 0 && <path d={CROWN} transform="translate(0 -20) scale(0.8)" />}
          <text>R{id}</text>
          {role === 'liar' && (
            <text className="replay-word" x={19}>
              liar
            </text>
          )}
          {role !== 'liar' && input !== null && (
            <g transform="translate(28)">
              <Letter value={input} size={16} />
              {id === firstInput && (
                <text className="replay-word" x={-11} y={-16}>
                  input
                </text>
              )}
            </g>
          )}
        </g>
      ))}
    </>
  );
}

function describeArrow({ from, to, label, arrived, line }: ReplayArrow): string {
  const fate = arrived === null ? ', not delivered' : '';
  return `R${from} to R${to}: ${label}${line === null ? '' : `, line ${line}`}${fate}`;
}

/** A message that is not delivered stops after this share of its way. */
const HELD_AT = 0.4;
/** In a narrower column, carried votes would cover the next marks. */
const MIN_VOTES_WIDTH = 30;

type ArrowProps = PartProps & { readonly arrow: ReplayArrow; readonly isChosen: boolean };

function Arrow({ arrow, isChosen, layout: { x, y }, now }: ArrowProps) {
  const { from, to, sent, arrived, value, matters } = arrow;
  const until = arrived ?? sent + 1;
  const [dx, dy] = [x(until) - x(sent), y(to) - y(from)];
  const share = Math.min(arrived === null ? HELD_AT : 1, dx > 0 ? (x(now) - x(sent)) / dx : 1);
  const angle = (Math.atan2(dy, dx) * 180) / Math.PI;
  return (
    <g
      className="replay-arrow"
      transform={`translate(${x(sent)} ${y(from)})`}
      data-colour={`value${value}`}
      data-matters={matters}
      data-chosen={isChosen}
      data-event={arrow.event}
      data-held={arrived === null}
    >
      <title>{describeArrow(arrow)}</title>
      <line x2={dx * share} y2={dy * share} />
      <g transform={`translate(${dx * share} ${dy * share})`}>
        <path transform={`rotate(${angle})`} d={arrived === null ? 'M0 -4h2v8h-2z' : 'M0 0l-9 -3.5v7z'} />
        {matters && value !== null && now < until && <Letter value={value} size={16} />}
      </g>
    </g>
  );
}

/** The votes inside a message, once for each broadcast: "A ×3". They stand beside the sender's lane. */
function CarriedVotes({ replay, layout: { x, y, phases }, now }: ReplayProps) {
  const hasRoom = (moment: number) =>
    phases.some(({ at }) => at === moment) && x(moment + 1) - x(moment) > MIN_VOTES_WIDTH;
  const isAtDecision = ({ from, sent }: ReplayArrow) =>
    replay.marks.some(({ kind, replica, at }) => kind === 'decide' && replica === from && at === sent);
  const carriers = replay.arrows
    .filter((arrow) => arrow.sent < now && arrow.carries.length > 0 && !isAtDecision(arrow))
    .filter(({ sent, isLie, matters }) => hasRoom(sent) || (isLie && matters))
    .sort(importantLast);
  const bySender = new Map(carriers.map((arrow) => [`${arrow.from} ${arrow.sent}`, arrow]));
  return [...bySender].flatMap(([sender, arrow]) =>
    arrow.carries.slice(0, 2).map(({ value, view, signers }, row) => {
      const isWide = x(arrow.sent + 1) - x(arrow.sent) > 96;
      const [inView, width] = view === null ? ['', 36] : isWide ? [`, view ${view}`, 80] : [` v${view}`, 54];
      const offset = (arrow.to > arrow.from ? -10 : 10) * (row === 0 ? 1 : -1);
      return (
        <g
          key={`${sender} ${offset}`}
          className="replay-votes"
          data-colour={`value${value}`}
          transform={`translate(${x(arrow.sent) + 8} ${y(arrow.from) + offset})`}
        >
          <title>{describeArrow(arrow)}</title>
          <rect y={-8} width={width} height={16} rx={8} />
          <text x={width / 2} fontSize={12}>{`${value ?? ''} ×${signers}${inView}`}</text>
        </g>
      );
    }),
  );
}

function importantLast(a: ReplayArrow, b: ReplayArrow): number {
  return Number(a.matters) - Number(b.matters);
}

/** A single message gets no count, because it may be a proposal. */
function Mark({ kind, value, label, votes = 0 }: ReplayMark) {
  if (kind === 'view') return <path d="M0 -6v12" />;
  if (kind === 'timeout') return <AlarmClock fill="var(--surface)" x={-8} y={-8} size={16} />;
  return (
    <>
      {kind === 'crash' ? (
        <X x={-10} y={-10} size={20} strokeWidth={3} />
      ) : (
        <g transform="translate(20)">
          <Letter value={value ?? '?'} size={24} />
        </g>
      )}
      <text className="replay-word" x={kind === 'crash' ? 10 : 35} y={-8}>
        {label}
        {votes > 1 && <tspan x={35} y={7}>{`${votes} votes`}</tspan>}
      </text>
    </>
  );
}

function Letter({ value, size }: { readonly value: string; readonly size: number }) {
  return (
    <g className="replay-letter" data-colour={`value${value}`}>
      <rect x={-size / 2} y={-size / 2} width={size} height={size} rx={4} />
      <text fontSize={Math.max(12, size * 0.68)}>{value}</text>
    </g>
  );
}
