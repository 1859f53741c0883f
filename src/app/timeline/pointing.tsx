/**
 * Points at a message of the diagram, with the arrow keys or with the pointer. Left and right move through
 * the messages in the order of their ends. Up and down change the lane.
 */

import { type KeyboardEvent, useState } from 'react';
import { applyNames } from '../../core/text/display-names.ts';
import { laneMarkWords } from '../../session/history/text/lane-marks.ts';
import { onArrows } from '../widgets/arrows.ts';
import { useNamed } from '../widgets/names.ts';
import type { DiagramLayer } from './drawing/diagram-layer.ts';
import { type Hit, rowWords } from './drawing/hit.ts';
import { scrollToLane } from './scene/lanes.ts';
import { isShown, lastKnownCursor, type RowRef, type Scene } from './scene/scene.ts';

interface WalkerProps {
  readonly layer: React.RefObject<DiagramLayer | null>;
  readonly words: string;
  readonly onEnter: (scene: Scene, row: number) => void;
  /** Scrolls the lanes. Absent if they always fit. */
  readonly onScroll?: (scroll: number) => void;
  readonly children: React.ReactNode;
}

/** Most rows searched for a message on another lane. */
const LOOKED = 50_000;

/** The tab stop. The message reached with the keys is highlighted and announced. */
export function Walker({ layer, words, onEnter, onScroll, children }: WalkerProps) {
  const named = useNamed();
  const [walk, setWalk] = useState<RowRef | null>(null);
  const [said, setSaid] = useState('');
  const walkTo = (find: typeof adjacentMessage) => (by: 1 | -1) => {
    const scene = layer.current?.current()?.scene;
    const to = scene === undefined ? null : find(scene, walk, by);
    if (scene === undefined || to === null) return;
    setWalk(to);
    setSaid(rowWords(scene, to));
    layer.current?.reveal(to);
    const lane = scene.lanes.ofPlace(scene.arrows.columns.receiver.at(to.row) ?? 0);
    onScroll?.(scrollToLane(scene.geometry, lane));
    layer.current?.point(to);
  };
  const walkByKey = onArrows({
    x: walkTo(adjacentMessage),
    y: walkTo(onOtherLane),
    ends: walkTo(firstOrLastMessage),
  });
  const onKeyDown = (event: KeyboardEvent) => {
    walkByKey(event);
    const scene = layer.current?.current()?.scene;
    if (layer.current === null || scene === undefined || event.defaultPrevented) return;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === 'Enter' && walk !== null) onEnter(scene, walk.row);
    else if (event.key === 'Escape' && walk !== null) {
      setWalk(null);
      setSaid('');
      layer.current.point(null);
    } else if (scene.figure !== undefined || !movesView(layer.current, event.key, scene.geometry.along))
      return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      className="timeline-walk flex-fill"
      role="application"
      aria-label={words}
      data-arrows
      // biome-ignore lint/a11y/noNoninteractiveTabindex: keys walk it.
      tabIndex={0}
      onKeyDown={onKeyDown}
      onBlur={() => layer.current?.point(null)}
    >
      {children}
      <output className="visually-hidden" aria-live="polite" aria-label="Message in the diagram">
        {named(said)}
      </output>
    </div>
  );
}

export function showTip(tip: HTMLOutputElement | null, layer: DiagramLayer, hit: Hit | null, zoom = 1): void {
  const scene = layer.current()?.scene;
  if (tip === null || scene === undefined) return;
  layer.point(hit?.kind === 'row' ? hit.ref : null);
  tip.hidden = hit === null;
  if (hit === null) return;
  const words =
    hit.kind === 'row' ? rowWords(scene, hit.ref) : hit.kind === 'mark' ? laneMarkWords(hit.mark) : hit.words;
  tip.textContent = applyNames(words, scene.values.names);
  const { turned, along, across } = scene.geometry;
  const onScreen = (a: number, c: number): readonly [number, number] =>
    turned ? [c * zoom, a * zoom] : [a * zoom, c * zoom];
  const [x, y] = onScreen(hit.along, hit.across);
  const [width, height] = onScreen(along, across);
  const onRight = x < width * 0.6;
  tip.style.left = onRight ? `${x + 12}px` : '';
  tip.style.right = onRight ? '' : `${width - x + 12}px`;
  const above = y > height * 0.55;
  tip.style.top = above ? '' : `${y + 14}px`;
  tip.style.bottom = above ? `${height - y + 10}px` : '';
}

/** The message before or after this one; without one, the last that has ended. */
function adjacentMessage(scene: Scene, from: RowRef | null, by: 1 | -1): RowRef | null {
  const start = startRow(scene, from);
  return next(scene, from === null ? start - by : start, by, () => true);
}

/** The first or the last message. */
function firstOrLastMessage(scene: Scene, _from: RowRef | null, by: 1 | -1): RowRef | null {
  return next(scene, by > 0 ? shownRows(scene) : -1, by > 0 ? -1 : 1, () => true);
}

/** The nearest message that ends on the lane above or below. */
function onOtherLane(scene: Scene, from: RowRef | null, by: 1 | -1): RowRef | null {
  const start = startRow(scene, from);
  const { receiver } = scene.arrows.columns;
  const laneOf = (row: number) => scene.lanes.ofPlace(receiver.at(row) as number);
  const wanted = laneOf(Math.max(0, start)) + by;
  const isThere = (row: number) => laneOf(row) === wanted;
  return next(scene, start, -1, isThere) ?? next(scene, start, 1, isThere);
}

/** The keys do not reach what the diagram hides. */
function shownRows(scene: Scene): number {
  return scene.arrows.endedBy(lastKnownCursor(scene));
}

function startRow({ arrows, cursor }: Scene, from: RowRef | null): number {
  return from === null || from.live ? arrows.endedBy(cursor) - 1 : from.row;
}

function next(scene: Scene, from: number, by: 1 | -1, wanted: (row: number) => boolean): RowRef | null {
  const end = shownRows(scene);
  for (let row = from + by, looked = 0; row >= 0 && row < end && looked < LOOKED; row += by, looked += 1)
    if (isShown(scene, scene.arrows, row) && wanted(row)) return { live: false, row };
  return null;
}

/** Zooms and pans with keys. Returns true if the key was one of these. */
function movesView(layer: DiagramLayer, key: string, along: number): boolean {
  if (key === '+' || key === '=') layer.zoom(1.5);
  else if (key === '-') layer.zoom(1 / 1.5);
  else if (key === 'PageDown') layer.pan(-along * 0.6);
  else if (key === 'PageUp') layer.pan(along * 0.6);
  else return false;
  return true;
}
