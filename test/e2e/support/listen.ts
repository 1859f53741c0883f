/** Records what a screen reader would announce: each change of a live region. */
import type { Page } from '@playwright/test';
import { caption } from './page.ts';

/** Returns a function that lists the texts that were announced from now on. */
export async function listen(page: Page): Promise<() => Promise<string[]>> {
  const heard = await page.evaluateHandle(() => {
    const texts: string[] = [];
    const LIVE = '[aria-live], [role=status], [role=alert], output';
    const observer = new MutationObserver((changes) => {
      const regions = changes.flatMap(({ target, addedNodes }) => {
        const changed = target instanceof Element ? target : target.parentElement;
        const added = [...addedNodes].filter((node) => node instanceof Element);
        return [changed, ...added].flatMap((element) => element?.closest(LIVE) ?? []);
      });
      for (const region of new Set(regions)) {
        const text = region.textContent?.trim() ?? '';
        if (text !== '' && !region.matches('[aria-live=off], [aria-hidden=true]')) texts.push(text);
      }
    });
    observer.observe(document.body, { subtree: true, childList: true, characterData: true });
    return texts;
  });
  return () => heard.jsonValue();
}

export async function captionText(page: Page): Promise<string> {
  return (await caption(page).locator('.caption-words').textContent())?.trim() ?? '';
}
