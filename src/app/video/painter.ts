/** Paints the pictures of a video on a canvas: the caption, below it ring and board, and the run's name. */
import { createElement } from 'react';
import type { RunInfo } from '../../session/open/run-info.ts';
import { inMs } from '../format/names.ts';
import { collectSlices } from '../parts/export/figure.ts';
import { PRINT } from '../parts/export/print-palette.ts';
import { FONT } from '../parts/export/svg-text.ts';
import { Picture } from '../picture/picture.tsx';
import type { PageServices } from '../store/hooks/use-store.ts';
import { openStudio } from '../studio/studio.tsx';
import { getPrintScene } from '../widgets/canvas/printable.ts';
import type { Pen } from '../widgets/canvas/sprites.ts';
import { captionAt, isResting, type VideoStill } from './storyboard.ts';

export interface Painter {
  paint(still: VideoStill): Promise<void>;
  close(): void;
}

type Layer = HTMLImageElement | HTMLCanvasElement;

export const VIDEO = { width: 1920, height: 1080 };
/** The layout is that of a smaller window, so that its text is large on a slide. */
const SHEET = { width: 1120, height: 630 };
const PICTURE = { x: 24, y: 108, width: 1072, height: 492 };

export function openPainter(page: PageServices, pen: Pen, info: RunInfo): Painter {
  const studio = openStudio(page, PICTURE);
  let drawn: { readonly still: VideoStill; readonly layers: readonly Layer[] } | null = null;
  pen.scale(VIDEO.width / SHEET.width, VIDEO.height / SHEET.height);
  return {
    async paint(still) {
      const { frame, landed, time } = still;
      const mode = isResting(still) ? 'paused' : 'moving';
      const state = { frame, landed, info, mode, captioned: true } as const;
      const isSame =
        drawn?.still.frame === frame &&
        drawn.still.landed === landed &&
        isResting(drawn.still) === isResting(still);
      if (isSame && drawn?.still.time === time) return;
      // At rest the stage shows a reason, whose code may have to load first.
      if (drawn === null || (!isSame && isResting(still))) await studio.show(createElement(Picture), state);
      else if (!isSame) studio.change(state);
      const layers =
        isSame && drawn ? drawn.layers : await Promise.all(collectSlices(studio.root).map(loadLayer));
      drawn = { still, layers };
      studio.clock.set(time);
      pen.fillStyle = PRINT.paper;
      pen.fillRect(0, 0, SHEET.width, SHEET.height);
      for (const layer of layers) drawLayer(pen, layer, studio.root.getBoundingClientRect());
      drawWords(pen, still, info);
    },
    close: studio.close,
  };
}

async function loadLayer(slice: HTMLCanvasElement | string): Promise<Layer> {
  if (typeof slice !== 'string') return slice;
  const image = Object.assign(new Image(), { src: `data:image/svg+xml,${encodeURIComponent(slice)}` });
  await image.decode();
  return image;
}

function drawLayer(pen: Pen, layer: Layer, around: DOMRect): void {
  const { x, y, width, height } = PICTURE;
  if (layer instanceof HTMLImageElement) {
    pen.drawImage(layer, x, y, width, height);
    return;
  }
  const [scene, box] = [getPrintScene(layer), layer.getBoundingClientRect()];
  if (scene === null) return;
  const scale = Math.min(box.width / scene.width, box.height / scene.height);
  pen.save();
  pen.transform(scale, 0, 0, scale, x + box.left - around.left, y + box.top - around.top);
  scene.draw(pen, PRINT);
  pen.restore();
}

function drawWords(pen: Pen, still: VideoStill, info: RunInfo): void {
  const { headline, rest, isBroken } = captionAt(still, info);
  const { x, width } = PICTURE;
  const write = (text: string, font: string, colour: string, y: number, isRight = false): void => {
    Object.assign(pen, { font: `${font} ${FONT}`, fillStyle: colour, textAlign: isRight ? 'end' : 'start' });
    pen.fillText(text, isRight ? x + width : x, y, width);
  };
  pen.save();
  write(headline, '600 22px', isBroken ? PRINT.contra : PRINT.ink, 38);
  pen.font = `19px ${FONT}`;
  for (const [at, line] of twoLines(pen, rest).entries()) write(line, '19px', PRINT.ink, 66 + 25 * at);
  const { protocol, replicas, seed } = info;
  write(`Quorumscope · ${protocol.title}, n = ${replicas}, seed ${seed}`, '13px', PRINT.muted, 618);
  write(inMs(Math.floor(still.time / 1000) * 1000), '13px', PRINT.muted, 618, true);
  pen.restore();
}

/** The canvas narrows a second line that is too long. */
function twoLines(pen: Pen, text: string): readonly string[] {
  const words = text.split(' ');
  const fits = (count: number) => pen.measureText(words.slice(0, count).join(' ')).width <= PICTURE.width;
  const count = words.findLastIndex((_, at) => fits(at + 1)) + 1;
  return [words.slice(0, count).join(' '), words.slice(count).join(' ')];
}
