/**
 * Lessons and challenges with a visitor's settings: motion is on, and the test looks at the window's pixels.
 */
import { expect, type Page, test } from '@playwright/test';
import { BROWSER_FLAGS } from '../../../../../scripts/launch-browser.mjs';
import {
  feedback,
  mainButton,
  releasedLesson,
  waitUntilIdle,
} from '../../../../../test/e2e/support/course.ts';
import { withoutErrors } from '../../../../../test/e2e/support/journey.ts';
import { button } from '../../../../../test/e2e/support/page.ts';
import { BEATS } from '../../../../../test/support/beats.ts';
import { hashOfFile } from '../../path/model/file-link.ts';

// The other specs give Chromium too little memory to paint the whole window.
const executablePath = process.env.CHROMIUM_PATH || undefined;
test.use({ launchOptions: { executablePath, args: BROWSER_FLAGS }, reuseContext: false } as object);

/** A jump shows its two ends, and at most one picture while the run opens. */
const MIN_PICTURES = 5;
const MAX_FRAMES = 400;

/** Runs in the page. Its animations get their time from the test, so a busy machine misses no picture. */
function takeTime(): void {
  const nextFrame = requestAnimationFrame;
  let time = 0;
  window.requestAnimationFrame = (draw) => nextFrame(() => draw(time));
  Object.assign(window, {
    async pass(ms: number) {
      time += ms;
      await new Promise(nextFrame);
      // The engine answers in order, so the frame that the page has asked for has come by then.
      await quorumscope.player.engine.traceHash(0);
      await new Promise(nextFrame);
    },
  });
}

const pass = (page: Page, ms: number) => page.evaluate(`pass(${ms})`);
const isBusy = async (page: Page) => (await page.locator('main.course').getAttribute('data-busy')) === 'true';

async function playToEnd(page: Page): Promise<void> {
  for (let frames = 0; frames < MAX_FRAMES && (await isBusy(page)); frames++) await pass(page, 400);
  await waitUntilIdle(page);
}

async function open(page: Page, hash: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(`./${hash}`);
  await expect(mainButton(page)).toBeVisible();
  await playToEnd(page);
  await expect(page.locator('.panel-wait')).toHaveCount(0);
}

/** Presses the main button, and counts the different pictures of a part until there are enough. */
async function picturesOf(page: Page, part: string, ms: number): Promise<number> {
  const clip = await page.locator(part).first().boundingBox();
  const pictures = new Set<string>();
  await mainButton(page).click();
  for (let frames = 0; frames < MAX_FRAMES && pictures.size < MIN_PICTURES; frames++) {
    pictures.add((await page.screenshot({ clip, animations: 'disabled' })).toString('base64'));
    if (frames > 2 && !(await isBusy(page))) break;
    await pass(page, ms);
  }
  return pictures.size;
}

test.beforeEach(({ page }) => page.addInitScript(takeTime));

for (const [name, hash, part, ms] of [
  ['the ring', releasedLesson('slow-or-dead'), '.picture-ring', 100],
  ['a log', releasedLesson('slow-or-dead', 5), '.picture-board', 400],
  ['a table', releasedLesson('undecided', 6), '.picture-board', 400],
  ['a tree', releasedLesson('three-deep'), '.picture-board', 400],
  ['a graph', releasedLesson('different-graphs-one-order'), '.picture-board', 400],
  ['a tree in slots', releasedLesson('who-is-slashed'), '.picture-board', 400],
  ['the figure of a lab', releasedLesson('wrong-price', 2), '.picture-board', 400],
  ['a challenge', '#/challenge/no-locks', '.picture-ring', 60],
] as const)
  test(`${name} moves`, ({ page }) =>
    withoutErrors(page, async () => {
      await open(page, hash);
      expect(await picturesOf(page, part, ms)).toBe(MIN_PICTURES);
    }));

test('the controls work, the answer waits for its event, and Continue does not wait', ({ page }) =>
  withoutErrors(page, async () => {
    const cursor = () => page.evaluate(() => quorumscope.player.store.getState().frame?.cursor ?? 0);
    const result = feedback(page);
    const slider = page.getByRole('slider', { name: 'Playhead' });
    await open(page, releasedLesson('slow-or-dead'));
    const start = await cursor();
    await button(page, 'They go on without it.').click();
    await mainButton(page).click();
    await expect(mainButton(page)).toHaveText('Show the result');
    await button(page, 'Pause').click();
    await slider.press('ArrowRight');
    await expect(button(page, 'Pause')).toBeVisible();
    await playToEnd(page);
    expect(await cursor()).toBeGreaterThan(start);
    await expect(result).toBeHidden();
    await button(page, 'Back').click();
    await expect.poll(cursor).toBe(start);
    await slider.press('End');
    await expect(result).toBeVisible();
    await button(page, 'Replay').click();
    await expect(button(page, 'Pause')).toBeVisible();
    expect(await cursor()).toBe(start);
    await expect(result).toBeVisible();
    await mainButton(page).click();
    await expect(page.getByRole('combobox', { name: 'Step' })).toHaveValue('2');
  }));

test('a press while the answer runs shows its explanation, also in a lecture', ({ page }) =>
  withoutErrors(page, async () => {
    for (const mode of ['', '&present=1']) {
      await open(page, `${hashOfFile(BEATS)}&choice=2${mode}`);
      await page.keyboard.press('PageDown');
      await expect(mainButton(page)).toHaveText('Show the result');
      await page.keyboard.press('PageDown');
      await expect(feedback(page)).toHaveAttribute('data-right', 'false');
    }
  }));

test('a challenge is judged when its last turn has played, and the player takes no turn', ({ page }) =>
  withoutErrors(page, async () => {
    const timeLeft = () => page.locator('.challenge-scores > :last-child').textContent();
    const readStorage = () => page.evaluate(() => JSON.stringify(localStorage));
    await open(page, '#/challenge/no-locks');
    const before = await timeLeft();
    await mainButton(page).click();
    await expect(button(page, 'Pause')).toBeVisible();
    expect(await timeLeft()).toBe(before);
    await playToEnd(page);
    const after = [await timeLeft(), await readStorage()];
    expect(after[0]).not.toBe(before);
    await button(page, 'Back').click();
    await button(page, 'Replay').click();
    await expect(button(page, 'Pause')).toBeVisible();
    expect([await timeLeft(), await readStorage()]).toEqual(after);
  }));
