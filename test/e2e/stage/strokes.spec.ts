/** Links are cut and replicas are parted by a stroke on the stage, with a mouse or a finger, and by keys. */
import { expect } from '@playwright/test';
import { areas, expectNoAxeViolations } from '../support/axe.ts';
import { fingerOn, middleOf } from '../support/geometry.ts';
import { journey, journeyOnNewPage, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { button, moveByKey, replica, useTool } from '../support/page.ts';

const pollGroups = (page) =>
  expect.poll(() => page.evaluate(() => quorumscope.store.getState().frame?.groups));

test(
  'by mouse and keys',
  journey({
    'an open stroke cuts the links it crosses, and says so while it is drawn': async (page) => {
      await openPage(page);
      const [r0, r1] = [await middleOf(page, 0), await middleOf(page, 1)];
      const middle = { x: (r0.x + r1.x) / 2, y: (r0.y + r1.y) / 2 };
      await page.mouse.move(middle.x - 50, middle.y + 50);
      await page.mouse.down();
      await page.mouse.move(middle.x + 50, middle.y - 50, { steps: 10 });
      await expect(page.locator('.stroke-label')).toHaveText('cuts 2 links');
      await page.mouse.up();
      await expect(page.locator('.stroke-label')).toHaveCount(0);
      await expect(replica(page, 0)).toHaveAccessibleName(/link is cut/);
      await expect(replica(page, 1)).toHaveAccessibleName(/link is cut/);
      await expect(replica(page, 2)).not.toHaveAccessibleName(/link is cut/);
      await expectNoAxeViolations(areas(page, 'stage'));
      await page.keyboard.press('z');
      await expect(replica(page, 0)).not.toHaveAccessibleName(/link is cut/);
      await expect(replica(page, 1)).not.toHaveAccessibleName(/link is cut/);
    },
    'Escape gives a stroke up, and nothing happens': async (page) => {
      const [r0, r1] = [await middleOf(page, 0), await middleOf(page, 1)];
      await page.mouse.move(r1.x, r0.y);
      await page.mouse.down();
      await page.mouse.move(r0.x, r1.y, { steps: 10 });
      await expect(page.locator('.stroke-label')).toHaveText(/^cuts/);
      await page.keyboard.press('Escape');
      await expect(page.locator('.stroke-label')).toHaveCount(0);
      await page.mouse.up();
      // The engine answers in order, so a cut would be there before this step.
      await moveByKey(page, 'ArrowRight');
      await expect(replica(page, 0)).not.toHaveAccessibleName(/is cut|cut off/);
      await expect(page.getByRole('dialog')).toBeHidden();
    },
    'a stroke that closes on itself parts the replicas inside from the rest': async (page) => {
      const r1 = await middleOf(page, 1);
      const half = 60;
      await page.mouse.move(r1.x - half, r1.y - half);
      await page.mouse.down();
      for (const [x, y] of [
        [half, -half],
        [half, half],
        [-half, half],
        [-half, -half + 8],
      ] as const)
        await page.mouse.move(r1.x + x, r1.y + y, { steps: 6 });
      await expect(page.locator('.stroke-label')).toHaveText('{R1} | {R0, R2, R3}');
      await page.mouse.up();
      await pollGroups(page).toEqual([[1], [0, 2, 3]]);
      await expect(page.locator('.fence')).toHaveCount(1);
    },
    'the Partition tool splits the network by keys, too': async (page) => {
      await openPage(page);
      await useTool(page, 'Partition');
      await button(page, 'Split in half').press('Enter');
      await pollGroups(page).toEqual([
        [0, 1],
        [2, 3],
      ]);
    },
  }),
);

test.describe(() => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });

  test(
    'by touch',
    journeyOnNewPage({
      'a finger cuts links, but not by going up or down': async (page) => {
        await openPage(page);
        const [r0, r1] = [await middleOf(page, 0), await middleOf(page, 1)];
        const middle = { x: (r0.x + r1.x) / 2, y: (r0.y + r1.y) / 2 };
        const finger = await fingerOn(page);
        // The stroke begins well short of the ring's centre, where two more links cross.
        await finger.down(middle.x - 24, middle.y + 20);
        for (let step = 1; step <= 10; step += 1)
          await finger.move(middle.x - 24 + step * 8, middle.y + 20 - step * 7);
        await expect(page.locator('.stroke-label')).toHaveText('cuts 2 links');
        await finger.up();
        await expect(replica(page, 1)).toHaveAccessibleName(/link is cut/);
        await expect(replica(page, 2)).not.toHaveAccessibleName(/link is cut/);
        // Such a move belongs to the page, which may scroll.
        await finger.down(middle.x - 60, middle.y + 150);
        for (let step = 1; step <= 10; step += 1)
          await finger.move(middle.x - 60, middle.y + 150 - step * 12);
        await expect(page.locator('.stroke-label')).toHaveCount(0);
        await finger.up();
      },
    }),
  );
});
