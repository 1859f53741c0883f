/** Streamlet on the page: epochs by name, and the block tree with its forks, by keys and for everybody. */
import { expect } from '@playwright/test';
import { areas, expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { journey, test } from '../../../../test/e2e/support/journey.ts';
import { openPage } from '../../../../test/e2e/support/open.ts';
import { replica } from '../../../../test/e2e/support/page.ts';

const FORKED = '#/streamlet/streamlet-equivocation?at=330&select=R2&open=inspector,timeline&tab=replica';

test(
  'Streamlet',
  journey({
    'the block tree shows a fork, says who holds what, and is walked by keys': async (page) => {
      await openPage(page, FORKED);
      await expect(replica(page, 0)).toHaveAccessibleName(/epoch \d+/);
      await expect(page.getByRole('heading', { name: 'Variables' })).toBeVisible();
      await expectNoAxeViolations(areas(page, 'side'));
      // The replica's log takes the board's room.
      await page.getByRole('button', { name: 'Close the panel' }).click();
      await page.getByRole('button', { name: 'Enlarge the board' }).click();
      const board = page.getByRole('region', { name: 'Board' });
      await expect(board.getByRole('gridcell', { name: /: block 6′?, / })).toHaveCount(2);
      await expect(board.getByText('three in a row: the middle one is final')).toBeVisible();
      await board.getByRole('grid').first().focus();
      await page.keyboard.press('Enter');
      await expect(page.getByRole('dialog')).toContainText('Final at R0, R1, R2 and R3.');
      await board.getByRole('gridcell', { name: /: block 3, .*final/ }).click();
      await expect(page.getByRole('dialog')).toContainText('Rule “final”');
      await page.keyboard.press('ArrowRight');
      await expect(page.getByRole('dialog')).toHaveAccessibleName('Block 4: notarised');
      await page.keyboard.press('Escape');
      await expectNoAxeViolations(areas(page, 'stage', 'transport').or(board));
    },
    'a local view names the epoch of the others': async (page) => {
      await openPage(page, '#/streamlet/streamlet-silent-leader?at=60&select=R0');
      await page.getByRole('button', { name: 'What R0 knows' }).click();
      await page.getByRole('button', { name: 'What is true and what R0 knows, side by side' }).click();
      const known = page.getByRole('region', { name: 'As R0 knows it' });
      await expect(
        known.getByRole('button', { name: /^R2, unknown from here, epoch \d+, heard/ }),
      ).toBeVisible();
    },
  }),
);
