/** The diagram of the whole run, on which the tools act and faults are dragged. */
import { type PointerEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { takesMessages } from '../../../session/frames/fault-tools.ts';
import type { Gesture } from '../../../session/frames/gesture.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { useActions, usePage, useUi } from '../../store/hooks/use-store.ts';
import { goToTime } from '../../store/playback/go-to-time.ts';
import { useNamed } from '../../widgets/names.ts';
import { useSize } from '../../widgets/use-size.ts';
import { useWindowEvent } from '../../widgets/use-window-event.ts';
import { type Content, simplificationNote } from '../drawing/content.ts';
import { createDiagramLayer, type DiagramLayer } from '../drawing/diagram-layer.ts';
import { placeLabels } from '../drawing/draw-edges.ts';
import { showTip, Walker } from '../pointing.tsx';
import type { Scene } from '../scene/scene.ts';
import { phaseWords } from '../words.ts';
import { aimAtArrow, aimAtLane, type Point } from './aim.ts';
import { Handle, identifyEdge } from './handles.tsx';
import type { Preview } from './use-preview.ts';
import { useWholeScene } from './use-whole-scene.ts';

interface FigureProps {
  readonly info: RunInfo;
  readonly preview: Preview;
  /** Receives the diagram's key and its remarks, which stand outside the figure. */
  readonly children: (scene: ReturnType<typeof useWholeScene>, note: string | null) => ReactNode;
}

const KEYS = 'Arrow keys walk the messages. Enter goes to one, or uses the tool on it or on its receiver.';

export function WholeFigure({ info, preview, children }: FigureProps): ReactNode {
  const named = useNamed();
  const { loop, clock, store } = usePage();
  const { applyGesture } = useActions();
  const tool = useUi(({ activeTool }) => activeTool?.tool ?? null);
  const box = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const tip = useRef<HTMLOutputElement>(null);
  const layer = useRef<DiagramLayer | null>(null);
  const pressed = useRef<Point | null>(null);
  const [span, setSpan] = useState<readonly [Point, Point] | null>(null);
  const [drawn, setDrawn] = useState<Pick<Content, 'phases' | 'level'>>({ phases: [], level: 'single' });
  const whole = useWholeScene(info, preview, useSize(box));
  const { input, scene, zoom, edges } = whole;
  const labels = scene === null ? [] : placeLabels(scene, edges);
  useEffect(() => {
    if (canvas.current === null) return;
    const canvases = { main: canvas.current, mini: null };
    const made = createDiagramLayer(canvases, loop, clock, () => input.current, setDrawn);
    layer.current = made;
    return made.destroy;
  }, [loop, clock, input]);

  const pointOf = ({ clientX, clientY }: PointerEvent): Point => {
    const { left = 0, top = 0 } = box.current?.getBoundingClientRect() ?? {};
    const x = (clientX - left) / zoom;
    const y = (clientY - top) / zoom;
    return scene?.geometry.turned ? { along: y, across: x } : { along: x, across: y };
  };
  // A gesture is aimed at what is drawn, so it must wait while that is out of date.
  const act = (gesture: Gesture | null): void => {
    if (gesture === null || !preview.isReady) return;
    if (layer.current !== null) showTip(tip.current, layer.current, null);
    void applyGesture(gesture);
  };
  const onPointerMove = (event: PointerEvent): void => {
    const point = pointOf(event);
    if (pressed.current !== null && tool === 'partition') setSpan([pressed.current, point]);
    if (layer.current === null) return;
    const aimsAtLane = tool !== null && !takesMessages(tool);
    showTip(
      tip.current,
      layer.current,
      aimsAtLane ? null : layer.current.hit(point.along, point.across),
      zoom,
    );
  };
  const onPointerUp = (event: PointerEvent): void => {
    const from = pressed.current;
    const to = pointOf(event);
    const current = layer.current?.current()?.scene;
    abandon();
    if (from === null || current === undefined) return;
    const hit = layer.current?.hit(to.along, to.across);
    if (tool === null) void goToTime(store, current.axis.target(current.view.invertX(to.along)).target);
    else if (!takesMessages(tool))
      act(aimAtLane(tool, current, preview.shown, tool === 'partition' ? from : to, to));
    else if (hit?.kind === 'row') act(aimAtArrow(tool, current, preview.shown, hit.ref.row));
  };
  const abandon = (): void => {
    pressed.current = null;
    setSpan(null);
  };
  // A second finger zooms, wherever it lands.
  useWindowEvent('pointerdown', ({ isPrimary }) => isPrimary || abandon(), true);
  const onEnter = (current: Scene, row: number): void => {
    if (tool === null) void goToTime(store, current.arrows.columns.sentAt.at(row) ?? 0);
    else act(aimAtArrow(tool, current, preview.shown, row));
  };
  return (
    <>
      <div
        className="timeline whole-run-figure"
        data-tool={tool}
        data-ready={preview.isReady}
        aria-busy={preview.isStale}
      >
        <Walker layer={layer} words={named(`${phaseWords(drawn.phases)} ${KEYS}`)} onEnter={onEnter}>
          <div
            className="timeline-strip"
            data-figure="Timeline"
            ref={box}
            onPointerDown={(event) => {
              event.currentTarget.setPointerCapture(event.pointerId);
              pressed.current = event.isPrimary && event.button === 0 ? pointOf(event) : null;
            }}
            onPointerMove={onPointerMove}
            onPointerUp={onPointerUp}
            onPointerCancel={abandon}
            onPointerLeave={() => layer.current && showTip(tip.current, layer.current, null)}
          >
            <canvas ref={canvas} data-zoom={zoom} />
            <output className="stage-tip small-text timeline-tip" ref={tip} hidden aria-hidden="true" />
          </div>
        </Walker>
        {span && <Span span={span} zoom={zoom} turned={scene?.geometry.turned === true} />}
        {scene &&
          preview.whole.edges.map((edge, index, all) => (
            <Handle
              key={identifyEdge(edge, all)}
              edge={edge}
              shown={edges[index] ?? edge}
              label={labels[index]}
              scene={scene}
              zoom={zoom}
              preview={preview}
              positionOf={(event) => scene.view.invertX(pointOf(event).along)}
            />
          ))}
      </div>
      {children(whole, simplificationNote(drawn.level))}
    </>
  );
}

interface SpanProps {
  readonly span: readonly [Point, Point];
  readonly zoom: number;
  readonly turned: boolean;
}

/** The lanes and the time that Partition is choosing. */
function Span({ span: [from, to], zoom, turned }: SpanProps): ReactNode {
  const x = turned ? 'across' : 'along';
  const y = turned ? 'along' : 'across';
  const style = {
    left: zoom * Math.min(from[x], to[x]),
    top: zoom * Math.min(from[y], to[y]),
    width: zoom * Math.abs(to[x] - from[x]),
    height: zoom * Math.abs(to[y] - from[y]),
  };
  return <div className="whole-run-span" style={style} />;
}
