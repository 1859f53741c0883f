/** The page under a mock of the browser's translator. */
import { expect } from '@playwright/test';
import { isSoak } from '../../support/suite.ts';
import { driverOf } from '../browsers/chromium.ts';
import { closeDialog, listSteps } from '../browsers/journey.ts';
import { visitorOf } from '../browsers/visitor.ts';
import { test } from '../support/journey.ts';
import { visit } from '../support/screens.ts';
import { findTranslationFaults, startTranslator } from '../support/translator.ts';

const STEPS = process.env.STEPS ?? (isSoak ? '' : '^(home|introduction|challenge|sandbox|search|manual)$');

test('the screens work while they are translated', async ({ page }) => {
  const visitor = visitorOf(driverOf(page));
  await page.goto('./');
  await visitor.see('[data-replica]');
  await page.evaluate(startTranslator);
  for (const [name, step] of listSteps('mouse', STEPS))
    await test.step(name, async () => {
      // The steps before these have tried motion, which is slow.
      if (name === 'lesson-ends' || name === 'challenge')
        await page.emulateMedia({ reducedMotion: 'reduce' });
      await step(visitor);
      await expect.poll(() => page.evaluate(findTranslationFaults)).toEqual([]);
      await closeDialog(visitor);
    });
});

test('a translator gets whole sentences with their names marked, and every change', async ({ page }) => {
  await visit(page, '#/labs');
  const pieces = await page.evaluateHandle(() => {
    const nodes = ['R', '1', ' added ', '2', ' PRE-PREPAREs to 91b4'].map((text) => new Text(text));
    document.body.appendChild(document.createElement('address')).append(...nodes);
    return nodes;
  });
  const sentence = page.locator('address');
  await expect(sentence.locator('*')).toHaveCount(0);

  // A translator may announce itself by the language before it changes any text.
  await page.evaluate(() => document.documentElement.setAttribute('lang', 'de'));
  await expect(sentence.locator('[translate=no]')).toHaveText(['R1', 'PRE-PREPAREs', '91b4']);
  await page.evaluate(startTranslator);
  await expect(sentence.locator('font > font')).toHaveText(['added 2', 'to']);

  // It may also drop empty nodes.
  await sentence.evaluate((element) => element.normalize());
  await pieces.evaluate((nodes) => {
    nodes[1].nodeValue = '3';
    nodes[3].nodeValue = '';
    nodes[4].parentNode.removeChild(nodes[4]);
  });
  await expect(sentence).toHaveText('R3 added');

  expect(await page.evaluate(findTranslationFaults)).toEqual([]);
  await page.locator('h1 font > font').evaluate((font) => font.append(' R1'));
  const faults = await page.evaluate(findTranslationFaults);
  expect(faults.map((fault) => fault.split(':')[0])).toEqual(['stale', 'name']);
});
