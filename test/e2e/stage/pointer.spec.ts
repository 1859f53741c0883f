/**
 * What pointer and keys do on the picture: catch a message, choose a replica, and move the
 * playhead.
 */
import { expect, type Page } from '@playwright/test';
import { areas, expectNoAxeViolations } from '../support/axe.ts';
import { clickOn, middleOf, type Point, pointAt, stillBox } from '../support/geometry.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import {
  button,
  changeFault,
  cursor,
  expectCursor,
  moreMoves,
  playhead,
  replica,
  restartWith,
  round,
  runUntil,
  side,
  twin,
  useTool,
} from '../support/page.ts';

test(
  'replicas and messages',
  journey({
    'F2 shows the tooltip at the focus, and then those that the focus cannot reach': async (page) => {
      await openPage(page);
      const tip = page.locator('.title-tip');
      await replica(page, 1).focus();
      // The first focus loads the listener.
      await expect(async () => {
        await page.keyboard.press('F2');
        await expect(tip).toBeVisible({ timeout: 1000 });
      }).toPass({ timeout: 60_000 });
      await page.keyboard.press('Escape');
      await expect(tip).toBeHidden();
      await page.keyboard.press('F2');
      await expect(tip).toHaveText(String(await replica(page, 1).getAttribute('aria-label')));
      await page.keyboard.press('Shift+F2');
      await expect(tip).toHaveText(String(await replica(page, 0).getAttribute('aria-label')));
      const left = await replica(page, 0).evaluate((figure) => figure.getBoundingClientRect().x);
      expect((await stillBox(page.locator('.title-outline'))).x).toBeCloseTo(left, -1);
      const time = String(await page.locator('.transport-time').getAttribute('title'));
      await expect(async () => {
        await page.keyboard.press('F2');
        expect(await tip.textContent()).toBe(time);
      }).toPass({ intervals: [10], timeout: 60_000 });
      await expect(tip).toBeInViewport();
      await page.keyboard.press('Escape');
      await expect(replica(page, 1)).toBeFocused();
    },
    'the pointer can reach a message’s tooltip, and Escape closes it': async (page) => {
      await findRequest(page);
      const tip = page.locator('.ring-stage .stage-tip');
      const { x, y, width, height } = await stillBox(tip);
      await page.mouse.move(x + width / 2, y + height / 2, { steps: 12 });
      await expect(tip).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(tip).toBeHidden();
    },
    'the description of a link stays while the pointer moves to it': async (page) => {
      const from = await stillBox(replica(page, 1).locator('.ground'));
      const to = await stillBox(replica(page, 2).locator('.ground'));
      await page.mouse.move((from.x + to.x + to.width) / 2, (from.y + to.y + to.height) / 2);
      const tip = page.locator('.link-tip');
      const { x, y } = await stillBox(tip);
      await page.mouse.move(x + 4, y + 4);
      await expect(tip).toContainText('R2');
    },
    'a message in flight can be pointed at and opened': async (page) => {
      const { x, y } = await findRequest(page);
      await page.mouse.click(x, y);
      await expect(page.getByRole('tabpanel', { name: 'Evidence' })).toBeVisible();
      await expect(page.getByRole('tabpanel')).toContainText('REQUEST');
      await expectNoAxeViolations(areas(page, 'side'));
    },
    'a hint leaves when what it asks for is done': async (page) => {
      await openPage(page);
      await page.keyboard.press('x');
      const hint = page.getByText('Select a replica first');
      await expect(hint).toBeVisible();
      await page.keyboard.press('1');
      await expect(hint).toHaveCount(0);
    },
    'arrows walk replicas, payments and messages; a message can be dropped': async (page) => {
      await openPage(page);
      await round(page);
      await replica(page, 0).focus();
      for (let step = 0; step < 3; step += 1) await page.keyboard.press('ArrowDown');
      await expect(replica(page, 3)).toBeFocused();
      await page.keyboard.press('ArrowDown');
      await expect(page.locator('.stage').getByRole('button', { name: /Alice to/ })).toBeFocused();
      await page.keyboard.press('ArrowDown');
      const message = page.getByRole('button', { name: /^PRE-PREPARE .* from R0 to R1/ });
      await expect(message).toBeFocused();
      await page.keyboard.press('Enter');
      await expect(button(page, 'Deliver now')).toBeVisible();
      await expect(button(page, 'Edit the message…')).toHaveCount(0);
      await useTool(page, 'Drop');
      await replica(page, 0).press('ArrowUp');
      await page.keyboard.press('Enter');
      await expect(page.getByRole('img', { name: 'In flight: 2 PRE-PREPAREs', exact: true })).toBeVisible();
    },
    'Delete drops the message that is open; a late one says that it is held back': async (page) => {
      await openPage(page);
      await round(page);
      await replica(page, 0).focus();
      await page.keyboard.press('ArrowUp');
      const last = page.getByRole('button', { name: /^PRE-PREPARE .* to R3/ });
      await expect(last).toBeFocused();
      await page.keyboard.press('Enter');
      await expect(page.getByRole('tabpanel', { name: 'Evidence' })).toBeVisible();
      await page.keyboard.press('Delete');
      await expect(page.getByRole('img', { name: 'In flight: 2 PRE-PREPAREs', exact: true })).toBeVisible();
      await useTool(page, 'Delay');
      await replica(page, 0).press('ArrowUp');
      await page.keyboard.press('Enter');
      await side(page, 'Story');
      await changeFault(page, 'Delay', 50);
      await expect.poll(() => twin(page)).toMatch(/in flight, held back/);
    },
    'a message that a cut takes is in the table with its fate': async (page) => {
      await openPage(page);
      await useTool(page, 'Partition', 0);
      await button(page, 'Cut off R0').click();
      await expect(replica(page, 0)).toHaveAccessibleName(/cut off/);
      await round(page);
      await expect
        .poll(() => twin(page))
        .toMatch(/PRE-PREPARE\s+1\s+A \(\d+ USD to Tom\)\s+[\d.]+ ms\s+dropped: cut/);
    },
    'a sentence cuts a link in one direction': async (page) => {
      await openPage(page);
      await useTool(page, 'Drop', 0);
      await changeFault(page, 'What happens', 'Cut the links');
      await changeFault(page, 'Receivers', 'R1');
      await expect
        .poll(() => page.evaluate(() => quorumscope.store.getState().frame?.cuts))
        .toEqual([[0, 1]]);
    },
    'outside the sandbox a click on a replica opens nothing, and a stroke cuts nothing': async (page) => {
      await page.goto('./#/pbft');
      await expect(page.getByRole('region', { name: 'Transport' })).toBeHidden();
      await clickOn(page, 1);
      await expect(replica(page, 1)).toHaveAttribute('aria-pressed', 'true');
      await clickOn(page, 1, 'right');
      const [r0, r1] = [await middleOf(page, 0), await middleOf(page, 1)];
      await page.mouse.move(r0.x, r1.y);
      await page.mouse.down();
      await page.mouse.move(r1.x, r0.y, { steps: 4 });
      await expect(page.locator('.stroke-label').or(page.getByRole('dialog'))).toHaveCount(0);
      await page.mouse.up();
    },
  }),
);

test(
  'the transport',
  journey({
    'with less motion a step shows the next moment at once': async (page) => {
      await openPage(page);
      const before = await cursor(page);
      await (await moreMoves(page)).getByRole('button', { name: 'Step', exact: true }).click();
      await expectCursor(page, before + 1);
      await page.keyboard.press('Escape');
      const running = await page.evaluate(() => document.getAnimations().length);
      expect(running).toBe(0);
    },
    'a transfer that waits for its turn says so, until one goes on': async (page) => {
      await openPage(page);
      await round(page);
      await button(page, 'More ways to pay').click();
      await page.getByRole('button', { name: 'Send the transfer' }).click();
      const said = page.locator('.ctl-notice').filter({ hasText: /^Alice has taken it and sends it later/ });
      await expect(said).toBeVisible();
      await expectNoAxeViolations(said);
      await round(page);
      await expect(said).toHaveCount(0);
    },
    'the scrubber goes anywhere and back': async (page) => {
      await openPage(page);
      for (let rounds = 0; rounds < 5; rounds += 1) await round(page);
      const end = await cursor(page);
      await playhead(page).fill('7');
      await expectCursor(page, 7);
      await expect(playhead(page)).toHaveAttribute('aria-valuetext', /event 7 of/);
      await playhead(page).fill(String(end));
      await expectCursor(page, end);
    },
    'a restart that changes nothing leaves name and address as they are': async (page) => {
      await expect(page).toHaveURL(/at=/);
      await restartWith(page, {});
      await expect.poll(() => page.url()).toMatch(/#\/pbft\/pbft-log\?edition=\d+$/);
      await expect(page.getByRole('button', { name: /^Scenario:/ })).not.toContainText('changed');
    },
    'play goes on until it is paused, with motion': async (page) => {
      await openPage(page, '#/fault-free');
      await setSpeed(page, '0');
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      const before = await cursor(page);
      await page.getByRole('button', { name: 'Play' }).click();
      await expect.poll(() => cursor(page)).toBeGreaterThan(before + 4);
      await page.getByRole('button', { name: 'Pause' }).click();
      await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
      // What was on its way when it was pressed still arrives; then it stands.
      let last = -1;
      const stands = async () => {
        const before = last;
        last = await cursor(page);
        return last === before;
      };
      await expect.poll(stands, { intervals: [600] }).toBe(true);
    },
    'as fast as it goes reaches the end of the load in seconds': async (page) => {
      await setSpeed(page, '9');
      await page.getByRole('button', { name: 'Play' }).click();
      await expect.poll(() => cursor(page)).toBeGreaterThan(400);
    },
    'a run that is over says whether it ended as its scenario expects': async (page) => {
      await openPage(page, '#/pbft/equivocating-primary?at=200');
      const verdicts = await side(page, 'Verdicts');
      await expect(verdicts.getByText('as its scenario expects')).toBeHidden();
      await runUntil(page, 'quiet');
      await expect(verdicts.getByText('as its scenario expects')).toBeVisible();
    },
  }),
);

async function setSpeed(page: Page, notch: string): Promise<void> {
  await (await moreMoves(page)).getByRole('slider', { name: 'Speed' }).fill(notch);
  await button(page, 'More moves').click();
}

/** Moves the pointer along the edge of the payment's row, as an eye would, until its REQUEST answers. */
async function findRequest(page: Page): Promise<Point> {
  const row = await stillBox(page.locator('.payment-frame').first());
  const tip = page.locator('.ring-stage .stage-tip', { hasText: 'REQUEST' });
  // A tooltip that is already open would stay open under the pointer.
  await page.mouse.move(0, 0);
  for (let turn = 0; turn < 24; turn += 1) {
    const x = row.x + row.width + 20 + 12 * Math.floor(turn / 3);
    const y = row.y + row.height / 2 + 12 * ((turn % 3) - 1);
    await pointAt(page, x, y);
    if (await tip.isVisible()) return { x, y };
  }
  throw new Error('expected a REQUEST beside the payment, found none');
}
