/**
 * Finds what a reader cannot read: text that is cut off, texts that overlap, and parts marked `data-in-view`
 * that are outside the window or covered. All functions but the first run in the page.
 */
import type { Page } from '@playwright/test';

interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** One line of a text, as far as it can be seen. */
interface Line {
  readonly node: Text;
  readonly box: Box;
  readonly isCut: boolean;
}

export function layoutFaults(page: Page): Promise<string[]> {
  const functions = [allFaults, texts, linesOf, shared, brokenWords, overlapping, outOfView];
  return page.evaluate(`(() => { ${functions.join('\n')} return allFaults(); })()`);
}

function allFaults(): string[] {
  const lines = texts().flatMap(linesOf);
  const fields = [...document.querySelectorAll<HTMLInputElement>('input:not([readonly], .visually-hidden)')];
  const sideways = [document.documentElement, ...document.querySelectorAll('.screen')];
  const faults = [
    ...lines.filter(({ isCut }) => isCut).map(({ node }) => `cut off: ${node.data}`),
    ...fields.filter((one) => one.scrollWidth > one.clientWidth + 1).map(({ value }) => `cut off: ${value}`),
    ...texts().flatMap(brokenWords),
    ...overlapping(lines),
    ...[...document.querySelectorAll('[data-in-view]')].flatMap(outOfView),
    ...sideways.filter((one) => one.scrollWidth > one.clientWidth + 1).map(() => 'scrolls sideways'),
  ];
  return [...new Set(faults.map((fault) => fault.slice(0, 140)))];
}

function texts(): Text[] {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const found: Text[] = [];
  while (walker.nextNode()) found.push(walker.currentNode as Text);
  return found.filter(
    ({ data, parentElement: parent }) =>
      data.trim() !== '' &&
      parent?.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
      parent.closest('.visually-hidden, option, title, noscript') === null,
  );
}

/** What a box scrolls away is not cut off: the reader can bring it back. */
function linesOf(node: Text): Line[] {
  const range = document.createRange();
  range.selectNodeContents(node);
  return [...range.getClientRects()].map((whole) => {
    // The box of a line is higher than its letters.
    const margin = whole.height / 5;
    let box: Box = {
      left: whole.left,
      right: whole.right,
      top: whole.top + margin,
      bottom: whole.bottom - margin,
    };
    let isCut = false;
    for (
      let outer = node.parentElement;
      outer !== null && outer !== document.body;
      outer = outer.parentElement
    ) {
      const { overflowX, overflowY, position } = getComputedStyle(outer);
      if (overflowX !== 'visible' || overflowY !== 'visible') {
        const seen = shared(box, outer.getBoundingClientRect());
        const hides = (overflow: string) => overflow === 'hidden' || overflow === 'clip';
        isCut ||= hides(overflowX) && seen.right - seen.left < box.right - box.left - 1;
        isCut ||= hides(overflowY) && seen.bottom - seen.top < box.bottom - box.top - 1;
        box = seen;
        if (box.right <= box.left || box.bottom <= box.top) return { node, box, isCut };
      }
      if (position === 'fixed') break;
    }
    return { node, box, isCut: isCut || box.left < -1 || box.right > innerWidth + 1 };
  });
}

function shared(a: Box, b: Box): Box {
  return {
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  };
}

function brokenWords(node: Text): string[] {
  const range = document.createRange();
  return [...node.data.matchAll(/\b[A-Za-z]{2,20}\b/g)].flatMap(({ 0: word, index }) => {
    range.setStart(node, index);
    range.setEnd(node, index + word.length);
    const [first, ...others] = range.getClientRects();
    return others.some(({ top }) => top > (first?.top ?? 0) + 4) ? [`broken in two: ${word}`] : [];
  });
}

/** A menu or a dialog lies above the page on purpose. */
function overlapping(lines: readonly Line[]): string[] {
  const layerOf = ({ node }: Line) =>
    node.parentElement?.closest('dialog, [popover], [role=dialog], [role=menu]');
  return lines.flatMap((one, index) =>
    lines.slice(index + 1).flatMap((other) => {
      const { left, top, right, bottom } = shared(one.box, other.box);
      const overlap = right - left > 1.5 && bottom - top > 1 && one.node !== other.node;
      return overlap && layerOf(one) === layerOf(other)
        ? [`overlap: ${one.node.data} | ${other.node.data}`]
        : [];
    }),
  );
}

function outOfView(part: Element): string[] {
  const { left, top, right, bottom, width, height } = part.getBoundingClientRect();
  const above = document.elementFromPoint(left + width / 2, top + height / 2);
  const isInside = left > -1 && top > -1 && right < innerWidth + 1 && bottom < innerHeight + 1;
  const isCovered =
    !part.contains(above) && !above?.contains(part) && !above?.closest('dialog, [role=dialog], [role=menu]');
  const scrolls = getComputedStyle(part).overflowY !== 'visible' && part.scrollHeight > part.clientHeight + 1;
  if (!part.checkVisibility() || (isInside && !isCovered && !scrolls)) return [];
  return [`out of view: .${part.classList[0]} ${part.textContent}`];
}
