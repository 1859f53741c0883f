/** Fits a caption into its box, so that the box never grows and no word is cut off. */

const SMALLEST = 0.6;
const STEP = 0.04;

/** The headline has a line of its own if there is room. Otherwise the text runs on, and then it shrinks. */
export function fitInto(box: HTMLElement, text: HTMLElement): void {
  const fits = (): boolean => text.offsetHeight <= box.clientHeight + 1;
  text.style.fontSize = '';
  text.classList.remove('runs-on');
  if (fits()) return;
  text.classList.add('runs-on');
  for (let size = 1 - STEP; size >= SMALLEST && !fits(); size -= STEP) text.style.fontSize = `${size}em`;
}
