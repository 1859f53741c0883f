/** Fits a caption's words into their box. */

/** The layouts of caption.css, from the most spacious one. */
const FITS = ['large', 'medium', 'small', 'run-on', 'tight', 'smallest'];

/** Chooses the most spacious layout that fits, so that the box never grows. If none fits, the box scrolls. */
export function fitCaption(box: HTMLElement, text: HTMLElement): void {
  const fits = FITS.some((fit) => {
    text.dataset.fit = fit;
    return text.offsetHeight <= box.clientHeight + 1;
  });
  if (fits) box.removeAttribute('tabindex');
  else box.tabIndex = 0;
}
