/** One mark on the stage: a message in flight, or a stack of them. Only its position changes. */
import type { Shape } from '../../../core/kernel/present.ts';
import type { ValueColour } from '../../theme/tokens.ts';
import type { Curve, Point } from '../../widgets/geometry/curve.ts';

export interface MessageMark {
  /** Id of the message, or of the first one in a stack. */
  readonly id: string;
  x: number;
  y: number;
  /** The direction of travel, as a unit vector. */
  dx: number;
  dy: number;
  /** The length of the line behind it, which points back to its sender. */
  tail: number;
  readonly size: number;
  readonly shape: Shape;
  readonly colour: ValueColour;
  readonly hollow: boolean;
  readonly double: boolean;
  /** True for resends and housekeeping, which are small and have no letter and no tail. */
  readonly quiet: boolean;
  /** Number of certificates that the message carries; 4 means more than three. */
  readonly pips: number;
  /** Letter of its value; null if it has none, or no room for it. */
  readonly letter: string | null;
  /** The values inside it, each drawn as a chip. Absent: there are none. */
  readonly chips?: readonly Chip[] | undefined;
  /** The side with room for words; 1 is the right. */
  readonly side: 1 | -1;
  /** True if it has shrunk on a crowded ring. A dot never leaves its link, and has no words beside it. */
  readonly isDot: boolean;
  /** The lines that show its way. Null if it has none. */
  route: readonly Curve[] | null;
  /** "240 COMMITs": how many of its kind are in flight. Null if they are few enough to count at a glance. */
  total: string | null;
  /** Number of messages that the mark stands for. */
  readonly count: number;
  /** The ids of these messages. A single one may leave them out. */
  readonly members?: readonly string[];
  /** True if another stack of this type has the same count, which then needs no mention. */
  readonly usual: boolean;
  readonly next: boolean;
  readonly selected: boolean;
  /** A held message has two bars beside it. */
  readonly held: boolean;
  /** An altered message has a zigzag around it. */
  readonly altered: boolean;
  /** The network's second copy, drawn at an offset. */
  readonly duplicate: boolean;
  readonly resend: boolean;
  /** The type's name. One mark of each type has it beside it. */
  readonly name: string | null;
  /** Written where the name does not fit. */
  readonly shortName?: string | undefined;
  readonly way: number;
  readonly text: string;
}

export interface Chip {
  readonly letter: string;
  readonly colour: ValueColour;
}

/** The height of a chip, px. */
export const CHIP = 15;

/** How far the chips of a mark reach beyond its shape, px. */
export function chipReach({ chips }: Pick<MessageMark, 'chips'>): number {
  return chips === undefined ? 0 : CHIP - 2;
}

export function chipWidth({ letter }: Chip): number {
  return CHIP + 7 * (letter.length - 1);
}

/** How far a chip with a word on it reaches to each side, beyond the room that any chip has. */
export function chipOverhang({ chips, size }: Pick<MessageMark, 'chips' | 'size'>): number {
  const chip = chips?.[0];
  return chip === undefined ? 0 : Math.max(0, (chipWidth(chip) - size) / 2 - (CHIP - 2));
}

/** The opacity of tails, of links in use, and of quiet marks. */
export const FAINT = 0.35;

/** The marks that get an arrow and a name. Quiet ones do only when nothing else is in flight. */
export function prominentMarks(marks: readonly MessageMark[]): readonly MessageMark[] {
  return marks.every(({ quiet }) => quiet) ? marks : marks.filter(({ quiet }) => !quiet);
}

/** The mark nearest to a point, within `reach`; null if there is none. */
export function markAt(marks: readonly MessageMark[], point: Point, reach: number): MessageMark | null {
  let found: MessageMark | null = null;
  let min = reach;
  for (const mark of marks) {
    const distance = Math.hypot(mark.x - point.x, mark.y - point.y);
    if (distance <= min) [found, min] = [mark, distance];
  }
  return found;
}

/** A mark or sign that the pointer can hit. */
export interface Target extends Point {
  readonly id: string;
  readonly text: string;
}
