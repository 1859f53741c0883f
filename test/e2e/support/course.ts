/** Goes through a lesson or a challenge as a visitor does. `each` is called wherever the screen rests. */
import { expect, type Locator, type Page } from '@playwright/test';
import { SEED, solutions } from '../../course/solutions.ts';
import { button } from './page.ts';

type Each = (where: string) => Promise<void>;

/** The guide has the most presses. */
const MAX_PRESSES = 40;

export function mainButton(page: Page): Locator {
  return page.locator('.course-buttons .primary');
}

export function judgement(page: Page): Locator {
  return page.getByRole('status', { name: 'Judgement' });
}

/** Waits until no change of the lesson or challenge is under way. */
export async function rested(page: Page): Promise<void> {
  await expect(page.locator('main.course')).toHaveAttribute('data-busy', 'false');
}

export async function openCourse(page: Page, hash: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`./${hash}`);
  await rested(page);
}

/** Presses a button of a lesson, and waits for the next caption. */
export async function pressInLesson(page: Page, control = mainButton(page)): Promise<void> {
  const caption = page.locator('.course-caption');
  const before = await caption.textContent();
  await control.click();
  await expect(caption).not.toHaveText(before ?? '');
  await rested(page);
}

/** Begins at the lesson that is open, takes the first answer of each question, and stops at its end. */
export async function walkLesson(page: Page, each: Each): Promise<void> {
  await rested(page);
  for (let presses = 0; presses < MAX_PRESSES; presses += 1) {
    await each(`press ${presses}`);
    if (/^(Next lesson|To the challenges)$/.test(await mainButton(page).innerText())) return;
    const answers = page.locator('.course-answers button:enabled');
    if ((await answers.count()) > 0) await answers.first().click();
    await pressInLesson(page);
  }
  throw new Error(`expected a lesson of at most ${MAX_PRESSES} presses`);
}

/** The address at which `solveChallenge` can solve a challenge. */
export function challengeAddress(id: string): string {
  return `#/challenge/${id}?seed=${SEED}`;
}

/** Begins at the challenge that is open. */
export async function solveChallenge(page: Page, id: string, each: Each): Promise<void> {
  const press = async (control: Locator) => {
    await control.click();
    await rested(page);
  };
  await rested(page);
  await each('start');
  for (const [at, turn] of (solutions[id] ?? []).entries()) {
    if (turn === 'until judged') {
      for (let presses = 0; presses < MAX_PRESSES && (await judgement(page).innerText()) === ''; presses += 1)
        await press(mainButton(page));
    } else if (typeof turn === 'string') await press(mainButton(page));
    else {
      await page.locator(`[data-replica="${turn[0]}"]`).press('Enter');
      await expect(button(page, turn[1])).toBeVisible();
      await each(`menu ${at}`);
      await press(button(page, turn[1]));
    }
    await each(`turn ${at}`);
  }
  await expect(judgement(page)).toHaveAttribute('data-outcome', 'solved');
}
