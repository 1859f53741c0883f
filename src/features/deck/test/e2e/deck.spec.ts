/** A lecture is recorded in the sandbox, presented, shared and printed. */
import { expect, type Page } from '@playwright/test';
import { expectNoAxeViolations } from '../../../../../test/e2e/support/axe.ts';
import { openCourse, releasedLesson } from '../../../../../test/e2e/support/course.ts';
import { save } from '../../../../../test/e2e/support/figures.ts';
import { resize, smallestText, stillBox } from '../../../../../test/e2e/support/geometry.ts';
import { journey, test } from '../../../../../test/e2e/support/journey.ts';
import { openPage } from '../../../../../test/e2e/support/open.ts';
import {
  button,
  crash,
  expectCursor,
  moreMoves,
  openFile,
  replica,
  round,
  savedBy,
  side,
  textOf,
  useTool,
} from '../../../../../test/e2e/support/page.ts';
import { deckHash } from '../../ui/link.ts';

const NOTE = '<b>Who</b> leads now?';
const HEADLINE = '<i>Is</i> Alice paid?';

const headline = (page: Page) => page.getByRole('region', { name: 'Slide', exact: true }).locator('> h2');
const slides = (page: Page) => page.getByRole('list', { name: 'Slides' }).getByRole('button');
const noteField = (page: Page) => page.getByRole('textbox', { name: /^Your note/ });
const bar = (page: Page) => page.getByRole('region', { name: 'Presentation' });
const caption = (page: Page) => page.getByRole('region', { name: 'Caption' });
const hiddenHeight = (element: Element) => element.scrollHeight - element.clientHeight;

/** A slide's run is drawn before its selection and its panels, which would undo a press made meanwhile. */
async function waitForSlide(page: Page): Promise<void> {
  await expect(bar(page)).toHaveAttribute('data-busy', 'false');
}

async function expectLargePicture(page: Page): Promise<void> {
  await expect(page.locator('.board text').first()).toBeVisible();
  for (const part of await page.locator('.picture, .sandbox-board').all())
    await expect.poll(() => smallestText(part)).toBeGreaterThanOrEqual(20);
}

/** The controls outside the picture, and the size of the smallest text anywhere. */
function measureSlide(page: Page): Promise<{ controls: number; text: number }> {
  return page.evaluate(() => {
    const shown = [...document.body.querySelectorAll('*')].filter(
      (element) => element.checkVisibility() && !element.closest('.visually-hidden'),
    );
    const controls = shown.filter((element) => element.tabIndex >= 0 && !element.closest('.slide-picture'));
    const sizes = shown
      .filter(({ childNodes }) => [...childNodes].some((node) => node instanceof Text && node.data.trim()))
      .map((element) => {
        const { a = 1, b = 0 } = element.getScreenCTM?.() ?? {};
        return Number.parseFloat(getComputedStyle(element).fontSize) * Math.hypot(a, b);
      });
    return { controls: controls.length, text: Math.min(...sizes) };
  });
}

async function expectPlainSlide(page: Page): Promise<void> {
  await waitForSlide(page);
  await expect(page.locator('.slide [data-replica]').first()).toBeVisible();
  await expect.poll(async () => (await measureSlide(page)).text).toBeGreaterThanOrEqual(20);
  expect((await measureSlide(page)).controls).toBeLessThanOrEqual(12);
}

test(
  'a deck',
  journey({
    'three moments of two runs become slides': async (page) => {
      await openPage(page, '#/pbft/first-light?at=9');
      await button(page, 'Teach with it').click();
      await page.getByRole('button', { name: /^Add this moment/ }).click();
      await expect(slides(page)).toHaveCount(1);
      await crash(page, 0);
      await expect(replica(page, 0)).toHaveAccessibleName(/^R0, down/);
      await button(page, 'Add this moment').click();
      await expect(slides(page)).toHaveCount(2);
      await noteField(page).fill(NOTE);
      await page.getByRole('textbox', { name: /^Your headline/ }).fill(HEADLINE);
      await page.getByRole('checkbox', { name: 'Let the class predict' }).check();
      await page.evaluate(() => location.assign('#/raft/raft-first?at=12'));
      await expect(button(page, 'Protocol: Raft')).toBeVisible();
      await button(page, 'Add this moment').click();
      await expect(slides(page)).toHaveText([/^1 PBFT/, /^2\? (?!PBFT)/, /^3 Raft/]);
      await expectNoAxeViolations(page);
    },
    'a figure takes the title of its slide': async (page) => {
      expect(await textOf(await save(page, 'Stage', 'SVG'))).toContain('<title>Raft: ');
      await page.keyboard.press('Escape');
    },
    'another tab follows the edits, and Undo takes one back': async (page) => {
      const other = await page.context().newPage();
      await other.goto(page.url().replace(/#.*/, '#/write'));
      await other.getByRole('link', { name: /^Lecture of/ }).click();
      await expect(slides(other)).toHaveCount(3);
      await button(page, 'Remove slide 3').click();
      await expect(slides(other)).toHaveCount(2);
      await button(page, 'Undo removing slide 3').click();
      await expect(slides(other)).toHaveCount(3);
      await noteField(other).fill('From the other tab');
      await slides(page).first().click();
      await expect(noteField(page)).toHaveValue('From the other tab');
      await expect(slides(page)).toHaveCount(3);
      await other.close();
    },
    'a prediction hides the faults, and Esc undoes an excursion, also after a reload': async (page) => {
      await resize(page, 1920, 1080);
      await button(page, 'Present').click();
      await expect(page.getByRole('banner')).toBeHidden();
      await page.keyboard.press('PageDown');
      await expect(replica(page, 0)).toHaveAccessibleName(/^R0, down/);
      await waitForSlide(page);
      await expect(page.getByText(NOTE)).toBeHidden();
      await expect(headline(page)).toHaveText(HEADLINE);
      await expectPlainSlide(page);
      await expectNoAxeViolations(page);
      const recorded = await caption(page).innerText();
      await resize(page, 1280, 720);
      await button(page, 'What if…').click();
      await expectLargePicture(page);
      await crash(page, 1);
      await expect.poll(() => page.url()).toContain('at=11');
      await page.reload();
      await expect(replica(page, 1)).toHaveAccessibleName(/^R1, down/);
      await expect(bar(page)).toContainText('Slide 2 of 3');
      await page.keyboard.press('Escape');
      await expect(headline(page)).toBeVisible();
      await expect(caption(page)).toHaveText(recorded, { useInnerText: true });
      await waitForSlide(page);
      await page.keyboard.press('w');
      await page.getByRole('tab', { name: 'Story' }).click();
      await expect(button(page, 'Reveal it')).toBeVisible();
      await expect(page.getByRole('region', { name: 'Story of this run' })).toBeHidden();
      await expect(page.getByRole('button', { name: /^Undo the crash/ })).toBeHidden();
      await page.keyboard.press('r');
      await expect(page.getByRole('button', { name: /^Undo the crash/ })).toBeVisible();
      await expect(page.getByRole('region', { name: 'Story of this run' })).toBeVisible();
    },
    'a QR code of this machine’s address is refused': async (page) => {
      await page.keyboard.press('q');
      await expect(page.getByRole('dialog', { name: 'QR code' })).toContainText('only on this machine');
      await page.keyboard.press('q');
      await expect(page.getByRole('dialog')).toBeHidden();
    },
    'the speaker’s window shows the note, and leads through the slides': async (page) => {
      const [speaker] = await Promise.all([
        page.waitForEvent('popup'),
        button(page, 'Speaker’s window').click(),
      ]);
      await expect(speaker.getByRole('region', { name: 'Notes' })).toContainText(NOTE);
      // The reminder of the prediction stands above it.
      await expect(speaker.getByRole('region', { name: 'Notes' }).locator('p')).toHaveCount(2);
      await expect(speaker.locator('.board text').first()).toBeVisible();
      await expectNoAxeViolations(speaker);
      await speaker.keyboard.press('ArrowDown');
      await expect.poll(() => page.url()).toMatch(/raft-first.*at=12/);
      await speaker.reload();
      await expect(speaker.getByRole('heading', { level: 1 })).toContainText('Slide 3 of 3');
      await page.keyboard.press('l');
      await expect(button(speaker, 'Next')).toHaveAttribute('aria-disabled', 'true');
      await speaker.close();
    },
    'the handout has every slide, and the notes only on request': async (page) => {
      await page.getByRole('link', { name: 'Handout' }).click();
      await expect(page.getByRole('img', { name: /^The run at slide/ })).toHaveCount(3);
      await expect(page.getByText(NOTE)).toBeHidden();
      await page.getByRole('checkbox', { name: 'Add my notes' }).check();
      await expect(page.getByText(NOTE)).toBeVisible();
      const printed = page.locator('.deck-printed-slide');
      await expect(printed.locator('h2')).toHaveText([
        /^1\. PBFT: ./,
        `2. PBFT: ${HEADLINE}`,
        /^3\. Raft: ./,
      ]);
      await expect(printed.last()).toHaveCSS('break-before', 'page');
    },
    'on a phone, the handout can be read, and a moment is added without scrolling': async (page) => {
      await resize(page, 390, 664);
      await page.reload();
      await expect(page.getByRole('img', { name: /^The run at slide/ })).toHaveCount(3);
      const figure = page.locator('.studio-print').first();
      await expect(figure).toHaveCSS('zoom', '1');
      expect((await stillBox(figure)).width).toBeLessThan(360);
      await page.getByRole('link', { name: 'Back to the sandbox' }).click();
      await expect(slides(page)).toHaveCount(3);
      await expect(button(page, 'Add this moment')).toBeInViewport({ ratio: 1 });
    },
    'a closed deck is offered where it was made, and its note fits': async (page) => {
      await button(page, 'Close the deck').click();
      await button(page, 'Teach with it').click();
      await page.getByRole('button', { name: /^Open “Lecture of/ }).click();
      await expect(slides(page)).toHaveCount(3);
      await page.getByRole('banner').getByRole('link', { name: 'Teach' }).click();
      await page.getByRole('link', { name: 'Record your own lecture' }).click();
      await page.getByRole('link', { name: /^Lecture of/ }).click();
      await expect(slides(page)).toHaveCount(3);
      await noteField(page).fill('One line\nand another');
      expect(await noteField(page).evaluate(hiddenHeight)).toBe(0);
      await resize(page, 1366, 650);
      const { height } = await stillBox(noteField(page));
      await noteField(page).fill('A longer note\nmust not take\nthe room\nof the board');
      expect((await stillBox(noteField(page))).height).toBe(height);
    },
    'students get the slides on a phone, and a copy without the notes only if they ask': async (page) => {
      await button(page, 'Share the deck').click();
      const saved = await savedBy(button(page, 'Save the students’ file'));
      await page.keyboard.press('Escape');
      await button(page, 'Close the deck').click();
      // A new deck has no slide to show, and must not keep the file's first one from being shown.
      await page.evaluate(() => location.assign('#/deck'));
      await expect(button(page, 'Close the deck')).toBeVisible();
      const before = await page.evaluate(() => JSON.stringify(localStorage));
      await openFile(page, saved.suggestedFilename(), await textOf(saved));
      await waitForSlide(page);
      await resize(page, 390, 664);
      await button(page, 'Next slide').click();
      await expect(headline(page)).toHaveText(HEADLINE);
      await page.reload();
      await expect(button(page, 'Reveal')).toBeInViewport({ ratio: 1 });
      await expect(replica(page, 0)).toHaveAccessibleName(/^R0, down/);
      await expect(page.locator('body')).not.toContainText('Raft');
      await button(page, 'What if…').click();
      await crash(page, 1);
      await button(page, 'Back to the slide').click();
      await expect(replica(page, 1)).not.toHaveAccessibleName(/^R1, down/);
      await expect(page).toHaveURL(/#\/deck\?file=/);
      expect(await page.evaluate(() => JSON.stringify(localStorage))).toBe(before);
      await resize(page, 1366, 650);
      await button(page, 'Keep a copy').click();
      await expect(slides(page)).toHaveCount(3);
      await expectCursor(page, 9);
      await expect(noteField(page)).toHaveValue('');
      await page.getByRole('link', { name: 'Handout' }).click();
      await expect(page.locator('.deck-printed-slide').first()).toBeVisible();
      await page.evaluate(() => location.assign('#/write'));
      await expect(page.getByRole('link', { name: /^Lecture of/ })).toHaveCount(2);
      await page.getByRole('banner').getByRole('link', { name: 'Sandbox' }).click();
      await expect(slides(page)).toHaveCount(3);
    },
    'pinned notes open as a deck, and the class sees them': async (page) => {
      await page.getByRole('banner').getByRole('link', { name: 'Teach' }).click();
      await expectNoAxeViolations(page);
      await page.getByRole('link', { name: 'Present an example with two slides' }).click();
      await expect(slides(page)).toHaveCount(2);
      const second = await slides(page).last().getAttribute('title');
      await button(page, 'Present').click();
      await page.keyboard.press('ArrowRight');
      await expect(page.getByRole('complementary', { name: 'Note' })).toHaveText(second);
      await waitForSlide(page);
      await button(page, 'Stop').click();
      await button(page, 'Close the deck').click();
    },
    'nothing is cut off on a low screen, and Page Down plays on from a liar’s choice': async (page) => {
      await openPage(page, '#/pbft/proving-ground');
      await resize(page, 1366, 650);
      await page.keyboard.press('m');
      await expect(slides(page)).toHaveCount(1);
      await expect(page.getByRole('tabpanel')).toBeHidden();
      await page.keyboard.press('l');
      await waitForSlide(page);
      await page.keyboard.press('w');
      await expect(page.locator('.side-head > .button')).toBeInViewport({ ratio: 1 });
      await page.keyboard.press('l');
      await button(page, 'Lie').click();
      await replica(page, 0).click();
      await expect(replica(page, 0)).toHaveAccessibleName(/lying|liar|lies/);
      await button(page, 'Deliver').click();
      await expect(button(page, 'Keep lying like this')).toBeVisible();
      await button(page, 'Replace').click();
      await expect(slides(page)).toContainText('You are R0');
      await page.getByRole('checkbox', { name: 'Let the class predict' }).check();
      await button(page, 'Present').click();
      await expect(headline(page)).toHaveText('What happens next?');
      await resize(page, 1920, 1080);
      await expectPlainSlide(page);
      // The radio button keeps the focus, and must leave the keys to the remote control.
      const silence = page.getByRole('radiogroup', { name: 'To R3' }).getByRole('radio').last();
      await silence.check();
      await expect(button(page, 'Back to the slide')).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(silence).not.toBeChecked();
      await waitForSlide(page);
      await silence.check();
      await page.keyboard.press('PageDown');
      await expect(page.locator('.board-cell', { hasText: 'pre-prepared' }).nth(1)).toBeVisible();
      await button(page, 'Stop').click();
      await button(page, 'Close the deck').click();
    },
    'on a low screen, Raft’s board keeps its title and its votes': async (page) => {
      await openPage(page, '#/raft/raft-both-sides?at=120');
      await resize(page, 1366, 650);
      await page.keyboard.press('l');
      await expect(bar(page)).toBeVisible();
      await expect(page.locator('.board text', { hasText: /^Vote$/ })).toBeVisible();
      await expect(page.locator('.board text', { hasText: 'What each replica' })).toBeVisible();
      await page.keyboard.press('l');
    },
    'a projected prediction has room for the two slots of a view change': async (page) => {
      await openPage(page, '#/pbft/first-light?at=30');
      await crash(page, 0);
      await (await moreMoves(page)).getByRole('slider', { name: 'Speed' }).fill('9');
      await button(page, 'Play').click();
      await button(page, 'Send one more payment').click();
      await expect(caption(page)).toContainText('Both requests');
      await page.keyboard.press('m');
      await page.getByRole('checkbox', { name: 'Let the class predict' }).check();
      await resize(page, 1920, 1080);
      await button(page, 'Present').click();
      await expectPlainSlide(page);
      await expect(page.locator('.board text', { hasText: /^Slot \d+$/ })).toHaveCount(2);
      await button(page, 'Stop').click();
      await button(page, 'Make slides of it').click();
      await page.getByRole('combobox', { name: 'The picture of slide 2' }).selectOption('The log');
      await button(page, 'Present').click();
      await expect(page.locator('.slide .board')).toBeVisible();
      await expect(page.locator('.stage')).toHaveCount(0);
      await button(page, 'Stop').click();
      await button(page, 'Close the deck').click();
    },
    'a slide marks the slot that its caption names': async (page) => {
      await openPage(page, '#/pbft/first-light');
      await round(page);
      await page.keyboard.press('m');
      await button(page, 'Present').click();
      await waitForSlide(page);
      const cell = page.locator('.slide .board-cell[data-named]').first();
      await expect(cell).toHaveAccessibleName(/^slot 1:/);
      await expect(cell.locator('.board-target')).not.toHaveCSS('fill', 'rgba(0, 0, 0, 0)');
      await button(page, 'Stop').click();
      await button(page, 'Close the deck').click();
    },
    'a projected Raft log shows both slots and their terms beside an open tab': async (page) => {
      await openPage(page, '#/raft/raft-first?at=22&rests=1');
      await resize(page, 1920, 1080);
      await useTool(page, 'Partition', 1);
      await round(page);
      await page.keyboard.press('l');
      await expect(bar(page)).toBeVisible();
      await side(page, 'Story');
      await expect(replica(page, 1)).toHaveAccessibleName(/candidate/);
      await expect(page.locator('.board text', { hasText: /^term 1$/ })).toHaveCount(6);
      await button(page, 'Stop').click();
    },
    'a handout draws several slides at once, and a diagram from its own run': async (page) => {
      const diagram = { link: '#/pbft/first-light?at=20', picture: 'diagram' };
      const rings = [5, 22].map((at) => ({ link: `#/raft/raft-first?at=${at}` }));
      await openPage(page);
      const counts = await page.evaluateHandle(() => {
        const seen = [];
        const count = () => seen.push(document.querySelectorAll('.studio').length);
        new MutationObserver(count).observe(document.body, { childList: true });
        // The first picture gets no frame until a second has begun, however slowly that slide opens.
        const nextFrame = requestAnimationFrame;
        const isFirstAlone = () => seen.at(-1) === 1 && Math.max(...seen) === 1;
        const whenJoined = (draw) => nextFrame((now) => (isFirstAlone() ? whenJoined(draw) : draw(now)));
        window.requestAnimationFrame = whenJoined;
        return seen;
      });
      await page.goto(`./${deckHash({ title: 'Three', slides: [diagram, ...rings] })}&handout=1`);
      const figures = page.getByRole('img', { name: /^The run at slide/ });
      await expect(figures).toHaveCount(3);
      await expect(figures.first().locator('img').first()).toHaveAttribute('src', /prepare/i);
      await expect(figures.last().locator('.board')).toContainText('term 1');
      await expect(page.locator('.studio')).toHaveCount(0);
      expect(Math.max(...(await counts.jsonValue()))).toBeGreaterThan(1);
    },
    'Present needs no slide, and a presented lesson has large text too': async (page) => {
      await openPage(page);
      await page.keyboard.press('l');
      await expect(bar(page)).toBeVisible();
      await page.evaluate(() => quorumscope.store.getState().actions.restart({ replicas: 16 }));
      await expect(replica(page, 15)).toBeVisible();
      await expectLargePicture(page);
      await page.keyboard.press('Escape');
      await expect(page.getByRole('banner')).toBeVisible();
      await openCourse(page, `${releasedLesson('one-decision')}&present=1`);
      await expectLargePicture(page);
      await openCourse(page, '#/lesson/one-decision/9?present=1&ran=1');
      await expectLargePicture(page);
      await expect(page.locator('.board-cell.is-backed')).toContainText('committed');
      await expect(page.locator('.account-card')).toHaveCount(0);
    },
  }),
);
