/**
 * The time machine: acting in the past keeps the other future, the two stand side by side under one clock,
 * their differences are walked, acts are taken back and done again. The second stage also shows what one
 * replica knows.
 */
import { expect, type Page } from '@playwright/test';
import { areas, expectNoAxeViolations } from '../support/axe.ts';
import { clickOn, overlaps, resize, stillBox, surplusWidth } from '../support/geometry.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import {
  button,
  crash,
  cursor,
  expectCursor,
  moreMoves,
  moveByKey,
  replica,
  runUntil,
  side,
  spoken,
  tabTo,
  twin,
  useTool,
  waitForMove,
} from '../support/page.ts';

const truth = (page: Page) => page.getByRole('region', { name: 'As it is', exact: true });
const known = (page: Page, id: number) => page.getByRole('region', { name: `As R${id} knows it` });

test(
  'two branches',
  journey({
    'branch, compare, walk the differences, undo and redo: by mouse': async (page) => {
      await openPage(page, '#/fault-free');
      for (let commits = 0; commits < 3; commits += 1)
        await waitForMove(page, () => runUntil(page, 'commit'));
      for (let rounds = 0; rounds < 3; rounds += 1)
        await waitForMove(page, () => button(page, 'Back').click());
      await useTool(page, 'Crash', 3);
      await expect(replica(page, 3)).toHaveAccessibleName(/^R3, down/);
      await expect(page.getByText('branch 2 of 2')).toBeVisible();

      const branches = await side(page, 'Branches');
      await expect(branches.locator('ol > li')).toHaveText([
        /^Branch 1.*first run/,
        /^Branch 2.*R3 crashes.*open/,
      ]);
      await expectNoAxeViolations(branches);
      await branches.getByRole('button', { name: 'Side by side with branch 1' }).click();
      await expect(comparisonRegion(page)).toContainText('First difference:');
      await expect(comparisonRegion(page)).toContainText('Here: R3 crashes.');
      await expect(differs(page).first()).toHaveAccessibleName(/R3.*crashed here.*up there/);
      await expect(differs(page).last()).toHaveAccessibleName(/R3.*up here.*crashed there/);
      await expect(other(page).getByRole('button', { name: /^R3, / })).not.toHaveAccessibleName(
        /^R\d+, down/,
      );
      await expect.poll(() => overlaps(page)).toEqual([]);
      await expectNoAxeViolations(areas(page, 'stage'));

      await button(page, 'Next difference').click();
      await expect(comparisonRegion(page)).toContainText('Difference 2:');
      await expect(comparisonRegion(page)).toContainText('only there');
      await button(page, 'Previous difference').click();
      await expect(comparisonRegion(page)).toContainText('First difference:');
      await comparisonRegion(page).getByRole('button', { name: 'Close the comparison' }).click();
      await expect(other(page)).toHaveCount(0);

      await button(page, 'Undo the crash: R3 crashes').click();
      await expect(replica(page, 3)).not.toHaveAccessibleName(/^R\d+, down/);
      await expect(branches.locator('ol > li').first()).toContainText('open');
      await moreMoves(page);
      await button(page, 'Redo: R3 crashes').click();
      await expect(replica(page, 3)).toHaveAccessibleName(/^R\d+, down/);
      await expect(branches.locator('ol > li').last()).toContainText('open');
    },
    'a fault offers the run without it, over the full width': async (page) => {
      await openPage(page, '#/pbft/first-light');
      await crash(page, 0);
      await button(page, 'Without this fault: R0’s crash').click();
      const without = page.getByRole('region', { name: 'Without R0’s crash, for comparison' });
      await expect(comparisonRegion(page)).toContainText(/First difference:.*R0.*PRE-PREPARE/);
      await expect(page.getByRole('region', { name: 'Details' })).toHaveCount(0);
      await expect(page.locator('.unequal.is-focus')).toHaveCount(2);
      await expect(page.locator('.scrubber-difference')).toBeVisible();
      await waitForMove(page, () => button(page, 'Deliver').click());
      await expect(without).toContainText('1 request answered');
      await expect(page.locator('.pair-sent')).toHaveText([/^\d+ message/, /^\d+ message/]);
      await expect(page.locator('.pair-headline')).toContainText(/R0’s crash.*820 ms.*leader.*100 ms/);
      await expect.poll(() => overlaps(page)).toEqual([]);
      await expectNoAxeViolations(areas(page, 'stage'));
      await button(page, 'Close the comparison').click();
      await expect(without).toHaveCount(0);

      await button(page, 'Without this fault: R0’s crash').click();
      await expect(without).toBeVisible();
      await button(page, 'Undo the crash: R0 crashes').click();
      await expect(without).toHaveCount(0);
    },
    'the outcome is hidden until it is asked for or reached': async (page) => {
      await openPage(page, '#/pbft/first-light');
      await crash(page, 0);
      const faults = page.getByRole('region', { name: 'Story of this run' });
      const answer = faults.locator('.outcome-answer');
      await expect(faults.locator('.fault-row')).toBeVisible();
      // Only the run's introduction has been passed.
      await expect(faults.locator('.story-point')).toHaveCount(1);
      await button(page, 'How does it end?').press('Enter');
      await expect(answer).toContainText(/820 ms.*100/);
      await expect(answer).toBeFocused();
      await expect(faults.locator('.fault-effect')).toContainText('100 ms');
      await expectNoAxeViolations(areas(page, 'stage'));
      const next = faults.getByRole('button', { name: /^\d+ ?, at \d+ ms Still to come/ }).first();
      await waitForMove(page, () => next.press('Enter'));
      await expect(faults.locator('[aria-current=step]')).toBeFocused();
      await expect(page.locator('.scrubber .point-number').first()).toBeVisible();

      await crash(page, 3);
      await expect(answer).toBeEmpty();
      await expect(faults.locator('.fault-effect')).toHaveCount(0);
      await button(page, 'Undo the crash: R3 crashes').click();
      await expect(button(page, 'How does it end?')).toBeVisible();
      await page.evaluate(() => quorumscope.store.getState().actions.move({ kind: 'quiet' }));
      await expect(answer).toContainText(/820 ms.*100/);
      // The later lines scroll beneath the fault, and must not clip what would happen without it.
      await faults.locator('.story-list-body').evaluate((list) => {
        list.style.maxHeight = '100px';
        list.scrollTop = list.scrollHeight;
        list.dispatchEvent(new Event('scroll'));
      });
      await expect(faults.locator('.fault-effect')).toBeInViewport({ ratio: 0.9 });
    },
    'a low window keeps the newest of three faults in view beside the answer': async (page) => {
      await page.setViewportSize({ width: 1366, height: 650 });
      await openPage(page, '#/pbft/first-light');
      await crash(page, 0);
      await useTool(page, 'Delay', 2);
      await waitForMove(page, () => button(page, 'Skip ahead').click());
      await useTool(page, 'Delay', 3);
      await expect(page.locator('.fault-row')).toHaveCount(3);
      await button(page, 'How does it end?').click();
      await expect(page.locator('.outcome-answer strong')).toBeInViewport({ ratio: 1 });
      await expect(page.locator('.fault-sentence').last()).toBeInViewport({ ratio: 1 });
      await expectNoAxeViolations(page.getByRole('region', { name: 'Story of this run' }));
    },
    'on a phone, a line of the story leads back to the stage': async (page) => {
      await page.setViewportSize({ width: 390, height: 664 });
      await button(page, 'Story').click();
      await waitForMove(page, () => page.locator('.story-point').last().click());
      await expect(page.getByRole('region', { name: 'Caption' })).toBeVisible();
    },
    'a comparison waits for Deliver at the choices of a liar': async (page) => {
      await openPage(page, '#/pbft/first-light');
      await page.evaluate(() => quorumscope.store.getState().actions.pickTool('lie'));
      await clickOn(page, 0);
      await button(page, 'Without this fault: R0’s lie').click();
      await expect(comparisonRegion(page)).toContainText('First difference:');
      await button(page, 'Play').click();
      await expect(comparisonRegion(page)).toContainText('Deliver sends what is selected');
      await expect(async () => {
        await button(page, 'Deliver').click();
        const outcome = page.locator('.pair-guarantees').first();
        await expect(outcome).toContainText('1 request answered', { timeout: 2000 });
      }).toPass();
      await expect(page.locator('.pair-headline')).toContainText('R0 keeps its story');
    },
    'each note below the ring stays on one line': async (page) => {
      await openPage(page, '#/pbft/primary-crash');
      await page.evaluate(async () => {
        const { actions } = quorumscope.store.getState();
        await actions.move({ kind: 'event', target: 200 });
        await actions.move({ kind: 'round', back: true });
        await actions.intervene({ do: 'crash', replica: 3 });
        actions.pinSlot(1);
      });
      const notes = page.locator('.stage-foot-notes > *');
      await expect(notes).toHaveCount(2);
      const countLines = (note: Element): number => {
        const range = document.createRange();
        const walker = document.createTreeWalker(note, NodeFilter.SHOW_TEXT);
        const tops: number[] = [];
        while (walker.nextNode()) {
          range.selectNodeContents(walker.currentNode);
          tops.push(...[...range.getClientRects()].map(({ top }) => top));
        }
        return 1 + Math.round((Math.max(...tops) - Math.min(...tops)) / 14);
      };
      for (const width of [1440, 390]) {
        await resize(page, width, 900);
        for (const note of await notes.all()) expect(await note.evaluate(countLines)).toBe(1);
      }
    },
    'two stages at every size': async (page) => {
      await openPage(page, '#/pbft/fault-free?at=60');
      await moveByKey(page, 'Shift+ArrowLeft');
      await crash(page, 3);
      await page.getByRole('button', { name: 'Side by side with branch 1' }).first().click();
      await expect(other(page).getByRole('button', { name: /^R0, / })).toBeVisible();
      for (const [width, height] of [
        [390, 844],
        [1024, 768],
        [900, 1180],
        [1920, 1080],
      ] as const) {
        await resize(page, width, height);
        const [here, there] = await Promise.all([stageBox(page, 0), stageBox(page, 1)]);
        // One above the other on a phone and in a high window; a low one has them beside each other.
        const stacked = width <= 760 || (width <= 1100 && height > 900);
        expect(stacked ? there.y >= here.y + here.height - 1 : there.x >= here.x + here.width - 1).toBe(true);
        expect(Math.min(here.width, here.height), `${width} px`).toBeGreaterThan(200);
        await expect.poll(() => overlaps(page), `${width} px`).toEqual([]);
        await expect.poll(() => surplusWidth(page)).toBeLessThanOrEqual(0);
        if (width !== 390 && width !== 1024) continue;
        await page.emulateMedia({ colorScheme: width === 1024 ? 'dark' : 'light' });
        // A phone scrolls, and axe takes a button that is half under the playback bar for a small one.
        await button(page, 'Switch to it').evaluate((element) => element.scrollIntoView({ block: 'center' }));
        await expectNoAxeViolations(areas(page, 'stage'));
      }
    },
    'the same by keyboard alone': async (page) => {
      await openPage(page, '#/fault-free');
      for (let commits = 0; commits < 3; commits += 1) await moveByKey(page, 'u');
      for (let rounds = 0; rounds < 3; rounds += 1) await moveByKey(page, 'Shift+ArrowLeft');
      await page.keyboard.press('3');
      await page.keyboard.press('x');
      await expect(spoken(page)).toContainText('this is branch');

      await page.keyboard.press('b');
      await expect(page.getByRole('region', { name: 'Details' })).toBeFocused();
      await tabTo(page, button(page, 'Side by side with branch 1').last());
      await page.keyboard.press('Enter');
      await expect(spoken(page)).toContainText('stands beside');
      await page.keyboard.press('n');
      await expect(spoken(page)).toContainText(/^Difference 2 of/);
      await page.keyboard.press('Shift+n');
      await expect(spoken(page)).toContainText(/^Difference 1 of/);
      // Going over changes sides: what was there is here now.
      await tabTo(page, button(page, 'Switch to it'));
      await page.keyboard.press('Enter');
      await expect(page.getByRole('region', { name: 'Branch 2, for comparison' })).toBeVisible();
      await expect(differs(page).first()).toHaveAccessibleName(/R3.*up here.*crashed there/);
      for (let presses = 0; presses < 4 && (await comparisonRegion(page).isVisible()); presses += 1)
        await page.keyboard.press('Escape');
      await expect(comparisonRegion(page)).toBeHidden();

      await page.keyboard.press('3');
      await page.keyboard.press('x');
      await expect(spoken(page)).toContainText('R3 crashes');
      await page.keyboard.press('z');
      await expect(spoken(page)).toHaveText('Undone: R3 crashes.');
      await expect(replica(page, 3)).not.toHaveAccessibleName(/^R\d+, down/);
      await page.keyboard.press('Shift+Z');
      await expect(spoken(page)).toHaveText(/Done.*R3 crashes/);
    },
  }),
);

test(
  'what one replica knows',
  journey({
    'the same moment twice, by key: as it is and as R2 knows it': async (page) => {
      await openPage(page, '#/pbft/equivocating-primary?at=30');
      await page.keyboard.press('2');
      await page.keyboard.press('Shift+K');
      await expect(truth(page).getByRole('button', { name: /^R0, .*liar/ })).toBeVisible();
      await expect(known(page, 2).getByRole('button', { name: /^R0, .*heard [\d.]+ ms ago/ })).toBeVisible();
      await expect(known(page, 2).getByRole('button', { name: /liar/ })).toHaveCount(0);
      await expectNoAxeViolations(areas(page, 'stage'));
      // Both are the same moment, and go on together.
      const before = await cursor(page);
      await page.keyboard.press('ArrowRight');
      await expectCursor(page, before + 1);
      await expect(known(page, 2)).toBeVisible();
      // Another seat; acts belong to the left.
      await page.getByRole('combobox', { name: /Compare the true state/ }).selectOption('R1');
      await expect(known(page, 1).getByRole('button', { name: /^R2, .*heard/ })).toBeVisible();
      await page.keyboard.press('Escape');
      await page.keyboard.press('Escape');
      await page.keyboard.press('Escape');
      await expect(truth(page)).toHaveCount(0);
    },
    'by mouse, and from the seat itself': async (page) => {
      await openPage(page, '#/pbft/equivocating-primary?at=30&select=R0');
      await button(page, 'What R0 knows').click();
      await page.getByRole('button', { name: 'What is true and what R0 knows, side by side' }).click();
      await expect(known(page, 0).getByRole('button', { name: /^R2, .*heard/ })).toBeVisible();
      await page.getByRole('button', { name: 'Close the comparison' }).click();
      await expect(known(page, 0)).toHaveCount(0);
      await page.keyboard.press('k');
      await page.getByRole('button', { name: 'What is true and what R0 knows, side by side' }).click();
      await expect(truth(page).getByRole('button', { name: /^R0, .*liar/ })).toBeVisible();
    },
    'from a seat what was sent has no fate': async (page) => {
      await openPage(page, '#/pbft/proving-ground?at=8');
      await page.keyboard.press('2');
      await page.keyboard.press('k');
      await expect(page.getByText('From R2’s seat')).toBeVisible();
      expect(await twin(page)).toMatch(/R2\s+R3\s+PREPARE[^\n]*not known/);
    },
  }),
);

function comparisonRegion(page: Page) {
  return page.getByRole('region', { name: 'Two runs compared' });
}

function other(page: Page) {
  return page.getByRole('region', { name: /^Branch \d+, for comparison$/ });
}

/** The marks on whoever differs: one picture per stage. */
function differs(page: Page) {
  return page.getByRole('img', { name: /^(Differs at this moment|Nobody differs)/ });
}

async function stageBox(page: Page, index: number) {
  return stillBox(page.getByRole('region', { name: 'Stage' }).nth(index));
}
