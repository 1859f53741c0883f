/** Goes through a lesson or a challenge as a visitor does. */

import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { hashOfFile } from '../../../src/features/course/path/model/file-link.ts';
import { hasten } from './open.ts';
import { button } from './page.ts';

/** The address of a lesson as it was released. Its words stay the same when the built-in ones change. */
export function releasedLesson(id: string, step = 1): string {
  const released = JSON.parse(readFileSync('test/golden/released/edition-4/lessons.json', 'utf8'));
  return hashOfFile(released.find((lesson) => lesson.id === id).text).replace('?', `/${step}?`);
}

export function currentBeat(page: Page): Locator {
  return page.locator('.step-beat[data-current]');
}

export function feedback(page: Page): Locator {
  return page.locator('.course-feedback[data-right]');
}

export function mainButton(page: Page): Locator {
  return page.locator('.course-buttons .primary');
}

export function judgement(page: Page): Locator {
  return page.getByRole('status', { name: 'Judgement' });
}

/** Waits until no change of the lesson or challenge is under way. */
export async function waitUntilIdle(page: Page): Promise<void> {
  await expect(page.locator('main.course:visible')).toHaveAttribute('data-busy', 'false');
}

export async function openCourse(page: Page, hash: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await hasten(page);
  await page.goto(`./${hash}`);
  await waitUntilIdle(page);
}

/** Presses a button of a lesson, and waits for the next caption or line of a proof. */
export async function pressInLesson(page: Page, control = mainButton(page)): Promise<void> {
  const words = () => page.locator('.course-caption').allTextContents();
  const before = await words();
  await control.click();
  await expect.poll(words).not.toEqual(before);
  await waitUntilIdle(page);
}

/** In a short column, the main button first leads through the rest of the text. */
export async function readToEnd(page: Page): Promise<void> {
  for (let presses = 0; presses < 9 && (await page.locator('[data-has-more=true]').count()) > 0; presses++)
    await mainButton(page).press('Enter');
}

/** Presses the turns of a challenge on its screen, by keyboard. */
export async function pressTurns(page: Page, turns: readonly string[]): Promise<void> {
  for (const turn of turns) {
    const [, replica, label = turn] = /^R(\d+): (.*)/.exec(turn) ?? [];
    if (replica !== undefined) await page.locator(`[data-replica="${replica}"]`).press('Enter');
    const control = turn === 'Wait' ? page.getByRole('button', { name: /^Wait \d/ }) : button(page, label);
    await control.press('Enter');
    await waitUntilIdle(page);
  }
}

/** Waits for a decision of "Be a replica", and makes it. Both numbers count from 0. */
export async function decide(page: Page, at: number, choice: number): Promise<void> {
  const position = page.getByText(`Decision ${at + 1} of`);
  await expect(position).toBeVisible();
  await page.locator('.practice-choices button').nth(choice).click();
  await mainButton(page).click();
  await expect(page.locator('.practice-choices [aria-pressed=true]')).toHaveCount(0);
}
