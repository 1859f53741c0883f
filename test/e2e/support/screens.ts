/** Goes to any screen, and waits until it has loaded and computed what it shows. */
import { expect, type Page } from '@playwright/test';

export async function visit(page: Page, hash: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  // By way of a screen without a run, so that nothing of the last screen is taken for this one.
  if (page.url().startsWith('http')) {
    await page.goto('./#/terms');
    await expect(page.locator('.terms')).toBeAttached();
  }
  await page.goto(`./${hash}`);
  if (hash !== '#/terms') await expect(page.locator('.terms')).toHaveCount(0);
  await shown(page);
}

export async function shown(page: Page): Promise<void> {
  await expect(page.getByRole('heading', { level: 1 })).toBeAttached();
  await expect(page.locator('[aria-busy=true], [data-busy=true], .panel-wait')).toHaveCount(0);
}

/** The addresses of the cards below a heading of Home. */
export async function cardsOf(page: Page, heading: string): Promise<string[]> {
  await visit(page, '#/');
  const cards = page.locator(`section:has(> h2:text-is("${heading}")) .card`);
  return cards.evaluateAll((all) => all.map((card) => card.getAttribute('href') ?? ''));
}
