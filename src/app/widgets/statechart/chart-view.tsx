/**
 * Draws a statechart: active states have a heavy frame, the last event's transitions are bold, and timers
 * show the time left. Tooltips explain states and transitions.
 */
import { useMemo } from 'react';
import type { ChartGraph, ChartMove } from '../../../core/kernel/present.ts';
import { type ChartBox, type ChartWire, LINE, layoutChart, nameLines } from './layout.ts';
import './chart-view.css';

interface ChartViewProps {
  readonly graph: ChartGraph;
  /** Accessible name of the picture. */
  readonly label: string;
  readonly lit: ReadonlySet<string>;
  readonly taken: ReadonlySet<ChartMove>;
  /** The second line in a state's box, by the state's path. */
  readonly notes?: ReadonlyMap<string, string>;
  /** Time left, by the timer's name. */
  readonly timers?: ReadonlyMap<string, string>;
}

export function ChartView({ graph, label, lit, taken, notes, timers }: ChartViewProps) {
  const layout = useMemo(() => layoutChart(graph, graph.of === 'slot' ? 40 : 28), [graph]);
  const { width, height, boxes, wires } = layout;
  return (
    <svg
      className="chart"
      viewBox={`0 0 ${width} ${height}`}
      width={width}
      height={height}
      role="img"
      aria-label={label}
      data-figure={`Statechart: ${label}`}
    >
      {boxes.map((box) => (
        <Box key={box.state.path} box={box} lit={lit.has(box.state.path)} note={notes?.get(box.state.path)} />
      ))}
      {wires.map((wire) => (
        <Wire
          key={`${wire.moves[0].from}>${wire.moves[0].to}`}
          wire={wire}
          taken={wire.moves.some((move) => taken.has(move))}
          timers={timers}
        />
      ))}
    </svg>
  );
}

interface BoxProps {
  readonly box: ChartBox;
  readonly lit: boolean;
  readonly note: string | undefined;
}

function Box({ box, lit, note }: BoxProps) {
  const { x, y, width, height, leaf, name, state } = box;
  return (
    <g className={`chart-state${leaf ? ' is-leaf' : ''}${lit ? ' is-lit' : ''}`}>
      <title>{state.says}</title>
      <rect x={x} y={y} width={width} height={height} rx="2" />
      {state.initial && leaf && <circle className="chart-start" cx={x} cy={y + 13} r="3" />}
      <text x={x + 8} y={y + 17}>
        {name}
      </text>
      {note !== undefined && (
        <text className="chart-note" x={x + 8} y={y + 33}>
          {note}
        </text>
      )}
    </g>
  );
}

interface WireProps {
  readonly wire: ChartWire;
  readonly taken: boolean;
  readonly timers: ReadonlyMap<string, string> | undefined;
}

function Wire({ wire, taken, timers }: WireProps) {
  const { moves, points, name } = wire;
  const [x, y] = points.at(-1) ?? [0, 0];
  const says = moves.map((move) => move.says).filter((text) => text !== '');
  return (
    <g className={taken ? 'chart-move is-taken' : 'chart-move'}>
      <title>{says.join(' ')}</title>
      <polyline points={points.map((point) => point.join(',')).join(' ')} />
      <path className="chart-head" d={`M${x} ${y}l6 -4v8z`} />
      {nameLines(moves, timers).map((text, index, { length }) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two lines may have the same text.
        <text key={index} x={name[0]} y={name[1] - LINE * (length - 1 - index)}>
          {text}
        </text>
      ))}
    </g>
  );
}
