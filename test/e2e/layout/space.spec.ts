/** Space follows the content: a picture gets the room, and words take only what they need. */
import { expect, type Page } from '@playwright/test';
import { resize, stillBox } from '../support/geometry.ts';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { expectReadable } from '../support/layout-faults.ts';
import { button, side } from '../support/page.ts';
import { visit } from '../support/screens.ts';

async function visitOnLaptop(page: Page, hash: string): Promise<void> {
  await resize(page, 1280, 720);
  await visit(page, hash);
}

test(
  'space follows the content',
  journeyOnNewPage({
    'the run of a protocol gets more room than its idea': async (page) => {
      await visitOnLaptop(page, '#/pbft');
      const idea = await stillBox(page.locator('.protocol-card'));
      const run = await stillBox(page.locator('.player'));
      expect(run.width).toBeGreaterThan(2 * idea.width);
      await resize(page, 820, 1180);
      await expectReadable(page, 'a protocol on a tablet');
    },
    'an open tab shows its table': async (page) => {
      await visitOnLaptop(page, '#/sandbox');
      await side(page, 'Network');
      await expect(page.getByRole('img', { name: /^R3 to R0/ })).toBeInViewport({ ratio: 1 });
    },
    'the orders of four generals are named on a tablet': async (page) => {
      await resize(page, 820, 1180);
      await visit(page, '#/worlds?army=four');
      await expect(page.locator('.world-word').first()).toBeVisible();
      await expect(page.locator('.world-arrow')).toHaveCount(18);
      await expect(page.locator('.world-word')).toHaveCount(18);
    },
    'a challenge on a tablet gives its picture the width': async (page) => {
      await resize(page, 820, 1180);
      await visit(page, '#/challenge/fork-with-two');
      expect((await stillBox(page.locator('.course-picture'))).width).toBeGreaterThan(780);
      await expectReadable(page, 'a challenge on a tablet');
    },
    'the algorithm and the stage share a tablet': async (page) => {
      await resize(page, 820, 1180);
      await visit(page, '#/sandbox');
      await button(page, 'Algorithm').click();
      await expect(page.locator('.algorithm')).toBeVisible();
      const stage = await stillBox(page.locator('.sandbox-stage'));
      expect(stage.y + stage.height).toBeLessThan((await stillBox(page.locator('.transport'))).y);
      await button(page, 'Algorithm').click();
    },
    'a tablet shows the logs below the ring': async (page) => {
      await resize(page, 820, 1180);
      await visit(page, '#/sandbox');
      await expect(page.locator('.picture-ring')).toBeInViewport({ ratio: 1 });
      await expect(page.locator('.board')).toBeInViewport({ ratio: 1 });
      await expectReadable(page, 'the sandbox on a tablet');
    },
    'a button below the ring keeps clear of its card’s edge and of a tablet’s board': async (page) => {
      const wait = button(page, 'Let time pass');
      await resize(page, 1366, 650);
      await visit(page, '#/pbft/first-light?at=34&rests=1');
      const [card, low] = [await stillBox(page.locator('.sandbox-stage')), await stillBox(wait)];
      expect(card.y + card.height - low.y - low.height).toBeGreaterThan(5);
      await resize(page, 820, 1180);
      await expect(page.locator('[data-only] .board')).toBeVisible();
      const [board, high] = [await stillBox(page.locator('.board')), await stillBox(wait)];
      expect(high.y - board.y - board.height).toBeGreaterThan(5);
    },
    'the chart of a view is whole on a small laptop': async (page) => {
      await resize(page, 1366, 650);
      await visit(page, '#/sandbox');
      await button(page, 'XState machine in its Web Worker').click();
      await page.locator('.work-details').getByText('View', { exact: true }).click();
      await expect(page.locator('.work-chart').getByRole('img', { name: /^View/ })).toBeInViewport({
        ratio: 1,
      });
    },
    'mined blocks do not stretch': async (page) => {
      await visitOnLaptop(page, '#/mining');
      expect((await stillBox(page.locator('.mining-blocks').first())).height).toBeLessThan(110);
    },
    'a question of practice takes only the room that it needs': async (page) => {
      await resize(page, 390, 900);
      await visit(page, '#/practice');
      await page.getByRole('link', { name: 'Play a round' }).first().click();
      const task = await stillBox(page.locator('.practice-choices'));
      const buttons = await stillBox(page.locator('.course-buttons'));
      expect(buttons.y - task.y - task.height).toBeLessThan(20);
    },
    'the figures of a search do not fill the window': async (page) => {
      await resize(page, 1280, 720);
      await page.goto('./#/attack?protocol=pbft&seconds=600');
      expect((await stillBox(page.locator('.attack-search'))).height).toBeLessThan(300);
      await button(page, 'Cancel').click();
    },
  }),
);
