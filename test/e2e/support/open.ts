/** Opens a run: by loading the page if it is blank, and else in place, which costs a tenth. */
import { expect, type Page } from '@playwright/test';
import { ofToday } from '../../support/address.ts';
import { replica } from './page.ts';

/** How much faster than the clock the page's animations run. Every frame is a picture drawn in software. */
const HASTE = 20;

const prepared = new WeakSet<Page>();

/** Opens the sandbox at a hash, with reduced motion. */
export async function openPage(page: Page, link = ''): Promise<void> {
  const hash = ofToday(link) || '#/sandbox';
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await hasten(page);
  if (page.url().startsWith('http')) {
    await page.keyboard.press('Escape');
    await page.mouse.move(0, 0);
    await page.evaluate(startOver, hash);
  } else await page.goto(`./${hash}`);
  await expect(replica(page, 0)).toBeVisible();
  // The link's panels follow the picture by one answer of the engine, and would undo a key pressed meanwhile.
  await page.evaluate(async () => void (await quorumscope.engine.algorithm()));
}

/**
 * Shortens every animation, and the pause of each move with reduced motion. Call it before the page loads.
 */
export async function hasten(page: Page): Promise<void> {
  if (prepared.has(page)) return;
  prepared.add(page);
  await page.addInitScript(hurry, HASTE);
}

/** Runs in the page. Animations take their time from the frames. */
function hurry(haste: number): void {
  const nextFrame = requestAnimationFrame;
  window.requestAnimationFrame = (draw) => nextFrame((now) => draw(now * haste));
}

/** Runs in the page: gives its store the state that it had when it was loaded, and then follows the link. */
async function startOver(hash: string): Promise<void> {
  const { store } = quorumscope;
  const { actions, catalogue, offersChoices } = store.getState();
  const cursor = store.getState().frame?.cursor ?? 0;
  // The engine answers in order. An answer that was still due would bring the last run back.
  actions.pause();
  await actions.move({ kind: 'event', target: cursor });
  store.setState({ ...store.getInitialState(), catalogue, offersChoices }, true);
  localStorage.clear();
  await new Promise(requestAnimationFrame);
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  scrollTo(0, 0);
  // The page ignores the address that it wrote last. A closing & or ? makes it another one.
  const other = /[?&](edition|at)=/.test(hash) ? `${hash}&` : hash.replace(/^#\/[^/?]+\/[^?]+$/, '$&?');
  history.replaceState(null, '', other || '#');
  // The journey before may have ended on another screen.
  dispatchEvent(new PopStateEvent('popstate'));
  dispatchEvent(new HashChangeEvent('hashchange'));
}
