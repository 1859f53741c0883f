/** Decks of 6 and of 60 slides: opening them, presenting them, and their handouts. */
import { encodeLink } from '../../../../src/core/scenario/links/encoding.ts';
import type { Slide } from '../../../../src/features/deck/model/deck.ts';
import { deckHash } from '../../../../src/features/deck/ui/link.ts';
import { firstScenarios, sandbox } from '../../../support/app/sandbox.ts';
import { type Ground, type Opened, openFresh } from '../../browser-page.ts';
import { WAIT_MS } from '../timed.ts';
import { type Timing, timeOnPage, waitForCopy } from './timing.ts';

const SLIDES_PER_RUN = 6;
/** The page beside this one refuses links of a later edition. */
const RELEASED_EDITION = 10;
const slides = await recordSlides(60);

/** A crash in one protocol after another, with a slide after each delivery. */
async function recordSlides(count: number): Promise<readonly Slide[]> {
  const recorded: Slide[] = [];
  for (const id of firstScenarios.slice(0, count / SLIDES_PER_RUN)) {
    const run = await sandbox(id);
    await run.use('crash', 1);
    for (let slide = 0; slide < SLIDES_PER_RUN; slide++) {
      await run.play(1);
      const { info, frame } = run.now();
      const file = { ...info.session, session: { ...info.session.session, edition: RELEASED_EDITION } };
      recorded.push({ link: `#${encodeLink(file)}?at=${frame.cursor}` });
    }
  }
  return recorded;
}

export async function* timeSlides(ground: Ground): AsyncIterable<Timing> {
  for (const count of [6, 60]) {
    const opened = await openFresh(ground);
    const { page } = opened;
    const name = `a deck of ${count} slides`;
    yield await timeOnPage(opened, `${name}: opening it`, WAIT_MS, () => openDeck(opened, count));
    for (const index of [count - 1, count - 3])
      yield await timeOnPage(opened, `${name}: going to slide ${index + 1}`, WAIT_MS, async () => {
        await page.locator('.deck-slides button').nth(index).dispatchEvent('click');
        await waitForSlide(opened, index);
      });
    yield await timeOnPage(opened, `${name}: presenting it`, WAIT_MS, async () => {
      await page.keyboard.press('l');
      await page.locator('.deck-bar[data-busy=false]').waitFor();
    });
    yield await timeOnPage(opened, `${name}: the slide before`, WAIT_MS, async () => {
      await page.keyboard.press('PageUp');
      await waitForSlide(opened, count - 4);
    });
    await opened.close();
  }
}

export async function* timeHandouts(ground: Ground): AsyncIterable<Timing> {
  const opened = await openFresh(ground);
  const { page } = opened;
  await waitForCopy(opened);
  for (const count of [6, 60]) {
    await openDeck(opened, count);
    yield await timeOnPage(opened, `a handout of ${count} slides`, WAIT_MS, async () => {
      await page.getByRole('link', { name: 'Handout' }).click();
      await page.waitForFunction(() => document.querySelector('.handout[data-busy=false]'), null, {
        polling: 20,
      });
    });
  }
  await opened.close();
}

async function openDeck(opened: Opened, count: number): Promise<void> {
  const hash = deckHash({ title: `${count} slides`, slides: slides.slice(0, count) });
  await opened.page.evaluate((address) => location.assign(address), hash);
  await opened.page
    .locator('.deck-slides button')
    .nth(count - 1)
    .waitFor();
  await waitForSlide(opened, 0);
}

async function waitForSlide({ page }: Opened, index: number): Promise<void> {
  await page.waitForFunction(
    (cursor) => quorumscope.store.getState().landed?.cursor === cursor,
    Number(slides[index].link.split('at=')[1]),
  );
}
