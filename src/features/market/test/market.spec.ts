/** The market over the sandbox's stage, as somebody reads it who knows no finance. */
import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { journey, test } from '../../../../test/e2e/support/journey.ts';
import { expectReadable } from '../../../../test/e2e/support/layout-faults.ts';
import { openPage } from '../../../../test/e2e/support/open.ts';

test(
  'the market',
  journey({
    'a price that is dragged again and again never mixes two runs': async (page) => {
      await openPage(page);
      await page.goto('./#/market?rise=30&fund=100000');
      const answer = page.getByRole('region', { name: 'Conclusion' });
      await expect(answer).toContainText('29,463');
      await expect(page.locator('.day-trade')).toContainText(/20,000.*66,000/);
      const amounts = (await page.locator('.lab-first').innerText()).match(/\d+,\d{3}/g);
      expect(amounts.length).toBeLessThanOrEqual(11);
      const seen = await page.evaluateHandle(() => {
        const all: string[][] = [];
        const parts = ['.lab-answer', '[data-row="cost"] div', '[data-row="cost"] small'];
        const read = (part: string) => document.querySelector(part)?.textContent;
        const changes = { subtree: true, childList: true, characterData: true };
        const observer = new MutationObserver(() => all.push(parts.map(read)));
        observer.observe(document.querySelector('.lab'), changes);
        return all;
      });
      const slider = page.locator('.day-price').getByRole('slider');
      await slider.hover();
      await page.mouse.down();
      const { x, y, width } = await slider.boundingBox();
      for (const to of [x, x + width + 40]) await page.mouse.move(to, y + 10, { steps: 8 });
      await page.mouse.up();
      await expect(page).toHaveURL(/rise=40/);
      await expect(answer).toContainText('79,743');
      await slider.press('Home');
      await expect(page.locator('[data-row="cost"]')).toContainText('5,936');
      expect(await slider.boundingBox()).toMatchObject({ x, y, width });
      await slider.press('ArrowUp');
      await expect(page).toHaveURL(/rise=-19/);
      await slider.press('ArrowDown');
      await expect(page).toHaveURL(/rise=-20/);
      const pairs = await seen.jsonValue();
      expect(pairs.length).toBeGreaterThan(1);
      const amountsIn = (text: string) => (text.match(/\d[\d,]*/g) ?? []).map((n) => +n.replaceAll(',', ''));
      for (const [headline, bar, note] of pairs) {
        const [cost, fee = 0] = amountsIn(`${bar} ${note}`);
        expect(amountsIn(headline)).toContain(cost - fee);
      }
    },
    'a fault is announced, and can be read on a phone, when zoomed and in forced colours': async (page) => {
      await page.goto('./#/market?rise=40&fund=20000');
      const faults = page.getByRole('combobox', { name: 'Add a fault' });
      const headline = page.getByRole('region', { name: 'Conclusion' }).locator('.lab-answer');
      await faults.selectOption('price');
      await expect(headline).toContainText('R3');
      await faults.selectOption('liars');
      await expect(headline).toContainText('82,000');

      await page.getByText('What moves the value').click();
      await expect(page.locator('.value-chart')).toContainText('196,743');
      await page.getByText('who gains and loses').click();
      await expect(page.getByRole('table')).toContainText('161,743');

      const usual = page.viewportSize();
      for (const [width, height] of [
        [1366, 650],
        [683, 384],
        [390, 664],
      ]) {
        await page.setViewportSize({ width, height });
        await page.getByRole('heading', { level: 1 }).scrollIntoViewIfNeeded();
        await expectReadable(page, `${width} x ${height}`);
        const price = await page.locator('.day-loss .day-price').boundingBox();
        const firstBar = await page.locator('.waterfall li').first().boundingBox();
        expect(firstBar.y).toBeGreaterThanOrEqual(price.y + price.height);
      }
      for (const part of ['h1', '.day-trade', '.day-loss', '.day-fault select'])
        await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
      await faults.selectOption('shared');
      await expect(page.locator('[data-verdict="wrong"] .day-vote')).toBeVisible();
      await faults.selectOption('liars');
      await page.setViewportSize(usual);

      await page.emulateMedia({ forcedColors: 'active' });
      const bars = page.locator('[data-row="house"] i');
      // The style sheet for forced colours loads on demand.
      const countFills = () =>
        bars.evaluateAll((all) => new Set(all.map((bar) => getComputedStyle(bar).backgroundColor)).size);
      await expect.poll(countFills).toBe(2);
      await page.emulateMedia({ forcedColors: 'none' });
    },
    'two liars, a false proof of collateral, and the same run in the sandbox': async (page) => {
      await expect(page.locator('.day-books li')).toHaveText([/R0.*R1.*R2.*102,000/, /R0.*R1.*R3.*82,000/]);
      await expectNoAxeViolations(page.locator('.lab'));
      const market = page.url();
      await page.getByRole('link', { name: 'Proof of collateral' }).click();
      await expect(page.locator('[data-check="bank"]')).toHaveAttribute('data-failed', 'true');
      await page.getByRole('radio', { name: 'Falsifies a balance' }).check();
      await expect(page.locator('[data-account="1002"] [data-accepts="false"]')).toBeVisible();
      await expectNoAxeViolations(page.locator('.lab'));
      await expectReadable(page, 'the tree');
      await page.getByLabel('False balance').fill('-1');
      await expect(page.getByRole('main').getByRole('alert')).toBeVisible();
      await page.getByLabel('False balance').fill('400000');
      await expect(page.locator('[data-check="custody"]')).toHaveAttribute('data-failed', 'true');
      await page.reload();
      await expect(page.getByLabel('False balance')).toHaveValue('400000');
      await expect(page.locator('[data-check="custody"]')).toHaveAttribute('data-failed', 'true');
      await page.goBack();
      await expect(page).toHaveURL(market);
      // The click comes as soon as the link exists, which is before its address is written.
      await page.evaluate(() => {
        const observer = new MutationObserver(() => {
          const link = document.querySelector<HTMLElement>('.lab .to-sandbox');
          if (link !== null) observer.disconnect();
          link?.click();
        });
        observer.observe(document.body, { subtree: true, childList: true });
      });
      await page.getByText('The day step by step').click();
      await expect(page.getByRole('button', { name: /^R1, .*(lies|liar|two copies)/ })).toBeVisible();
    },
    'from the lab to a promise, its margin, and an order that is refused': async (page) => {
      await openPage(page);
      await page.goto('./#/market');
      await page.getByText('The day step by step').click();
      await page.getByRole('link', { name: 'Open a day' }).click();
      const market = page.getByRole('region', { name: 'The market' });
      await market.getByRole('button', { name: 'Next turning point' }).click();
      await expect(market).toContainText('60,000 USD');
      await market.getByRole('button', { name: 'Next command' }).click();
      await expect(market).toContainText('1004 promised to sell 10 bitcoins at 66,000 USD each');
      await expect(market.getByRole('button', { name: /decides the margin/ })).toHaveAttribute(
        'aria-pressed',
        'true',
      );
      await expectNoAxeViolations(market);

      await market.getByRole('tab', { name: 'Options' }).click();
      const underlineOf = (name: string) =>
        market.getByRole('tab', { name }).evaluate((tab) => getComputedStyle(tab).textDecorationLine);
      expect(await underlineOf('Options')).not.toBe(await underlineOf('Settlement'));
      await market.getByRole('tabpanel').getByRole('button', { name: /C66$/ }).click();
      await market.getByRole('combobox', { name: 'buyer' }).selectOption('1001');
      await market.getByRole('combobox', { name: 'seller' }).selectOption('1004');
      await market.getByRole('button', { name: 'Send the trade' }).click();
      await expect(market).toContainText(/Refused: not enough margin, [\d,.]+ USD are missing/);
      await expectNoAxeViolations(market);

      await page.keyboard.press('Escape');
      await expect(page.getByRole('button', { name: /^R0, / })).toBeVisible();
    },
    'a mistake in the ledger is moved to other replicas': async (page) => {
      await openPage(page, '#/pbft/ledger-signature-unchecked?at=4&open=inspector&tab=verdicts');
      const replicas = page.getByLabel(/^Replicas with this bug: M3/);
      await expect(replicas).toHaveValue('1,2,3');
      await expectNoAxeViolations(page.locator('.rule-card.is-removed'));
      await replicas.selectOption('2,3');
      await expect(replicas).toHaveValue('2,3');
      await expect(page.locator('.rule-card.is-removed')).toHaveCount(1);
    },
  }),
);
