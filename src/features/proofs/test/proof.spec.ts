/** "Why is it safe?" leads from a rule to its lemma and its run. */

import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { journeyOnNewPage, test } from '../../../../test/e2e/support/journey.ts';
import { listen } from '../../../../test/e2e/support/listen.ts';
import { button } from '../../../../test/e2e/support/page.ts';
import { visit } from '../../../../test/e2e/support/screens.ts';
import { packs } from '../../../assembly/protocols.ts';
import { served } from '../protocols/served.ts';

test(
  'a dropped rule leads to a failed lemma and to a real run',
  journeyOnNewPage({
    'Learn leads to the proof, where a lemma shows what it rests on': async (page) => {
      await visit(page, '#/learn');
      await page.locator('.card[href="#/proof"]').click();
      await page.getByRole('link', { name: 'PBFT' }).click();
      await expect(button(page, 'The idea')).toHaveAttribute('aria-pressed', 'true');
      await expect(page.locator('.groups-drawing [data-seat]')).toHaveCount(4);
      await page.locator('[data-lemma=one-vote] button').click();
      await page.getByText('Formula and premises').click();
      await expect(page.locator('.safety-premises li')).toHaveCount(1);
      await button(page, 'Change the rules').click();
    },
    'dropping a rule keeps the focus, and is announced once': async (page) => {
      const heard = await listen(page);
      const rule = page.locator('[data-rule=no-commit-phase]');
      await rule.press('Space');
      await expect(page).toHaveURL(/without=no-commit-phase&show=rules$/);
      await expect(page.locator('[data-fatal=true]')).toHaveAttribute('data-kind', 'decision');
      await expect(rule).toBeFocused();
      expect(await heard()).toHaveLength(1);
    },
    'the formulas show the changed guard': async (page) => {
      await button(page, 'Show the lemmas').click();
      await page.locator('[data-lemma=decision-backed][data-result=failed] button').click();
      await page.getByText('Formula and premises').click();
      await expect(page.locator('[data-changed=commit-quorum]')).toBeVisible();
      await expectNoAxeViolations(page);
    },
    'the attack plays, and opens in the sandbox': async (page) => {
      await button(page, 'Back to the run').click();
      await button(page, 'Watch the attack').click();
      await button(page, 'Back to the proof').click();
      await expect(button(page, 'Watch the attack')).toBeFocused();
      await page.locator('[data-fatal=true]').click();
      await page.locator('dialog .to-sandbox').click();
      await expect
        .poll(() => page.evaluate(() => quorumscope.store.getState().info?.bugs?.[0]?.id))
        .toBe('no-commit-phase');
    },
    'the headings of the views stay in sight beside the marked step': async (page) => {
      await visit(page, '#/proof/pbft?without=lowest-view-wins');
      await expect(page.locator('[data-fatal=true]')).toBeInViewport();
      await expect(page.getByRole('columnheader', { name: 'View 2' })).toBeInViewport();
    },
    'an address without a model names what is covered': async (page) => {
      await visit(
        page,
        `#/proof/${packs.find(({ definition }) => !served.includes(definition.id)).definition.id}`,
      );
      await expect(page.getByRole('alert')).toContainText('PBFT');
      await visit(page, '#/proof/pbft?without=first-reply-taken');
      await expect(page.getByRole('alert')).toContainText('no-commit-phase');
    },
  }),
);
