/** Chooses among several layouts of a reason the one that has the best place on the stage. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { ShownPart, ShownReason } from '../../../session/frames/reason.ts';
import { valueColour } from '../../format/value-colours.ts';
import { type Box, boxWithin, gapTo } from '../../widgets/geometry/boxes.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import { isCramped } from '../../widgets/geometry/geometry.ts';
import { actsAsLeader } from '../glyphs/roles.ts';
import type { Block } from './blocks.tsx';
import { drawReason, PADDING } from './content.tsx';
import { DENSITIES } from './pieces.tsx';
import { placeBubble, pointerTip } from './place.ts';
import { type BubbleScene, surroundingsOf } from './surroundings.ts';

export interface Bubble {
  /** The part of the reason that has room. */
  readonly shown: ShownReason;
  readonly content: Block;
  readonly box: Box;
  /** Null if the bubble has no pointer. */
  readonly tip: Point | null;
}

/** The widths at which the lines of a bubble may break, the usual one first. */
const WIDTHS = [240, 290, 380, 200, 150];
const POINTER_SHARES = [0.1, 0.25, 0.4, 0.55, 0.7, 0.85];
const CROWN = { halfWidth: 12, height: 20 } as const;

/** Null if it has no room. */
export function arrangeBubble(reason: ShownReason, scene: BubbleScene, link?: string): Bubble | null {
  const { frame, layout } = scene;
  const around = surroundingsOf(speakerOf(reason), scene);
  const widest = around.room.right - around.room.left - 2 * PADDING;
  const usual = layout.dock ? [] : WIDTHS.map((width) => Math.min(width, widest));
  const widths = layout.dock || isCramped(layout) ? [widest, ...usual] : usual;
  const colourOf = (name: string | undefined) => valueColour(frame, name);
  // An outcome alone only repeats the caption, so it is shown only to somebody who has asked for it.
  const forms = listForms(reason, frame.replicas[reason.replica]?.trigger?.kind === 'quorum').filter(
    ({ parts }) => parts.length > 0 || scene.isAsked,
  );
  for (const shown of forms) {
    const layouts = DENSITIES.flatMap((density) =>
      widths.map((width) =>
        drawReason(
          shown,
          { width, density, names: shown.names, blockNames: shown.blockNames, colourOf },
          link,
        ),
      ),
    );
    const contents = layouts.filter(isWorthTrying);
    const place = placeBubble(contents, around);
    const content = place && contents[place.choice];
    if (!place || !content) continue;
    const tip = around.speaker && tipAtReplica(place.box, around.speaker, reason.replica, scene);
    const isCrossing = tip !== null && crossesAny(place.box, tip, scene.taken);
    return { shown, content, box: place.box, tip: isCrossing ? null : tip };
  }
  return null;
}

/**
 * A step and its wait together, and then with less and less of the one that matters less.
 * @param isQuorumSeated true if the replica's seats show the quorum that it has just reached
 */
function listForms({ wait, ...step }: ShownReason, isQuorumSeated: boolean): ShownReason[] {
  if (wait === undefined) return shorterForms(step);
  const isSeated = isQuorumSeated && step.parts[0]?.form === 'count';
  const both = { ...step, parts: step.parts.slice(isSeated ? 1 : 0), wait };
  if (step.isRoutine || step.parts.length === 0) return [both, { ...both, parts: [] }, ...shorterForms(wait)];
  const brief = { ...both, wait: { ...wait, parts: [] } };
  return [both, brief, { ...brief, outcome: '' }, ...shorterForms(step)];
}

/**
 * The whole reason, then without naming who shares it, then with shorter chains, and then without more and
 * more of its last parts. The last resort is its first part without the outcome.
 */
function shorterForms(reason: ShownReason): ShownReason[] {
  const parts = reason.parts.map(shortenChain);
  const cut = parts.map((_, index) => ({ ...reason, parts: parts.slice(0, parts.length - 1 - index) }));
  const short = { ...reason, alike: [], parts };
  const bare = parts.length > 0 ? [{ ...short, parts: parts.slice(0, 1), outcome: '' }] : [];
  return [reason, { ...reason, alike: [] }, short, ...cut, ...bare];
}

/** A block extends a chain if it extends the chain's last block, so that one is enough. */
function shortenChain(part: ShownPart): ShownPart {
  if (part.form !== 'comparison' || part.relation !== 'extends' || part.right.log === undefined) return part;
  return { ...part, right: { ...part.right, log: part.right.log.slice(-1) } };
}

/** A pointer from above ends at the crown of a leader. */
function tipAtReplica(box: Box, at: Point, id: ReplicaId, { frame, layout }: BubbleScene): Point {
  const { glyph, crowd } = layout.level;
  const replica = frame.replicas[id];
  const tip = pointerTip(box, at, glyph / 2 + 3);
  const meetsCrown =
    replica && actsAsLeader(replica) && tip.y < at.y && Math.abs(tip.x - at.x) < CROWN.halfWidth;
  return meetsCrown && !crowd ? pointerTip(box, at, glyph / 2 + CROWN.height) : tip;
}

/** True if a pointer would cover seats or a button. An outline then shows whose bubble it is. */
function crossesAny(box: Box, tip: Point, taken: readonly Box[]): boolean {
  const { left, top } = boxWithin(box, tip, 0, 0);
  const points = POINTER_SHARES.map((share) => ({
    x: left + share * (tip.x - left),
    y: top + share * (tip.y - top),
  }));
  return taken.some((other) => points.some((point) => gapTo(other, point) === 0));
}

/** Two quorums are about several replicas, so their bubble belongs to none. */
export function speakerOf({ replica, parts }: ShownReason): ReplicaId | null {
  return parts[0]?.form === 'quorums' ? null : replica;
}

/** Wherever a layout has room, an earlier one that is no larger has room too. */
function isWorthTrying({ width, height }: Block, index: number, all: readonly Block[]): boolean {
  return !all.slice(0, index).some((earlier) => earlier.width <= width && earlier.height <= height);
}
