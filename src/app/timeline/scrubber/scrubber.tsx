/** The space-time diagram as the scrubber: a click or a drag anywhere on it moves the playhead. */
import {
  type PointerEvent,
  type ReactNode,
  useEffect,
  useEffectEvent,
  useMemo,
  useRef,
  useState,
} from 'react';
import { applyNames } from '../../../core/text/display-names.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { laneMarkWords } from '../../../session/history/text/lane-marks.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { useActions, usePage, useUi } from '../../store/hooks/use-store.ts';
import { selectPanelView, type UiState } from '../../store/state/state.ts';
import { lazyPart } from '../../widgets/lazy-part.tsx';
import { registerTips, type Tip } from '../../widgets/tips.ts';
import { useSize } from '../../widgets/use-size.ts';
import { storyInSight } from '../drawing/draw-marks.ts';
import type { Scene } from '../scene/scene.ts';
import { useSceneInput } from '../use-scene-input.ts';
import { phaseWords } from '../words.ts';
import { faultsInSight, hasOverview } from './draw.ts';
import { type Painting, ScrubberLayer } from './layer.ts';
import './scrubber.css';

/** The least time between two paintings, and what each message in flight adds to it, ms. */
const [PAUSE_MS, PER_MESSAGE_MS] = [120, 0.1];
/** A screen reader hears this many marks, the latest ones. */
const MAX_SPOKEN = 12;
const OVERVIEW_TIP = 'This bar stands for the whole run.';

const PointMarks = lazyPart(() => import('./point-marks.tsx'), 'PointMarks');

export function Scrubber(): ReactNode {
  const { info, frame } = useThrottledRun();
  return info && frame && <Diagram info={info} frame={frame} />;
}

/** A run that plays may have a new frame sixty times a second, and the diagram needs far fewer. */
function useThrottledRun(): Pick<UiState, 'info' | 'frame'> {
  const { store } = usePage();
  const [shown, setShown] = useState(store.getState);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let last: UiState | undefined;
    const update = (): void => {
      const now = store.getState();
      timer = undefined;
      if (now.frame === last?.frame && now.info === last.info) return;
      last = now;
      setShown(now);
      timer = setTimeout(update, PAUSE_MS + PER_MESSAGE_MS * (now.frame?.inFlight.length ?? 0));
    };
    update();
    const stop = store.subscribe(() => timer === undefined && update());
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [store]);
  return shown;
}

/** A first visit loads the code of the story only once the visitor moves the playhead, or sees the story. */
function useShowsPoints(): boolean {
  const cursor = useUi(({ landed }) => landed?.cursor);
  const seesStory = useUi((state) => selectPanelView(state) === 'story');
  const [opening] = useState(cursor);
  const [shows, setShows] = useState(false);
  if (!shows && (seesStory || cursor !== opening)) setShows(true);
  return shows;
}

interface DiagramProps {
  readonly info: RunInfo;
  readonly frame: Frame;
}

function Diagram({ info, frame }: DiagramProps): ReactNode {
  const { loop, clock } = usePage();
  const { scrubTo } = useActions();
  const box = useRef<HTMLDivElement>(null);
  const messages = useRef<HTMLCanvasElement>(null);
  const playhead = useRef<HTMLDivElement>(null);
  const labels = useRef<HTMLCanvasElement>(null);
  const difference = useRef<HTMLSpanElement>(null);
  const showsPoints = useShowsPoints();
  const differsAt = useUi(({ beside }) => beside?.comparison?.differences[0]?.at ?? null);
  const [layer] = useState(() => new ScrubberLayer());
  const size = useSize(box);
  const zoom = useMemo(() => (size === null ? 1 : textZoom(box.current)), [size]);
  const input = useSceneInput(
    { info, frame, axis: 'time', turned: false, isScrubber: true },
    size && { width: size.width / zoom, height: size.height / zoom },
    0,
  );
  const fork = info.branches.find(({ current }) => current)?.forkedCursor ?? 0;
  const notes = info.notes.map(({ cursor }) => cursor);
  const flags = [fork, ...notes, ...(input.current?.found ?? [])].filter((at) => at > 0 && at <= info.length);
  const paint = useEffectEvent(() => {
    if (!input.current || !messages.current || !playhead.current || !labels.current) return;
    const elements = { messages: messages.current, playhead: playhead.current, labels: labels.current, zoom };
    const painting = layer.paint(elements, input.current, clock.time(), flags);
    if (difference.current !== null && differsAt !== null) layer.placeAt(difference.current, differsAt, zoom);
    if (painting === null) return;
    // These are written directly, because another render would ask for another painting.
    box.current?.setAttribute('aria-label', applyNames(describe(painting), frame.names));
    box.current?.toggleAttribute(
      'data-sample',
      painting.content.level === 'sample' && painting.scene.geometry.pitch > 0,
    );
  });
  useEffect(() => loop.paint(() => paint()), [loop]);
  useEffect(() => registerTips(box.current, () => (layer.painting ? listTips(layer.painting) : [])), [layer]);
  useEffect(() => clock.subscribe(loop.invalidate), [loop, clock]);
  useEffect(() => {
    if (differsAt !== null) loop.invalidate();
  }, [loop, differsAt]);
  const follow = ({ currentTarget, nativeEvent: { offsetX, offsetY } }: PointerEvent<HTMLElement>): void => {
    const time = layer.dragTime(offsetX / zoom);
    if (time !== null) scrubTo(time, 'time');
    else currentTarget.title = applyNames(tipAt(layer, offsetX / zoom, offsetY / zoom), frame.names);
  };
  return (
    <div
      ref={box}
      className="scrubber"
      role="img"
      aria-label="Space-time diagram"
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        layer.startDrag(event.nativeEvent.offsetY / zoom);
        follow(event);
      }}
      onPointerMove={follow}
      onLostPointerCapture={() => {
        layer.endDrag();
        loop.invalidate();
      }}
    >
      <canvas ref={messages} data-zoom={zoom} />
      <div ref={playhead} className="scrubber-playhead" />
      <canvas ref={labels} data-zoom={zoom} />
      {showsPoints && <PointMarks layer={layer} zoom={zoom} />}
      {differsAt !== null && (
        <span ref={difference} className="scrubber-difference" hidden>
          ≠
        </span>
      )}
      <span className="scrubber-note small-text">Only a sample of the messages is drawn.</span>
    </div>
  );
}

/** The diagram is laid out for text of 12 px. It grows as a whole with the page's small text. */
function textZoom(box: Element | null): number {
  return box === null ? 1 : Number(getComputedStyle(box).fontSize.replace('px', '')) / 12;
}

function violationsInSight(scene: Scene): readonly { readonly text: string; readonly along: number }[] {
  const { view, axis, arrows } = scene;
  return storyInSight(scene)
    .filter(({ kind }) => kind === 'violation')
    .map((mark) => ({ text: mark.text, along: view.applyX(axis.moment(arrows.momentOf(mark))) }));
}

function listTips({ scene }: Painting): readonly Tip[] {
  const { head, along: width, across: height } = scene.geometry;
  const marks = [
    ...faultsInSight(scene).map((fault) => ({ ...fault, text: laneMarkWords(fault.mark) })),
    ...violationsInSight(scene).map((violation) => ({ ...violation, across: height / 2 })),
    ...(hasOverview(scene) ? [{ text: OVERVIEW_TIP, along: head, across: height }] : []),
  ];
  return marks
    .filter(({ along }) => along >= 0 && along <= width)
    .sort((a, b) => a.along - b.along)
    .map(({ text, along, across }) => ({ read: () => text, at: [along / width, across / height] }));
}

function tipAt(layer: ScrubberLayer, x: number, y: number): string {
  if (layer.isOnOverview(y)) return OVERVIEW_TIP;
  const faults = layer.painting ? faultsInSight(layer.painting.scene) : [];
  const fault = faults.find(({ along, across }) => Math.hypot(along - x, across - y) < 12);
  if (fault) return laneMarkWords(fault.mark);
  const scene = layer.painting?.scene;
  const violation = scene && violationsInSight(scene).find(({ along }) => Math.abs(along - x) < 12);
  return violation?.text ?? 'Click or drag to move through the run.';
}

function describe({ scene, content }: Painting): string {
  const marks = [
    ...faultsInSight(scene).map(({ mark }) => ({ at: mark.at, text: laneMarkWords(mark) })),
    ...storyInSight(scene).filter(({ kind }) => kind === 'view' || kind === 'violation'),
    ...(scene.gst === undefined ? [] : [{ at: scene.gst, text: 'GST' }]),
  ].sort((a, b) => a.at - b.at);
  const said = marks.slice(-MAX_SPOKEN).map(({ text }) => text);
  return `${phaseWords(content.phases)}${said.length === 0 ? '' : ` Its marks: ${said.join('; ')}.`}`;
}
