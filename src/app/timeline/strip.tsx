/**
 * The diagram with its canvas, minimap, tooltip and tools. It is one tab stop, and the arrow keys move
 * through the messages.
 */

import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import type { Frame } from '../../session/frames/frame.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import { useLectureZoom } from '../store/hooks/use-lecture.ts';
import { useActions, usePage, usePlaying, useUi } from '../store/hooks/use-store.ts';
import { useNamed, useNames } from '../widgets/names.ts';
import { useSize } from '../widgets/use-size.ts';
import { DiagramKey } from './diagram-key.tsx';
import { simplificationNote } from './drawing/content.ts';
import { createDiagramLayer, type DiagramLayer } from './drawing/diagram-layer.ts';
import type { Hit } from './drawing/hit.ts';
import { listKey } from './drawing/key.ts';
import { listenToGestures, listenToMinimap } from './gestures.ts';
import { showTip, Walker } from './pointing.tsx';
import { messageId } from './scene/arrow-store.ts';
import type { AxisKind } from './scene/axis.ts';
import type { Scene, VisibleRows } from './scene/scene.ts';
import { Tools } from './tools.tsx';
import { useSceneInput } from './use-scene-input.ts';
import { diagramWords } from './words.ts';

export interface StripProps {
  readonly info: RunInfo;
  readonly frame: Frame;
  readonly axis: AxisKind;
  readonly turned: boolean;
  readonly setAxis: (axis: AxisKind) => void;
}

export function Strip(props: StripProps) {
  const named = useNamed();
  const { loop, clock } = usePage();
  const box = useRef<HTMLDivElement>(null);
  const main = useRef<HTMLCanvasElement>(null);
  const mini = useRef<HTMLCanvasElement>(null);
  const tip = useRef<HTMLOutputElement>(null);
  const layer = useRef<DiagramLayer | null>(null);
  const [level, setLevel] = useState<VisibleRows['level']>('single');
  const [scrolled, setScrolled] = useState(0);
  const size = useSize(box);
  const zoom = useLectureZoom();
  const filter = useUi((state) => state.filter);
  const input = useSceneInput(props, size, scrolled);
  const plays = usePlaying();
  const isPlaying = useEffectEvent(() => plays);
  // After a pause, the view catches up with the playhead.
  useEffect(() => {
    if (!plays) loop.invalidate();
  }, [plays, loop]);
  const go = useEffectEvent(useClickHandler(layer));
  useEffect(() => {
    if (main.current === null || mini.current === null || box.current === null) return;
    const canvases = { main: main.current, mini: mini.current };
    const onSight = (sight: VisibleRows) => setLevel(sight.level);
    const made = createDiagramLayer(canvases, loop, clock, () => input.current, onSight, isPlaying);
    layer.current = made;
    const targets = {
      hover: (a: number, c: number) => showTip(tip.current, made, made.hit(a, c)),
      leave: () => showTip(tip.current, made, null),
      click: (a: number, c: number) => go(made.hit(a, c), made.positionAt(a)),
      scroll: (by: number) => setScrolled((before) => Math.max(0, before + by)),
    };
    const endGestures = listenToGestures(box.current, made, () => input.current?.geometry ?? null, targets);
    const endMinimap = listenToMinimap(mini.current, made);
    window.addEventListener('beforeprint', made.paint);
    return () => {
      window.removeEventListener('beforeprint', made.paint);
      endGestures();
      endMinimap();
      made.destroy();
      layer.current = null;
    };
  }, [loop, clock, input]);
  const names = useNames();
  const words = useMemo(() => {
    const { replicas, clients, length } = props.info;
    return diagramWords(
      { lanes: replicas + clients, events: length, level, axis: props.axis, filter },
      names,
    );
  }, [props.info, level, props.axis, filter, names]);
  const { move, select } = useActions();
  const enter = ({ arrows }: Scene, row: number) =>
    void move({ kind: 'event', target: arrows.columns.cursor.at(row) ?? 0 }).then(() =>
      select({ kind: 'message', id: messageId(arrows, row) }),
    );
  const note = simplificationNote(level);
  const { task, viewer, valueNames } = props.frame;
  // The first value serves as the example, so that the key keeps its size while the run plays.
  const letters = viewer === undefined && task === undefined ? [valueNames?.[0] ?? 'A'] : [];
  const key = input.current && <DiagramKey entries={listKey(input.current, letters)} />;
  return (
    <>
      <Tools {...props} layer={layer} />
      <Walker layer={layer} words={words} onEnter={enter} onScroll={setScrolled}>
        <div className="timeline-strip" data-figure="Timeline" ref={box}>
          <canvas ref={main} data-zoom={zoom} />
          <output className="stage-tip small-text timeline-tip" ref={tip} hidden aria-hidden="true" />
          {note !== null && <span className="timeline-chip small-text">{named(note)}</span>}
        </div>
      </Walker>
      {props.turned ? (
        <details className="hint">
          <summary>Key</summary>
          {key}
        </details>
      ) : (
        key
      )}
      <canvas ref={mini} className="timeline-mini" />
    </>
  );
}

/** Handles a click: it selects a message, selects a mark and moves there, or moves to an empty place. */
function useClickHandler(layer: React.RefObject<DiagramLayer | null>) {
  const { move, select } = useActions();
  return (hit: Hit | null, position: number): void => {
    const scene = layer.current?.current()?.scene;
    if (scene === undefined) return;
    if (hit?.kind === 'row') {
      const { live, row } = hit.ref;
      const store = live ? scene.live : scene.arrows;
      const id = messageId(store, row);
      const isSent = live || (store.columns.sentAt.at(row) as number) <= scene.time;
      const arrived = isSent
        ? Promise.resolve(true)
        : move({ kind: 'event', target: store.columns.cursor.at(row) as number });
      void arrived.then(() => select({ kind: 'message', id }));
    } else if (hit?.kind === 'mark') {
      const { cursor } = hit.mark;
      void move({ kind: 'event', target: cursor, back: cursor < scene.cursor }).then(() =>
        select({ kind: 'event', event: cursor - 1 }),
      );
    } else {
      const target = scene.axis.target(position);
      const isBack = target.kind === 'time' ? target.target < scene.time : target.target < scene.cursor;
      void move({ ...target, ...(isBack && target.kind === 'event' && { back: true }) });
    }
  };
}
