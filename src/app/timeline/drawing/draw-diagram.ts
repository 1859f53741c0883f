/**
 * Draws the sequence diagram. The strip, the large view, the lessons and the export all call this code, and
 * the distance between their lanes decides how much detail they get.
 */

import { shortenName } from '../../../core/text/display-names.ts';
import { isNamed, laneMiddle } from '../scene/lanes.ts';
import type { Scene } from '../scene/scene.ts';
import { drawValues } from './arrow-values.ts';
import type { Content } from './content.ts';
import { drawArrows } from './draw-arrows.ts';
import { drawFoot, drawGround, drawGst, drawRepeats, drawViewNames } from './draw-background.ts';
import { drawPartitions, drawWholeFaults } from './draw-edges.ts';
import { drawFaults } from './draw-faults.ts';
import { drawAnswers, drawDecisions, drawTransfers, drawWaits } from './draw-labels.ts';
import { drawMarks, drawStateNames, drawViolations, visibleMarks } from './draw-marks.ts';
import { drawPhases } from './draw-phases.ts';
import { FONT, type Ink } from './ink.ts';

/** @param drawMessages replaces the arrows, for example with columns that count them */
export function drawDiagram(
  ink: Ink,
  scene: Scene,
  content: Content,
  drawMessages = (): void => drawArrows(ink, scene, content),
): void {
  const { head, along, across } = scene.geometry;
  const whole = scene.figure?.whole;
  const faults = visibleMarks(scene, scene.marks.faults);
  ink.pen.save();
  ink.clip(head, 0, along - head, across);
  drawGround(ink, scene);
  if (whole) drawPartitions(ink, scene, whole.edges);
  drawPhases(ink, scene, content.phases);
  drawMessages();
  if (content.level !== 'columns') drawMarks(ink, scene);
  drawRepeats(ink, scene);
  drawViolations(ink, scene);
  // Whatever is drawn first keeps its place, and later text gives way to it.
  drawGst(ink, scene);
  if (whole) {
    drawWholeFaults(ink, scene, whole, faults);
    drawDecisions(ink, scene, whole.decisions);
    drawTransfers(ink, scene, whole.transfers);
    drawWaits(ink, scene, whole.waits);
    drawAnswers(ink, scene);
  } else drawFaults(ink, scene, faults);
  drawViewNames(ink, scene);
  // With a single value, the decisions of a whole run say which it is.
  if (!whole || scene.inputs || scene.arrows.contested.size > 0) drawValues(ink, scene, content);
  if (content.level === 'single') drawStateNames(ink, scene);
  drawFoot(ink, scene);
  ink.pen.restore();
  drawLaneNames(ink, scene);
}

function drawLaneNames(ink: Ink, { lanes, geometry, palette }: Scene): void {
  const { head, top, foot, across, pitch, turned } = geometry;
  if (pitch === 0) return;
  ink.pen.font = FONT;
  ink.pen.fillStyle = palette.ink;
  for (const [lane, { label }] of lanes.all.entries()) {
    const middle = laneMiddle(geometry, lane);
    if (!isNamed(geometry, lane) || middle < top || middle > across - foot) continue;
    const share = (turned ? Math.max(pitch, 24) : head) / ink.measure(label);
    const fitted = share >= 1 ? label : shortenName(label, Math.max(3, Math.floor(share * label.length) - 1));
    ink.centred(fitted, head / 2, middle);
  }
  const hasMore = laneMiddle(geometry, lanes.all.length - 1) > across - foot;
  if (hasMore && !turned) ink.text('…', head / 2 - 5, across - 4);
}
