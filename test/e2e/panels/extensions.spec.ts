/** The places of the base show what the entry has passed to them. */
import { expect } from '@playwright/test';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { button, fromMenu } from '../support/page.ts';
import { visit } from '../support/screens.ts';

test(
  'single features fill their places in the base',
  journeyOnNewPage({
    'a term links to its lesson': async (page) => {
      await visit(page, '#/terms/quorum');
      await expect(page.locator('.terms [aria-current] a[href^="#/lesson/"]').first()).toBeInViewport();
    },
    'the algorithm links to its proof': async (page) => {
      await visit(page, '#/pbft/primary-crash');
      await button(page, 'Algorithm').click();
      await expect(page.getByRole('link', { name: 'Why is it safe?' })).toHaveAttribute(
        'href',
        '#/proof/pbft',
      );
    },
    'the list of keys has those of slides': async (page) => {
      await fromMenu(page, 'Keys');
      await expect(page.getByText('add this moment as a slide')).toBeAttached();
    },
  }),
);
