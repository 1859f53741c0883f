/**
 * A running timer is an arc around its replica that empties with the clock. The arcs are on the canvas, so an
 * animation frame renders no component.
 */

import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import { focusTimer } from '../../../session/frames/focus.ts';
import type { Frame, ReplicaFrame, TimerFrame } from '../../../session/frames/frame.ts';
import type { StepFocus } from '../../../session/frames/step-focus.ts';
import type { Palette } from '../../theme/tokens.ts';
import type { Layout } from '../../widgets/geometry/geometry.ts';

/** The timer that is drawn: of those that the protocol shows, the one that ends first. */
export function runningTimer(replica: ReplicaFrame): (TimerFrame & { readonly word: string }) | null {
  const { glyph } = replica;
  const timer = focusTimer(replica);
  if (timer === undefined) return null;
  return { ...timer, word: glyph?.timerWord ?? timer.name.replace(/^timeout(?=.)/, '').toLowerCase() };
}

/** The share of a timer that is left, from 1 to 0. */
export function shareLeft({ armedAt, dueAt }: TimerFrame, time: TimeUs): number {
  return Math.min(1, Math.max(0, (dueAt - time) / Math.max(1, dueAt - armedAt)));
}

/** "200 ms left", in whole milliseconds. */
export function describeTimeLeft({ dueAt }: TimerFrame, time: TimeUs): string {
  return `${inMs(Math.ceil((dueAt - time) / 1000) * 1000)} left`;
}

/** True just after a timeout. A timer that only starts each new epoch is a clock, and nobody is late. */
export function hasTimedOut({ trigger, glyph }: ReplicaFrame): boolean {
  return trigger?.kind === 'timeout' && (trigger.timer !== glyph?.viewWord || glyph.change !== null);
}

/** While messages are making progress, a timer matters only once less than this share of it is left. */
const URGENT_SHARE = 0.5;

/** @param isAsked true if a lesson's step is about timers */
export function shownTimer(
  replica: ReplicaFrame,
  frame: Frame,
  isAsked: boolean,
): ReturnType<typeof runningTimer> {
  const timer = runningTimer(replica);
  if (timer === null || isAsked || shareLeft(timer, frame.at) < URGENT_SHARE) return timer;
  return frame.inFlight.some(({ idle, resend, summary }) => !idle && !resend && summary.type !== 'REQUEST')
    ? null
    : timer;
}

/** The drawn timer, once it runs low or a client has had to ask again. An epoch's clock is never news. */
export function notableTimer(replica: ReplicaFrame, frame: Frame): ReturnType<typeof runningTimer> {
  const timer = shownTimer(replica, frame, false);
  if (timer === null || timer.name === replica.glyph?.viewWord) return null;
  const isOverdue = frame.requests?.rows.some(({ resentAt, answer }) => resentAt !== undefined && !answer);
  return isOverdue || shareLeft(timer, frame.at) < URGENT_SHARE ? timer : null;
}

interface TimerScene {
  readonly frame: Frame;
  readonly layout: Layout;
  readonly time: TimeUs;
  readonly stepFocus?: StepFocus | null;
}

const TOP = -Math.PI / 2;

/** @param expiring by replica: the share that is still drawn of a timer that has just run out */
export function drawTimers(
  pen: CanvasRenderingContext2D,
  { frame, layout, time, stepFocus }: TimerScene,
  palette: Palette,
  expiring?: ReadonlyMap<ReplicaId, number>,
): void {
  const radius = layout.level.glyph / 2 + (layout.level.crowd ? 3 : 5.5);
  pen.beginPath();
  for (const replica of frame.replicas) {
    const [timer, place] = [shownTimer(replica, frame, Boolean(stepFocus)), layout.replicas[replica.id]];
    // A lesson holds the timer that has expired, and not the one that follows it.
    const isExpired = stepFocus && hasTimedOut(replica);
    const share = expiring?.get(replica.id) ?? (isExpired ? null : timer && shareLeft(timer, time));
    if (share === null || place === undefined) continue;
    pen.moveTo(place.x, place.y - radius);
    // A gap remains in a full arc, so that it does not look like an outline.
    pen.arc(place.x, place.y, radius, TOP, TOP + 1.85 * Math.PI * share);
  }
  pen.lineWidth = layout.level.crowd ? 2 : 3;
  pen.strokeStyle = stepFocus ? palette.ink : palette.muted;
  pen.stroke();
}
