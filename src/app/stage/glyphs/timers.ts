/**
 * A running timer is an arc around its replica that empties with the clock. The arcs are on the canvas, so an
 * animation frame renders no component.
 */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { Frame, ReplicaFrame, TimerFrame } from '../../../session/frames/frame.ts';
import type { Palette } from '../../theme/tokens.ts';
import type { Layout } from '../../widgets/geometry/geometry.ts';

/** The timer that is drawn: of those that the protocol shows, the one that ends first. */
export function runningTimer({
  glyph,
  timers,
}: ReplicaFrame): (TimerFrame & { readonly word: string }) | null {
  // A name with a slash belongs to a lie, not to the protocol.
  const timer = timers.find(
    ({ name, idle }) => glyph?.armed?.includes(name) ?? !(idle || name.includes('/')),
  );
  if (timer === undefined) return null;
  return { ...timer, word: glyph?.timerWord ?? timer.name.replace(/^timeout(?=.)/, '').toLowerCase() };
}

/** The share of a timer that is left, from 1 to 0. */
export function shareLeft({ armedAt, dueAt }: TimerFrame, time: TimeUs): number {
  return Math.min(1, Math.max(0, (dueAt - time) / Math.max(1, dueAt - armedAt)));
}

interface TimerScene {
  readonly frame: Frame;
  readonly layout: Layout;
  readonly time: TimeUs;
}

const TOP = -Math.PI / 2;

export function drawTimers(pen: CanvasRenderingContext2D, scene: TimerScene, palette: Palette): void {
  const { frame, layout, time } = scene;
  const thick = layout.level.crowd ? 2 : 3;
  const radius = layout.level.glyph / 2 + 2 + thick / 2;
  pen.beginPath();
  for (const replica of frame.replicas) {
    const [timer, place] = [runningTimer(replica), layout.replicas[replica.id]];
    if (timer === null || place === undefined) continue;
    pen.moveTo(place.x, place.y - radius);
    // A gap remains in a full arc, so that it does not look like a rim.
    pen.arc(place.x, place.y, radius, TOP, TOP + 1.92 * Math.PI * shareLeft(timer, time));
  }
  pen.lineWidth = thick;
  pen.strokeStyle = palette.muted;
  pen.stroke();
}
