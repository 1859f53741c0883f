/** A copy of the studio's picture that no longer follows the run. It stays a vector drawing on paper. */
import { canvasSvg } from '../../../../app/parts/export/figure.ts';
import type { Studio } from '../../../../app/studio/studio.tsx';

export function createPrint({ root }: Studio): HTMLElement {
  const print = Object.assign(document.createElement('div'), { className: 'studio-print', inert: true });
  Object.assign(print.style, { width: root.style.width, height: root.style.height });
  print.append(...Array.from(root.children, (child) => child.cloneNode(true)));
  const copies = print.querySelectorAll('canvas');
  for (const [at, canvas] of root.querySelectorAll('canvas').entries()) {
    const src = `data:image/svg+xml,${encodeURIComponent(canvasSvg(canvas))}`;
    copies[at]?.replaceWith(Object.assign(new Image(), { src, alt: '', className: canvas.className }));
  }
  for (const part of print.querySelectorAll('[data-in-view]')) part.removeAttribute('data-in-view');
  return print;
}
