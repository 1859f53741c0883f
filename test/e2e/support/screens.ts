/** Goes to any screen, and waits until it has loaded and computed what it shows. */
import type { Page } from '@playwright/test';

/** The title of `#/course`, the lightest screen. */
const BETWEEN = 'This course could not be opened';

export async function visit(page: Page, hash: string, address = './'): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  // By way of a screen without a run, so that nothing of the last screen is taken for this one.
  if (page.url().startsWith('http')) {
    await page.evaluate(() => location.assign('#/course'));
    await page.waitForFunction((title) => document.querySelector('h1')?.textContent === title, BETWEEN);
  }
  await page.goto(`${address}${hash}`);
  await shown(page);
}

/** It asks the page itself, because a locator costs several times as much. */
export async function shown(page: Page): Promise<void> {
  await page.waitForFunction(
    (between) =>
      (document.querySelector('h1')?.textContent ?? between) !== between &&
      document.querySelector('[aria-busy=true], [data-busy=true], .panel-wait, .loading, #first-screen') ===
        null,
    BETWEEN,
  );
}

/** The addresses of the cards below a heading of Learn, or of all labs. */
export async function cardsOf(page: Page, heading: string): Promise<string[]> {
  await visit(page, heading === 'Labs' ? '#/labs' : '#/learn');
  const section = `section:has(> h2:text-is("${heading}"))`;
  // The classic protocols follow in a section of their own.
  const cards = page.locator(heading === 'Labs' ? '.card' : `${section} .card, ${section} + section .card`);
  return cards.evaluateAll((all) => all.map((card) => card.getAttribute('href') ?? ''));
}
