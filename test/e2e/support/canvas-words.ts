/** Notes the words on each canvas, which the document does not know, for the check of the layout. */
import type { Page } from '@playwright/test';

/** A text, with the box of its letters in the pixels of its canvas. */
export interface Written {
  readonly text: string;
  readonly box: DOMRect;
  readonly fontSize: number;
}

export type WatchedCanvas = HTMLCanvasElement & { written?: readonly Written[] };

/** Call it before the page loads. */
export async function watchCanvases(page: Page): Promise<void> {
  await page.addInitScript(noteWords);
}

/** Runs in the page. A word counts until its place is cleared, or its canvas gets another size. */
function noteWords(): void {
  const pens = CanvasRenderingContext2D.prototype;
  const { fillText, clearRect } = pens;
  const boxOn = (pen: CanvasRenderingContext2D, x: number, y: number, width: number, height: number) => {
    const { p1, p2, p3, p4 } = DOMQuad.fromRect({ x, y, width, height });
    return new DOMQuad(...[p1, p2, p3, p4].map((at) => at.matrixTransform(pen.getTransform()))).getBounds();
  };
  pens.fillText = function (text, x, y, ...rest) {
    const canvas: WatchedCanvas = this.canvas;
    const size = this.measureText(text);
    const [left, up] = [size.actualBoundingBoxLeft, size.actualBoundingBoxAscent];
    const [width, height] = [left + size.actualBoundingBoxRight, up + size.actualBoundingBoxDescent];
    const { a, b } = this.getTransform();
    const fontSize = Number(/([\d.]+)px/.exec(this.font)?.[1]) * Math.hypot(a, b);
    const box = boxOn(this, x - left, y - up, width, height);
    canvas.written = [...(canvas.written ?? []), { text, box, fontSize }];
    fillText.call(this, text, x, y, ...rest);
  };
  pens.clearRect = function (...area) {
    const canvas: WatchedCanvas = this.canvas;
    const { left, top, right, bottom } = boxOn(this, ...area);
    canvas.written = (canvas.written ?? []).filter(
      ({ box }) => box.right < left || box.left > right || box.bottom < top || box.top > bottom,
    );
    clearRect.apply(this, area);
  };
  for (const side of ['width', 'height']) {
    const own = Object.getOwnPropertyDescriptor(HTMLCanvasElement.prototype, side);
    Object.defineProperty(HTMLCanvasElement.prototype, side, {
      ...own,
      set(this: WatchedCanvas, pixels: number) {
        this.written = [];
        own?.set?.call(this, pixels);
      },
    });
  }
}
