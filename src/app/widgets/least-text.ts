/** The sizes of text that the style sheets give to a drawing, in CSS px. They are 0 if there is none. */

/** A lecture sets it, in `picture.css`. */
export function minimalText(element: Element | null): number {
  return readPixels(element, '--least-text');
}

export function readFontSize(element: Element | null): number {
  return readPixels(element, 'font-size');
}

function readPixels(element: Element | null, property: string): number {
  if (element === null) return 0;
  return Number(getComputedStyle(element).getPropertyValue(property).replace('px', '')) || 0;
}
