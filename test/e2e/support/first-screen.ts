/** Opens the copy of a first screen, which is closed to other tests, and compares it with the live one. */

/** The position of each text in the window. A repeated text has a number after it. */
export type Places = Record<string, readonly [x: number, y: number]>;

/** Runs in the page, before its scripts. */
export function exposeCopy(): void {
  const { attachShadow } = Element.prototype;
  Element.prototype.attachShadow = function () {
    return attachShadow.call(this, { mode: 'open' });
  };
}

/** Runs in the page. It reads the copy for as long as there is one. */
export function readPlaces(): Places {
  const shown = document.getElementById('first-screen')?.shadowRoot ?? document;
  const walker = document.createTreeWalker(shown, NodeFilter.SHOW_ELEMENT);
  const counts = new Map<string, number>();
  const places: Places = {};
  while (walker.nextNode()) {
    const element = walker.currentNode as Element;
    const hasText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim() !== '');
    if (!hasText || element.closest('.visually-hidden')) continue;
    if (!element.checkVisibility({ visibilityProperty: true })) continue;
    const text = element.textContent;
    const { x, y } = element.getBoundingClientRect();
    counts.set(text, (counts.get(text) ?? 0) + 1);
    places[`${text} ${counts.get(text)}`] = [x, y];
  }
  return places;
}

/** How far each text that is still there has moved, in px. */
export function listMoves(before: Places, after: Places): { text: string; distance: number }[] {
  return Object.entries(before).flatMap(([text, [x, y]]) => {
    const now = after[text];
    return now ? { text, distance: Math.round(Math.hypot(now[0] - x, now[1] - y)) } : [];
  });
}
