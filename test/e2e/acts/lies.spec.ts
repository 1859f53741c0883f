/** A lie composed on the picture, by mouse and by keyboard, and what follows from it. */
import { expect, type Page } from '@playwright/test';
import { areas, expectNoAxeViolations } from '../support/axe.ts';
import { journey, test } from '../support/journey.ts';
import { captionText } from '../support/listen.ts';
import { openPage } from '../support/open.ts';
import {
  allFaults,
  button,
  evidence,
  moveByKey,
  replica,
  side,
  spoken,
  tabTo,
  verdict,
} from '../support/page.ts';

const panel = (page: Page) => page.getByRole('region', { name: 'Details' });
const hears = (page: Page, id: number) => panel(page).getByRole('group', { name: `R${id} hears` });

test(
  'a lie is composed',
  journey({
    'A to one, B to two: no quorum forms, the view changes, and the liar is convicted': async (page) => {
      await openPage(page, '#/pbft/proving-ground?at=8');
      await replica(page, 0).focus();
      await page.keyboard.press('f');
      await compose(page);
      const tell = panel(page).getByRole('button', { name: 'Let R0 tell it' });
      await expect(panel(page)).toContainText('the lie or nothing');
      await expect(panel(page).getByText('it has no other')).toBeVisible();
      await replica(page, 2).click();
      await hears(page, 3).getByRole('radio', { name: 'lie' }).click();
      await expect(hears(page, 2).getByRole('radio', { name: 'lie' })).toBeChecked();
      await expect(panel(page)).toContainText('lie says the');
      await panel(page).getByRole('combobox', { name: 'digest of the lie' }).selectOption('request 1 of c0');
      await expectNoAxeViolations(panel(page));
      await tell.click();
      await expect(tell).toBeHidden();
      await expectViewChangeWithB(page);
    },
    'a fork by hand: two liars, eight acts on the picture, and one undo': async (page) => {
      await openPage(page, '#/pbft/proving-ground?at=8');
      await replica(page, 0).click({ button: 'right' });
      await compose(page);
      await replica(page, 3).click();
      await panel(page).getByRole('combobox', { name: 'digest of the lie' }).selectOption('request 1 of c0');
      await panel(page).getByRole('button', { name: 'R0: COMMIT' }).click();
      await panel(page).getByRole('button', { name: 'R1: PREPARE, COMMIT' }).click();
      await expectNoAxeViolations(panel(page));
      const tell = panel(page).getByRole('button', { name: 'Let R0 and R1 tell it' });
      await tell.click();
      await expect(tell).toBeHidden();
      await expect(replica(page, 0)).toBeFocused();
      for (const id of [0, 1]) await expect(replica(page, id)).toHaveAccessibleName(/liar/);
      await untilAgreementBreaks(page);
      await expectNoAxeViolations(areas(page, 'stage'));
      await expectForkAndWayBack(page);
    },
    'the same fork by keyboard alone': async (page) => {
      await openPage(page, '#/pbft/proving-ground?at=8');
      await page.keyboard.press('0');
      await page.keyboard.press('f');
      await button(page, 'More').press('Enter');
      await tabTo(page, page.getByRole('button', { name: /^Compose a lie/ }));
      await page.keyboard.press('Enter');
      await expect(panel(page)).toBeFocused();
      const type = panel(page).getByRole('combobox', { name: /its next/ });
      await tabTo(page, type);
      await page.keyboard.type('PRE');
      await expect(panel(page)).toContainText(/would send PRE-PREPARE.*slot 2/);
      await tabTo(page, hears(page, 3).getByRole('radio', { name: 'truth' }));
      await page.keyboard.press('ArrowRight');
      const digest = panel(page).getByRole('combobox', { name: 'digest of the lie' });
      await tabTo(page, digest);
      await page.keyboard.type('request 1');
      await expect(digest.locator('option:checked')).toHaveText('request 1 of c0');
      for (const name of ['R0: COMMIT', 'R1: PREPARE, COMMIT']) {
        await tabTo(page, panel(page).getByRole('button', { name }));
        await page.keyboard.press('Space');
      }
      await tabTo(page, panel(page).getByRole('button', { name: 'Let R0 and R1 tell it' }));
      await page.keyboard.press('Enter');
      await expect(replica(page, 0)).toBeFocused();
      await untilAgreementBreaks(page);
      await expectForkAndWayBack(page);
    },
    'a number of a lie may have a decimal comma, and one with two readings is not sent': async (page) => {
      await openPage(page, '#/pbft/proving-ground');
      await allFaults(page, 0);
      await page.getByRole('button', { name: /^waits before it sends/ }).click();
      const wait = page.getByRole('textbox', { name: /How long it waits/ });
      await wait.fill('2,500');
      await wait.press('Enter');
      await expect(page.getByRole('alert')).toContainText('2500 or 2.5');
      await wait.fill('2,5');
      await wait.press('Enter');
      await expect(wait).toHaveCount(0);
    },
  }),
);

/** From the open menu of R0's faults to its next PRE-PREPARE. */
async function compose(page: Page): Promise<void> {
  await button(page, 'More').click();
  await page.getByRole('button', { name: /^Compose a lie/ }).click();
  await expect(panel(page)).toBeFocused();
  await panel(page)
    .getByRole('combobox', { name: /its next/ })
    .selectOption('PRE-PREPARE');
  await expect(panel(page)).toContainText(/would send PRE-PREPARE.*slot 2/);
}

/** Goes on from commit to commit until two correct replicas have executed two values. */
async function untilAgreementBreaks(page: Page): Promise<void> {
  for (let stops = 0; stops < 8; stops++) {
    await moveByKey(page, 'c');
    // The words come first, the alarm on the stage after them.
    if (!/disagree about slot/.test(await captionText(page))) continue;
    await expect(verdict(page)).toHaveText('Safety violated');
    return;
  }
  throw new Error('agreement held');
}

/** Both liars are named with what they signed, and one undo makes them honest again. */
async function expectForkAndWayBack(page: Page): Promise<void> {
  await expect(await evidence(page, 'safety')).toContainText(/R2.*B \(.*slot 2.*R3.*A \(/s);
  await page.keyboard.press('Escape');
  await side(page, 'Verdicts');
  const verdicts = page.getByRole('tabpanel', { name: 'Verdicts' });
  for (const id of [0, 1]) {
    const proofs = verdicts.getByRole('heading', { name: `R${id}`, exact: true }).locator('..');
    await expect(proofs.getByText(`signed by R${id}`).nth(1)).toBeVisible();
  }
  for (const id of [2, 3])
    await expect(verdicts.getByRole('heading', { name: `R${id}`, exact: true })).toHaveCount(0);
  await page.keyboard.press('z');
  for (const id of [0, 1]) await expect(replica(page, id)).not.toHaveAccessibleName(/liar/);
  await expect(verdict(page)).toHaveCount(0);
  await expect(verdicts.getByText('Proof of misbehaviour')).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Safety holds' })).toBeVisible();
}

/**
 * R2 and R3 are prepared for the lie, the first request, whose letter is A. Nobody is committed. View 1 has
 * to propose it again, and R0 is convicted.
 */
async function expectViewChangeWithB(page: Page): Promise<void> {
  await expect(replica(page, 0)).toHaveAccessibleName(/liar/);
  await page.keyboard.press('v');
  await expect(spoken(page)).toContainText(/R1.*lead/);
  for (const id of [0, 1, 2, 3]) await expect(replica(page, id)).toHaveAccessibleName(/executed 1/);
  for (const id of [2, 3]) await expect(replica(page, id)).toHaveAccessibleName(/prepared/);
  await moveByKey(page, 'c');
  await expect(spoken(page)).toHaveText(await captionText(page));
  await page.keyboard.press('g');
  const story = page.getByRole('region', { name: 'The change to view 1, led by R1' });
  await expect(story).toBeFocused();
  await tabTo(page, story.getByRole('button', { name: '3 What may be proposed' }));
  await page.keyboard.press('Enter');
  await expect(story.getByRole('row', { name: /^Proposals/ })).toContainText(/A \d+ USD.*(only|all)/);
  for (const id of [2, 3])
    await expect(story.getByRole('row', { name: new RegExp(`^R${id}`) })).toContainText(/A \d+ USD/);
  await page.keyboard.press('Escape');
  await expect(story).toBeHidden();
  const verdicts = page.getByRole('tabpanel', { name: 'Verdicts' });
  await side(page, 'Verdicts');
  await expect(verdicts.getByRole('heading', { name: 'R0', exact: true })).toBeVisible();
  for (const id of [1, 2, 3])
    await expect(verdicts.getByRole('heading', { name: `R${id}`, exact: true })).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Safety holds' })).toBeVisible();
}
