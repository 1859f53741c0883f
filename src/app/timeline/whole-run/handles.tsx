/** The controls over the crashes, recoveries and edges of partitions. The canvas draws their icons. */
import { type KeyboardEvent, type PointerEvent, type ReactNode, useEffect, useRef } from 'react';
import { endpointNames } from '../../../core/text/names.ts';
import type { FaultEdge } from '../../../session/frames/gesture.ts';
import { useNamed } from '../../widgets/names.ts';
import { useWindowEvent } from '../../widgets/use-window-event.ts';
import {
  type DrawnEdge,
  type EdgeLabel,
  type EdgeScene,
  nameEdgeTime,
  placeEdge,
} from '../drawing/draw-edges.ts';
import type { DragScale } from './layout.ts';
import type { Preview } from './use-preview.ts';

interface HandleProps {
  readonly edge: FaultEdge;
  /** The same edge where the hand holds it. */
  readonly shown: DrawnEdge;
  readonly label: EdgeLabel | undefined;
  readonly scene: EdgeScene;
  readonly zoom: number;
  readonly preview: Preview;
  /** The position on the axis of a point of the window. */
  readonly positionOf: (event: PointerEvent) => number;
}

/** A press that moves less than this leaves the edge where it is, in CSS px. */
const STILL = 4;

const MAX_WAITING_STEPS = 20;

const STEPS: Readonly<Record<string, 1 | -1>> = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

export function Handle({ edge, shown, label, scene, zoom, preview, positionOf }: HandleProps): ReactNode {
  const named = useNamed();
  /** The gesture in progress. Its steps wait for the axis, and so keep their order. */
  const gesture = useRef<{ axis: Promise<DragScale>; at: number; x: number; y: number } | null>(null);
  /** The keys that were pressed while the last step was being replayed. */
  const steps = useRef<(1 | -1)[]>([]);
  const begin = (x: number, y: number): void => {
    const at = edge.at ?? preview.rest.map.timeAt(preview.rest.axis.length);
    if (preview.isReady) gesture.current = { axis: preview.grab(edge), at, x, y };
  };
  const end = (finish: () => void): void => {
    void gesture.current?.axis.then(finish);
    gesture.current = null;
  };
  const onPointerDown = (event: PointerEvent): void => {
    event.stopPropagation();
    event.currentTarget.setPointerCapture(event.pointerId);
    if (event.isPrimary && event.button === 0) begin(event.clientX, event.clientY);
  };
  // A second finger zooms, wherever it lands.
  useWindowEvent('pointerdown', ({ isPrimary }) => isPrimary || end(preview.cancel), true);
  const onPointerMove = (event: PointerEvent): void => {
    event.stopPropagation();
    const held = gesture.current;
    if (held === null || event.buttons === 0) return;
    if (Math.hypot(event.clientX - held.x, event.clientY - held.y) < STILL) return;
    held.x = Number.POSITIVE_INFINITY;
    const position = positionOf(event);
    void held.axis.then((axis) => preview.moveTo(axis.timeAt(position), position));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = STEPS[event.key];
    const cancels = event.key === 'Escape' && gesture.current !== null;
    if (by === undefined && !cancels) return;
    event.preventDefault();
    event.stopPropagation();
    if (by === undefined) {
      end(preview.cancel);
      return;
    }
    if (steps.current.length < MAX_WAITING_STEPS) steps.current.push(by);
    takeSteps();
  };
  const takeSteps = (): void => {
    if (gesture.current === null) begin(0, 0);
    const held = gesture.current;
    if (held === null) return;
    for (const by of steps.current.splice(0))
      void held.axis.then((axis) => {
        const next = axis.stepFrom(held.at, by);
        if (next >= edge.min && next <= (edge.max ?? next)) held.at = next;
        preview.moveTo(next);
      });
  };
  useEffect(() => {
    if (!preview.isReady || steps.current.length === 0) return;
    takeSteps();
    end(preview.release);
  });
  const { along, across } = placeEdge(scene, shown);
  const { turned } = scene.geometry;
  if (along > scene.geometry.along && preview.drag?.edge !== edge) return null;
  const [left, top] = (turned ? [across, along] : [along, across]).map((px) => px * zoom);
  return (
    <div
      className={turned ? 'fault-handle is-upright' : 'fault-handle'}
      style={{ left, top }}
      role="slider"
      tabIndex={0}
      aria-label={named(nameEdge(edge))}
      aria-orientation={turned ? 'vertical' : 'horizontal'}
      aria-valuemin={edge.min / 1000}
      aria-valuemax={(edge.max ?? Math.max(preview.rest.picture.frame.at, shown.at ?? 0)) / 1000}
      aria-valuenow={(shown.at ?? preview.rest.picture.frame.at) / 1000}
      aria-valuetext={nameEdgeTime(shown)}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onPointerUp={(event) => {
        event.stopPropagation();
        end(preview.release);
      }}
      onPointerCancel={() => end(preview.cancel)}
      onKeyDown={onKeyDown}
      onKeyUp={(event) => event.key in STEPS && end(preview.release)}
    >
      <span aria-hidden="true" data-side={label?.side}>
        {label?.text}
      </span>
    </div>
  );
}

/** A fault's number changes when it passes another, but the keyboard must keep its handle. */
export function identifyEdge(edge: FaultEdge, all: readonly FaultEdge[]): string {
  const name = nameEdge(edge);
  return `${name} ${all.filter((other) => nameEdge(other) === name).indexOf(edge)}`;
}

function nameEdge({ tool, edge, replicas }: FaultEdge): string {
  const names = endpointNames(replicas);
  if (tool === 'crash') return `${edge === 'start' ? 'Crash' : 'Recovery'} of ${names}`;
  return `${edge === 'start' ? 'Start' : 'End'} of the partition of ${names}`;
}
