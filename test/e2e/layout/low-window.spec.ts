/** A phone on its side, and a laptop at a zoom of 200 %: every picture is seen whole, without scrolling. */
import { expect, type Page } from '@playwright/test';
import { labs } from '../../../src/registry/features.ts';
import { resize, stillBox, surplusWidth } from '../support/geometry.ts';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { expectReadable } from '../support/layout-faults.ts';
import { button, faultChoice, openFile, useTool } from '../support/page.ts';
import { visit } from '../support/screens.ts';

const WINDOWS = [
  [750, 342],
  [683, 340],
  [844, 390],
] as const;

test.use({ hasTouch: true });

async function expectWhole(page: Page, hash: string, figure: string, control?: string): Promise<void> {
  await visit(page, hash);
  for (const [width, height] of WINDOWS) {
    await resize(page, width, height);
    const where = `${hash} at ${width} x ${height}`;
    expect((await stillBox(page.locator(figure))).height, where).toBeGreaterThanOrEqual(160);
    await expect(page.locator(figure), where).toBeInViewport({ ratio: 0.99 });
    if (control) await expect(page.locator(control), where).toBeInViewport({ ratio: 0.99 });
    expect(await surplusWidth(page), where).toBe(0);
  }
}

async function expectPlaybackInOrder(page: Page): Promise<void> {
  const buttons = page.locator('.playback-buttons button');
  await expect(buttons).toHaveText(['Back', /Play|Pause/, /Deliver/]);
}

/** On an upright phone, the open lab's question, its first control and its picture share the screen. */
async function expectFirstScreenOnPhone(page: Page, id: string): Promise<void> {
  await resize(page, 390, 664);
  const lab = page.locator('.lab-first');
  const picture = '.player > [class*=picture], .lab-figure :is(.lab-panel, .lab-card)';
  for (const part of ['h1', 'input, select', picture]) {
    const first = lab.locator(part).filter({ visible: true }).first();
    await expect.soft(first, `${id}: ${part}`).toBeInViewport({ ratio: 0.99 });
  }
  await expect.soft(lab, id).not.toContainText(/undefined|NaN|\[object/);
}

/** On an upright tablet, the open lab's picture has the whole width, and its settings follow below. */
async function expectFullWidthOnTablet(page: Page, id: string): Promise<void> {
  await resize(page, 820, 1180);
  expect.soft((await stillBox(page.locator('.lab-figure'))).width, id).toBeGreaterThan(780);
  await expectReadable(page, `${id} on a tablet`);
}

test(
  'a low window',
  journeyOnNewPage({
    'the sandbox': async (page) => {
      await expectWhole(page, '#/sandbox', '.picture', '.transport');
      for (const name of ['Crash', 'Details', 'Deliver']) await expect(button(page, name)).toBeInViewport();
      await expectPlaybackInOrder(page);
    },
    'a lesson and a challenge': async (page) => {
      for (const hash of ['#/lesson/why-four/2', '#/challenge/fork-with-two'])
        await expectWhole(page, hash, '.picture', '.course-buttons .primary');
      await expectPlaybackInOrder(page);
    },
    'the panel takes the whole width': async (page) => {
      await resize(page, 640, 360);
      await visit(page, '#/sandbox');
      await button(page, 'Details').click();
      await expect(page.getByRole('tab', { name: 'Verdicts' })).toBeInViewport({ ratio: 1 });
      expect((await stillBox(page.locator('.side'))).width).toBeGreaterThan(600);
    },
    'no button of a player covers another, and its slider is whole': async (page) => {
      await resize(page, 640, 360);
      await visit(page, '#/lesson/twenty-minutes');
      const replay = await stillBox(button(page, 'Replay'));
      expect(replay.x + replay.width).toBeLessThanOrEqual((await stillBox(page.locator('.course-links'))).x);
      await visit(page, '#/rollup/spectator');
      await expect(page.getByRole('slider', { name: 'Playhead' })).toBeInViewport({ ratio: 1 });
    },
    'a long title hides no button': async (page) => {
      await resize(page, 640, 360);
      await visit(page, '#/write?example=challenge');
      const file = page.getByRole('textbox', { name: 'The file' });
      await file.fill((await file.inputValue()).replace(/^# .*/, `# ${'W'.repeat(78)}`));
      await expect(page.getByRole('navigation', { name: 'You are here' })).toContainText('WWW');
      await page.goto(`./${await page.getByRole('link', { name: 'Try it' }).getAttribute('href')}`);
      const handIn = await stillBox(button(page, 'Hand in'));
      expect(handIn.x + handIn.width).toBeLessThan((await stillBox(page.locator('.course-picture'))).x);
    },
    'the long title of a scenario pushes no verdict out of the window': async (page) => {
      await resize(page, 683, 384);
      await visit(page, '#/sandbox');
      const scenario = {
        version: 1,
        id: 'own',
        title: 'W'.repeat(200),
        protocol: { id: 'pbft', replicas: 4 },
      };
      await openFile(page, 'own.json', JSON.stringify(scenario));
      await expect(page.getByRole('button', { name: /^Scenario: WWW/ })).toBeVisible();
      for (const name of [/^Liveness/, 'Deliver'])
        await expect(page.getByRole('button', { name })).toBeInViewport({ ratio: 1 });
    },
    'a long name hides no fault of its replica': async (page) => {
      await resize(page, 683, 384);
      await visit(page, '#/sandbox');
      await button(page, 'Stage').click();
      const names = { replicas: { 1: 'Mannheim and Ludwigshafen' } };
      await page.evaluate((given) => quorumscope.store.getState().actions.restart(given), { names });
      await useTool(page, 'Crash', 1);
      await expect(button(page, 'Recover Mannheim and Ludwigshafen')).toBeInViewport({ ratio: 1 });
      await page.locator('.indicator-faults').click();
      await faultChoice(page, 'What happens').click();
      await expect(page.locator('.fault-options button').last()).toBeInViewport({ ratio: 1 });
    },
    'Home and the page of a protocol': async (page) => {
      for (const hash of ['#/', '#/raft']) await expectWhole(page, hash, '.picture');
      await expectPlaybackInOrder(page);
    },
    labs: async (page) => {
      for (const { id } of labs) {
        await expectWhole(page, `#/${id}`, '.lab-figure');
        await expectFirstScreenOnPhone(page, id);
        await expectFullWidthOnTablet(page, id);
      }
    },
  }),
);
