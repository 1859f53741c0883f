/**
 * Shows what the last event did to messages: refused ones bounce off their receiver, lost ones fall off their
 * link. Their signs stay, so that a paused page and a print show them too.
 */

import type { FlightEnd, Frame } from '../../../session/frames/frame.ts';
import { markKey } from '../../../session/frames/step-focus.ts';
import { valueColour } from '../../format/value-colours.ts';
import { describeMessage } from '../../format/value-names.ts';
import { letterOfMessage } from '../../format/values.ts';
import type { Palette } from '../../theme/tokens.ts';
import { traceShape } from '../../widgets/canvas/shapes.ts';
import { type Point, pointAt } from '../../widgets/geometry/curve.ts';
import type { Layout } from '../../widgets/geometry/geometry.ts';
import { legAt } from '../../widgets/geometry/legs.ts';
import { curveForLink } from '../../widgets/geometry/link-curves.ts';
import type { FocusScene } from './in-focus.ts';
import type { Target } from './mark.ts';
import type { MessageScene } from './scene.ts';
import type { WordPlaces } from './word-places.ts';

const BOUNCE_MS = 160;
export const DROP_MS = 200;

export interface FateMark extends Target {
  readonly kind: 'refused' | 'dropped';
  /** Position of the message while it bounces or falls; null afterwards. */
  readonly moving: Point | null;
  readonly fate: FlightEnd;
}

/** @param age ms since the fates appeared; Infinity without animation */
export function fateMarks(
  { frame, layout }: { readonly frame: Frame; readonly layout: Layout },
  age: number,
): FateMark[] {
  const { earlierDrops = [], fates } = frame;
  return [...fates, ...earlierDrops].flatMap((fate, index) => {
    if (fate.fate === 'taken') return [];
    const { from, to } = legAt(fate, fate.endedAt ?? fate.dueAt);
    const curve = curveForLink(layout, from, to);
    const refused = fate.fate === 'refused';
    // A message is lost part of the way along its link, but a crashed receiver loses it at its own rim.
    const at = pointAt(curve, fate.share ?? (refused || fate.fate === 'crashed' ? 0.97 : 0.5));
    const passed = index < fates.length ? age / (refused ? BOUNCE_MS : DROP_MS) : 1;
    const back = pointAt(curve, 0.97 - 0.12 * Math.min(1, passed));
    const moving = passed >= 1 ? null : refused ? back : { x: at.x, y: at.y + 22 * passed * passed };
    const why = fate.why ?? fate.fate;
    const message = describeMessage(fate.summary.text, frame);
    const text = `${message}, ${fate.fate}${why === fate.fate ? '' : `: ${why}`}`;
    return [{ id: fate.id, kind: refused ? 'refused' : 'dropped', ...at, moving, fate, text } as const];
  });
}

export function drawFates(
  pen: CanvasRenderingContext2D,
  fates: readonly FateMark[],
  {
    styles,
    layout,
    frame,
    letters,
    stepFocus,
    pointed,
    typeWords,
  }: Pick<MessageScene, 'typeWords' | 'styles' | 'layout' | 'letters'> & FocusScene,
  palette: Palette,
  places: WordPlaces,
): void {
  const said = new Set<string>();
  for (const { kind, x, y, moving, fate } of fates) {
    if (moving !== null) {
      const style = styles.get(fate.summary.type);
      pen.beginPath();
      traceShape(pen, style?.shape ?? 'disc', moving.x, moving.y, layout.level.mark);
      pen.fillStyle = palette[valueColour(frame, letterOfMessage(frame, letters, fate.summary))];
      pen.fill();
    }
    const key = markKey.message(fate.id);
    const isStrong = stepFocus?.marks[key] || pointed?.includes(key);
    pen.strokeStyle = isStrong ? palette.ink : palette.muted;
    pen.lineWidth = isStrong ? 2.5 : 1.5;
    pen.beginPath();
    if (kind === 'refused') {
      pen.arc(x, y, 7, 0, 2 * Math.PI);
      pen.moveTo(x - 5, y + 5);
      pen.lineTo(x + 5, y - 5);
    } else {
      pen.moveTo(x - 4, y - 4);
      pen.lineTo(x + 4, y + 4);
      pen.moveTo(x + 4, y - 4);
      pen.lineTo(x - 4, y + 4);
    }
    pen.stroke();
    const side = x > layout.width - 140 ? -1 : 1;
    if (stepFocus?.marks[key] === false && !isStrong) continue;
    // Each reason is written once.
    const [withReason, short] = fateWords(fate);
    // A lesson gives the reason as a sentence below the ring, or in its own text.
    const long = typeWords || (stepFocus && kind === 'refused') ? short : withReason;
    const say = (text: string) =>
      places.draw(pen, text, { x, y }, palette, {
        side,
        room: 10,
        need: isStrong && text === short ? 'must' : 'may',
      });
    if (!said.has(long) && (say(long) || say(short))) said.add(long);
  }
}

/** "refused: stale view", "lost: cut", "PREPARE lost", and the same in one word. */
export function fateWords({
  fate,
  why,
  summary,
}: Pick<FlightEnd, 'fate' | 'why' | 'summary'>): readonly [string, string] {
  // Some codes begin with the type of the message.
  const prefix = `${summary.type}-`.toLowerCase();
  const reason = why?.slice(why.startsWith(prefix) ? prefix.length : 0).replaceAll('-', ' ');
  if (fate === 'refused') return [reason ? `refused: ${reason}` : fate, fate];
  const hasReason = fate === 'dropped' && why !== null && !['by hand', 'loss', 'rule'].includes(why);
  return [hasReason ? `lost: ${why}` : `${summary.type} lost`, 'lost'];
}
