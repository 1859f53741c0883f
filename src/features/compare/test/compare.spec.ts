/** The page that runs one script under several protocols. */
import { expect } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { test } from '../../../../test/e2e/support/journey.ts';
import { replica } from '../../../../test/e2e/support/page.ts';
import { visit } from '../../../../test/e2e/support/screens.ts';
import { lostText, SPACING } from '../../../../test/e2e/support/spacing.ts';

test('more replicas need more messages, and a number opens its run', async ({ page }) => {
  const race = page.getByRole('region', { name: 'The clock of all runs' });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/compare?protocols=pbft&n=4');
  await expect(race.getByRole('link', { name: /^Messages of PBFT at n = 4: 24\./ })).toBeVisible();
  await page.getByRole('slider', { name: /^Replicas/ }).press('ArrowRight');
  await expect(race.getByRole('link', { name: /^Messages of PBFT at n = 5: 40\./ })).toBeVisible();
  // While the new runs are computed, the description of the crash must not appear beside the old latency.
  const answers = await page.locator('.lab-answer').evaluateHandle((answer) => {
    const texts: string[] = [];
    const changes = { subtree: true, childList: true, characterData: true };
    new MutationObserver(() => texts.push(answer.textContent)).observe(answer, changes);
    return texts;
  });
  await page.getByLabel('Fault', { exact: true }).selectOption('crash');
  await expect(race.getByRole('img', { name: /VIEW-CHANGE/ })).toBeVisible();
  await expect(race.getByRole('img')).toContainText(/VIEW-CHANGE.*R1.*paid/);
  expect((await answers.jsonValue())[0]).toMatch(/crashes.*1\.3 s/);
  await expectNoAxeViolations(page);
  await race.getByRole('link', { name: /^Slowest payment of PBFT at n = 5: 1\.3 s/ }).click();
  await expect(replica(page, 4)).toBeVisible();
  await page.getByRole('link', { name: 'Back to the comparison' }).click();
  await expect(race).toBeVisible();
  await page.goto('./#/compare?protocols=pbft&n=31&clients=64&fault=crash');
  await expect(page.getByText(/^Simulating run 1 of 1: [\d,]+ events/)).toBeVisible();
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  await expect(page.getByText('You stopped the simulation.')).toBeVisible();
  await page.getByRole('button', { name: 'Start again' }).click();
  await expect(page.getByRole('progressbar', { name: /^Simulating/ })).toBeVisible();
  await page.goto('./#/compare?protocols=atlantis');
  await expect(page.getByRole('alert').filter({ hasText: '"atlantis"' })).toBeVisible();
  await expect(race).toHaveCount(0);
});

test('a steady load names its bottleneck, a point opens its run, and an overflow gives no rate', async ({
  page,
}) => {
  const busy = page.getByRole('region', { name: 'Whose connection is busy?' });
  const point = (name: RegExp) => page.getByRole('link', { name }).first();
  await visit(page, '#/compare?protocols=pbft&n=4');
  await expect(page.getByRole('link', { name: 'Measure throughput' })).toHaveAttribute(
    'href',
    '#/throughput',
  );
  await visit(page, '#/throughput?protocols=pbft&clients=4&n=7');
  await expect(busy.getByRole('img')).toHaveAccessibleName(/R0 100\s%, R1 \d\s%.*R6/);
  await point(/^PBFT with 4 replicas and 4 clients: 13 requests/).click();
  await expect(replica(page, 3)).toBeVisible();
  await expect(busy.getByRole('img')).toHaveAccessibleName(/R3 \d\s%$/);
  await page.getByRole('link', { name: 'Back to the chart' }).click();
  await page.getByRole('radio', { name: 'Clients' }).click();
  await expect(page.getByRole('group', { name: /^Latency/ })).toBeVisible();
  await expect(point(/^PBFT with 10 replicas and 1 client: 2\.5 requests/)).toBeVisible();
  await visit(page, '#/throughput?protocols=pbft&uplink=0.5');
  await point(/^PBFT with 4 replicas and 16 clients: queue overflowed$/).click();
  await expect(page.getByRole('region', { name: 'Caption' })).toHaveText(/^The uplink of R0 is full/);
  await page.goto('./#/throughput');
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  await expect(page.getByText('You stopped the simulation.')).toBeVisible();
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect(page.getByText(/^Simulating.* of \d+ runs/)).toBeVisible();
  await visit(page, '#/throughput?protocols=atlantis');
  await expect(page.getByRole('alert').filter({ hasText: '"atlantis"' })).toBeVisible();
});

test('a situation chooses among all protocols, and a cell opens its run', async ({ page }) => {
  const conclusion = page.getByRole('region', { name: 'Conclusion' });
  const fits = page.getByRole('row', { name: /^PBFT/ }).getByRole('img', { name: 'fits' });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/choose?n=4');
  await expect(page.getByRole('link', { name: /^PBFT, Messages: 24\./ })).toBeVisible();
  await expect(fits).toBeVisible();
  await page.getByRole('radio', { name: 'must be served' }).click();
  await expect(fits).toHaveCount(0);
  await expect(page.getByRole('row').nth(1).getByRole('img', { name: 'fits' })).toBeVisible();
  await page.getByRole('link', { name: /^PBFT, Live with: 1 fault,/ }).click();
  await expect(replica(page, 0)).toHaveAccessibleName(/liar/);
  await page.getByRole('link', { name: '2 of 4 replicas crash' }).click();
  await expect(conclusion).toContainText('waits');
  await page.getByRole('link', { name: 'Back to the table' }).click();
  await expect(page.getByRole('radio', { name: 'must be served' })).toBeChecked();
});

test('wider text spacing loses no text of a race with notes, or of the table', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 1024 });
  for (const hash of ['#/compare', '#/compare?fault=liar&n=4', '#/choose?faults=crash&n=4']) {
    await visit(page, hash);
    const style = await page.addStyleTag({ content: SPACING });
    await expect.soft.poll(() => lostText(page), { message: hash }).toEqual([]);
    await style.evaluate((element) => element.remove());
  }
});
