/**
 * Finds what a reader cannot read: text that is cut off, texts that overlap, and parts marked `data-in-view`
 * that are outside the window or covered. After `watchCanvases` it sees the words on a canvas too. All
 * functions that are not exported run in the page.
 */
import { expect, type Page } from '@playwright/test';
import type { WatchedCanvas } from './canvas-words.ts';

interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** One line of a text, as far as it can be seen. */
interface Line {
  /** The lines of one text have the same. */
  readonly of: object;
  readonly text: string;
  readonly parent: Element | null;
  readonly box: Box;
  readonly isCut: boolean;
}

/** A part may need a moment to fit itself to its place, so a fault counts only if it stays so long. */
export const PATIENCE_MS = 10_000;

/** A page keeps the check, because bringing and compiling it costs more than running it. */
export async function layoutFaults(page: Page): Promise<string[]> {
  const functions = [
    allFaults,
    texts,
    linesOf,
    wordsOn,
    seenOf,
    intersect,
    brokenWords,
    rawValue,
    overlapping,
    outOfView,
  ];
  return (
    (await page.evaluate<string[] | undefined>('globalThis.layoutFaults?.()')) ??
    page.evaluate(`(() => { ${functions.join('\n')} return (globalThis.layoutFaults = allFaults)(); })()`)
  );
}

export async function expectReadable(page: Page, message: string): Promise<void> {
  if ((await layoutFaults(page)).length === 0) return;
  await expect.soft.poll(() => layoutFaults(page), { message, timeout: PATIENCE_MS }).toEqual([]);
}

function allFaults(): string[] {
  const all = texts();
  const lines = [...all.flatMap(linesOf), ...[...document.querySelectorAll('canvas')].flatMap(wordsOn)];
  // A slider does not print its value.
  const fields = [
    ...document.querySelectorAll<HTMLInputElement>('input:not([readonly], [type=range], .visually-hidden)'),
  ];
  const sideways = [document.documentElement, ...document.querySelectorAll('.screen')];
  const faults = [
    ...lines.filter(({ isCut }) => isCut).map(({ text }) => `cut off: ${text}`),
    ...fields
      .filter((field) => field.scrollWidth > field.clientWidth + 1)
      .map(({ value }) => `cut off: ${value}`),
    ...all.flatMap(brokenWords),
    ...lines.flatMap(rawValue),
    ...overlapping(lines),
    // On a phone, a protocol's second picture follows below the first screen. An audit's rules hide its run.
    ...[...document.querySelectorAll('[data-in-view]:not(.protocol-second *, [inert] *)')].flatMap(outOfView),
    ...sideways
      .filter((element) => element.scrollWidth > element.clientWidth + 1)
      .map(() => 'scrolls sideways'),
  ];
  return [...new Set(faults.map((fault) => fault.slice(0, 140)))];
}

/** What a missing or unformatted value leaves in a sentence. Code may contain these words. */
function rawValue({ text, parent }: Line): string[] {
  const isRaw = /undefined|NaN|Rnull|\[object /.test(text) && !parent?.closest('code, pre, .code-editor');
  return isRaw ? [`raw value: ${text}`] : [];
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

function linesOf(node: Text): Line[] {
  const range = document.createRange();
  range.selectNodeContents(node);
  const { data: text, parentElement: parent } = node;
  return [...range.getClientRects()].map(({ left, top, right, bottom, height }) => {
    // The box of a line is higher than its letters.
    const box = { left, right, top: top + height / 5, bottom: bottom - height / 5 };
    return { of: node, text, parent, ...seenOf(box, parent) };
  });
}

function wordsOn(canvas: WatchedCanvas): Line[] {
  if (!canvas.checkVisibility({ visibilityProperty: true })) return [];
  const { x, y, width } = canvas.getBoundingClientRect();
  const scale = width / canvas.width;
  return (canvas.written ?? []).map((word) => {
    const { left, top, right, bottom } = word.box;
    const box = {
      left: x + left * scale,
      top: y + top * scale,
      right: x + right * scale,
      bottom: y + bottom * scale,
    };
    // A canvas has `overflow: clip`, so its own edge cuts words off too.
    return { of: word, text: word.text, parent: canvas, ...seenOf(box, canvas) };
  });
}

/** What a box scrolls away is not cut off: the reader can bring it back. */
function seenOf(whole: Box, parent: Element | null): Pick<Line, 'box' | 'isCut'> {
  let [box, isCut] = [whole, false];
  for (let outer = parent; outer !== null && outer !== document.body; outer = outer.parentElement) {
    const { clipPath, overflowX, overflowY, position } = getComputedStyle(outer);
    // This style keeps a text for screen readers alone.
    if (clipPath === 'inset(50%)') return { box: { ...box, right: box.left }, isCut: false };
    if (overflowX !== 'visible' || overflowY !== 'visible') {
      const seen = intersect(box, outer.getBoundingClientRect());
      const hides = (overflow: string) => overflow === 'hidden' || overflow === 'clip';
      isCut ||= hides(overflowX) && seen.right - seen.left < box.right - box.left - 1;
      isCut ||= hides(overflowY) && seen.bottom - seen.top < box.bottom - box.top - 1;
      box = seen;
      if (box.right <= box.left || box.bottom <= box.top) return { box, isCut };
    }
    if (position === 'fixed') break;
  }
  return { box, isCut: isCut || box.left < -1 || box.right > innerWidth + 1 };
}

function intersect(a: Box, b: Box): Box {
  return {
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  };
}

function brokenWords(node: Text): string[] {
  const range = document.createRange();
  range.selectNodeContents(node);
  if (range.getClientRects().length < 2) return [];
  return [...node.data.matchAll(/\b[A-Za-z]{2,20}\b/g)].flatMap(({ 0: word, index }) => {
    range.setStart(node, index);
    range.setEnd(node, index + word.length);
    const [first, ...others] = range.getClientRects();
    return others.some(({ top }) => top > (first?.top ?? 0) + 4) ? [`broken in two: ${word}`] : [];
  });
}

/** A menu or a dialog lies above the page on purpose, and so does a task below which its news scroll. */
function overlapping(lines: readonly Line[]): string[] {
  const layerOf = ({ parent }: Line) =>
    parent?.closest('dialog, [popover], [role=dialog], [role=menu], [data-pinned]');
  const found: string[] = [];
  for (const [index, line] of lines.entries())
    for (const other of lines.slice(index + 1)) {
      const { left, top, right, bottom } = intersect(line.box, other.box);
      if (right - left > 1.5 && bottom - top > 1 && line.of !== other.of && layerOf(line) === layerOf(other))
        found.push(`overlap: ${line.text} | ${other.text}`);
    }
  return found;
}

function outOfView(part: Element): string[] {
  const { left, top, right, bottom, width, height } = part.getBoundingClientRect();
  // The frame around a place to click is transparent.
  const above =
    document
      .elementsFromPoint(left + width / 2, top + height / 2)
      .find((element) => !element.matches('.answer-place')) ?? null;
  const isInside = left > -1 && top > -1 && right < innerWidth + 1 && bottom < innerHeight + 1;
  const isCovered =
    !part.contains(above) && !above?.contains(part) && !above?.closest('dialog, [role=dialog], [role=menu]');
  const scrolls = getComputedStyle(part).overflowY !== 'visible' && part.scrollHeight > part.clientHeight + 1;
  if (!part.checkVisibility() || (isInside && !isCovered && !scrolls)) return [];
  return [`out of view: .${part.classList[0]} ${part.textContent}`];
}
