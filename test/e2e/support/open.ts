/** Opens a run: by loading the page if it is blank, and else in place, which costs a tenth. */
import { expect, type Page } from '@playwright/test';
import { ofToday } from '../../support/address.ts';
import { replica } from './page.ts';

/** How much faster than the clock the page's animations run. Every frame is a picture drawn in software. */
const HASTE = 20;
const PREFERENCES = 'quorumscope.preferences.1';

const prepared = new WeakSet<Page>();

/** Opens the page at a hash, with all controls out as after a first run, and with reduced motion. */
export function openPage(page: Page, hash = ''): Promise<void> {
  return open(page, ofToday(hash) || '#/sandbox', false);
}

/** The same with the few controls that a newcomer finds. */
export function openFirstScreen(page: Page, hash = ''): Promise<void> {
  return open(page, ofToday(hash) || '#/sandbox', true);
}

async function open(page: Page, hash: string, fewControls: boolean): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  if (!prepared.has(page)) {
    prepared.add(page);
    await page.addInitScript(hurry, HASTE);
    if (!fewControls) await page.addInitScript(bringControlsOut, PREFERENCES);
  }
  if (page.url().startsWith('http')) {
    await page.keyboard.press('Escape');
    await page.mouse.move(0, 0);
    await page.evaluate(startOver, { hash, fewControls });
  } else await page.goto(`./${hash}`);
  await expect(replica(page, 0)).toBeVisible();
  // The link's panels follow the picture by one answer of the engine, and would undo a key pressed meanwhile.
  await page.evaluate(async () => void (await quorumscope.engine.ruleBook()));
}

/** Runs in the page. Animations take their time from the frames. */
function hurry(haste: number): void {
  const nextFrame = requestAnimationFrame;
  window.requestAnimationFrame = (draw) => nextFrame((now) => draw(now * haste));
}

/** Runs in the page. */
function bringControlsOut(key: string): void {
  try {
    localStorage.setItem(key, localStorage.getItem(key) ?? JSON.stringify({ fewControls: false }));
  } catch {
    // A page that may keep nothing shows what it shows.
  }
}

/** Runs in the page: gives its store the state that it had when it was loaded, and then follows the link. */
async function startOver({ hash, fewControls }: { hash: string; fewControls: boolean }): Promise<void> {
  const { store } = quorumscope;
  const { actions, catalogue, cursor } = store.getState();
  // The engine answers in order. An answer that was still due would bring the last run back.
  actions.pause();
  await actions.move({ kind: 'event', target: cursor });
  store.setState({ ...store.getInitialState(), catalogue, fewControls }, true);
  localStorage.clear();
  await new Promise(requestAnimationFrame);
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  scrollTo(0, 0);
  // The page ignores the address that it wrote last. A closing & makes it another one.
  history.replaceState(null, '', /[?&](edition|at)=/.test(hash) ? `${hash}&` : hash || '#');
  dispatchEvent(new HashChangeEvent('hashchange'));
}
