/**
 * Checks the screen of one beat of a lesson. The course has a thousand of them, so the page keeps the checks,
 * and one call waits for the beat and runs them all. The functions that are not exported run in the page.
 */
import { expect, type Page } from '@playwright/test';
import type { WatchedCanvas } from './canvas-words.ts';
import { focusFaults } from './focus-faults.ts';
import { layoutFaults, PATIENCE_MS } from './layout-faults.ts';
import { pointFaults, wordsOfPoint } from './point-faults.ts';

/** Returns true if the beat has more text below the edge of its column. */
export async function lookAtBeat(page: Page, { caption, point }, where: string): Promise<boolean> {
  const words = wordsOfPoint(point);
  const look = () => page.evaluate((args) => globalThis.checkBeat?.(...args), [caption, words, PATIENCE_MS]);
  let seen = await look();
  if (seen === undefined) {
    await layoutFaults(page);
    const functions = [
      checkBeat,
      isShown,
      focusFaults,
      pointFaults,
      partsCutOff,
      smallTexts,
      surplusControls,
    ];
    await page.evaluate(`(() => { ${functions.join('\n')} globalThis.checkBeat = checkBeat; })()`);
    seen = await look();
  }
  if (seen.faults.length > 0) expect.soft(seen.faults, where).toEqual([]);
  return seen.hasMore;
}

/** A part may need some frames to fit itself to its place, so a fault counts only if it stays. */
async function checkBeat(caption: string, words: readonly string[], patienceMs: number) {
  const began = Date.now();
  while (!isShown(caption)) {
    if (Date.now() - began > 6 * patienceMs) throw new Error(`${location.hash} does not show: ${caption}`);
    await new Promise(requestAnimationFrame);
  }
  // The column measures a new question in one frame, and sets the main button in the next.
  for (let frames = 0; frames < 2 && document.querySelector('.question'); frames++)
    await new Promise(requestAnimationFrame);
  for (let frames = 0; ; frames++) {
    const faults = [
      ...(await focusFaults()),
      ...pointFaults(words),
      ...globalThis.layoutFaults(),
      ...partsCutOff(),
      ...smallTexts(),
      ...surplusControls(),
    ];
    if (faults.length === 0 || frames > 60)
      return { faults, hasMore: document.querySelector('[data-has-more=true]') !== null };
  }
}

function isShown(caption: string): boolean {
  const current = document.querySelector(
    'main[data-busy=false] :is(.step-beat[data-current], .proof [aria-current] > span)',
  );
  return (
    current?.textContent.replace(/\s/g, ' ') === caption.replace(/\s/g, ' ') &&
    document.querySelector('[aria-busy=true], .panel-wait') === null
  );
}

/** The question with all its answers must be whole once its turn has come. The same holds for a card. */
function partsCutOff(): string[] {
  const isInside = (part: Element, room: Element | null): boolean => {
    const [a, b] = [part.getBoundingClientRect(), (room ?? part).getBoundingClientRect()];
    return a.top > b.top - 2 && a.bottom < b.bottom + 2 && a.left > b.left - 2 && a.right < b.right + 2;
  };
  const read = [...document.querySelectorAll('[data-has-more=false] :is([data-current], .question)')].slice(
    -1,
  );
  return [...read, ...document.querySelectorAll('.message-card, .course-buttons .primary')]
    .filter(
      (part) =>
        !['.course-text', '.card-box', '.course-picture', '.screen'].every((room) =>
          isInside(part, part.closest(room)),
        ),
    )
    .map((part) => `not whole in sight: .${part.classList[0]} ${part.textContent.slice(0, 40)}`);
}

function smallTexts(): string[] {
  const sizes: [string, number][] = [];
  const walker = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { textContent: text, parentElement: parent } = walker.currentNode;
    if (text.trim() === '' || !parent.checkVisibility() || parent.closest('.visually-hidden')) continue;
    const { a = 1, b = 0 } = parent.getScreenCTM?.() ?? {};
    sizes.push([text, Number.parseFloat(getComputedStyle(parent).fontSize) * Math.hypot(a, b)]);
  }
  for (const canvas of document.querySelectorAll<WatchedCanvas>('canvas'))
    for (const { text, fontSize } of canvas.written ?? [])
      sizes.push([text, (fontSize * canvas.getBoundingClientRect().width) / canvas.width]);
  return sizes
    .filter(([, size]) => size > 0 && size < 11.95)
    .map(([text, size]) => `${size.toFixed(1)} px: ${text}`);
}

/** Replicas and other places do not count. The board, the player and a proof are one control each. */
function surplusControls(): string[] {
  // The options of one receiver count as one control, as they are one tab stop.
  const selector =
    'main :is(a, button, select, input, [tabindex="0"]):not([type=radio]:not(:checked))' +
    ':not([data-replica], .answer-place, .player-controls button, .proof li + li button, .course-text)';
  const controls = [...document.querySelectorAll(selector)].filter((control) =>
    control.checkVisibility({ visibilityProperty: true }),
  );
  const names = controls.map(({ textContent }) => textContent.slice(0, 20));
  return innerWidth <= 600 && names.length > 12 ? [`too many controls: ${names.join(' | ')}`] : [];
}
