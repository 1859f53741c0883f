/** Draws where the copies of each broadcast are, while one mark stands for all of them. */
import type { Palette } from '../../theme/tokens.ts';
import { traceShape } from '../../widgets/canvas/shapes.ts';
import type { Front } from './placement.ts';

/** The dot of a broadcast's copy, px. */
const COPY = 6;

export function drawFronts(pen: CanvasRenderingContext2D, fronts: readonly Front[], palette: Palette): void {
  pen.lineWidth = 1;
  for (const colour of new Set(fronts.map((front) => front.colour))) {
    pen.beginPath();
    for (const { points, isDotted } of fronts.filter((front) => front.colour === colour))
      for (const [index, { x, y }] of points.entries()) {
        if (isDotted) traceShape(pen, 'disc', x, y, COPY);
        else if (index === 0) pen.moveTo(x, y);
        else pen.lineTo(x, y);
      }
    pen.fillStyle = palette[colour];
    pen.strokeStyle = palette.hair;
    if (fronts[0]?.isDotted) pen.fill();
    else pen.stroke();
  }
}
