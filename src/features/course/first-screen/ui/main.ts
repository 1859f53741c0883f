/**
 * A small script that runs before the application. It shows the copy of a first screen that the build has
 * made (scripts/page/first-screens/), and keeps the live screen hidden until that is complete. The copy is in
 * a closed shadow root, so neither the application nor a test can mistake it for the live screen.
 */

import { isOrdinaryVisit } from '../../../../app/shell/preload.ts';
import { loadTypeface } from '../../../../app/theme/typeface.ts';
import { isPreview } from '../../path/ui/preview.ts';
import { fillCopy, fitCopy, readTheme } from './copy.ts';
import { BUSY, recordPresses, repeatPresses } from './presses.ts';

/** Text breaks into other lines when the typeface arrives, so the copy waits this long for it. */
const TYPEFACE_MS = 400;
/** A click follows the release of a finger within this time. */
const CLICK_MS = 50;

const root = document.getElementById('root');
const templates = document.querySelector<HTMLTemplateElement>('#first-screens');
templates?.remove();
if (root && templates && isOrdinaryVisit() && !isPreview()) showFirstScreen(root, templates.content);

function showFirstScreen(root: HTMLElement, templates: DocumentFragment): void {
  const host = Object.assign(document.createElement('div'), { id: 'first-screen' });
  const copy = Object.assign(document.createElement('div'), { className: 'copy' });
  const listening = new AbortController();
  const observer = new MutationObserver(update);
  let isPointerDown = false;

  function fill(): void {
    fillCopy(copy, templates);
    root.classList.toggle('is-covered', copy.querySelector('.screen') !== null);
    update();
  }

  /** The live bar takes over as soon as it exists, and the live screen once it is complete. */
  function update(): void {
    // A click would be lost if it began on the copy and ended on the live screen.
    if (isPointerDown || !host.isConnected) return;
    const hasLiveBar = root.querySelector('.top-bar') !== null;
    if (hasLiveBar && !copy.classList.contains('has-live-bar')) {
      handOver('.top-bar', copy, root);
      copy.classList.add('has-live-bar');
    }
    const isReady = root.classList.contains('is-covered') ? isComplete(copy, root) : hasLiveBar;
    const hasFailed = root.querySelector('[role=alert]:not(:empty)') !== null;
    if (!isReady && !hasFailed) return;
    observer.disconnect();
    listening.abort();
    root.classList.remove('is-covered');
    handOver('.screen', copy, root);
    host.remove();
  }

  function release(): void {
    isPointerDown = false;
    update();
  }

  const theme = readTheme();
  for (const { dataset } of [document.documentElement, copy]) dataset.theme = theme;
  host.attachShadow({ mode: 'closed' }).append(...templates.querySelectorAll('style'), copy);
  root.after(host);
  recordPresses(copy);
  copy.addEventListener('pointerdown', ({ button, target }) => {
    // The list of a select swallows the release.
    isPointerDown = button === 0 && !(target instanceof HTMLSelectElement);
  });
  const { signal } = listening;
  for (const type of ['pointerup', 'pointercancel', 'contextmenu'])
    addEventListener(type, () => setTimeout(release, CLICK_MS), { signal });
  addEventListener('hashchange', fill, { signal });
  addEventListener('resize', () => fitCopy(copy), { signal });
  observer.observe(root, { subtree: true, childList: true, attributeFilter: ['aria-busy', 'data-busy'] });
  fill();
  void revealWithTypeface(host).then(() => fitCopy(copy));
}

/** After an early click on a link, the application may still show the screen before. */
function isComplete(copy: Element, root: Element): boolean {
  const name = copy.querySelector('.screen')?.getAttribute('data-screen');
  const replica = root.querySelector(`[data-screen="${name}"] [aria-label^="R0"]`);
  return replica !== null && root.querySelector(BUSY) === null;
}

function handOver(selector: string, copy: Element, root: Element): void {
  const part = copy.querySelector(selector);
  const live = root.querySelector(selector);
  if (part === null || live === null) return;
  for (const { scrollTop, classList } of [part, ...part.querySelectorAll('[class]')])
    if (scrollTop > 0) root.querySelector(`.${classList[0]}`)?.scrollTo({ top: scrollTop });
  void repeatPresses(part, live);
}

async function revealWithTypeface({ style }: HTMLElement): Promise<void> {
  const reveal = (): void => void style.removeProperty('visibility');
  style.visibility = 'hidden';
  setTimeout(reveal, TYPEFACE_MS);
  await loadTypeface(document.querySelector<HTMLLinkElement>('link[as=font]')?.href ?? '');
  reveal();
}
