/** Decks and the search on the built page. The processor time is that of the page's own thread. */
import { encodeLink } from '../../../src/core/scenario/links/encoding.ts';
import type { Slide } from '../../../src/features/deck/model/deck.ts';
import { deckHash } from '../../../src/features/deck/ui/link.ts';
import { firstScenarios, sandbox } from '../../support/app/sandbox.ts';
import { type Opened, openFresh, prepareGround } from '../browser-page.ts';
import type { Figure } from '../figures.ts';
import { GESTURE_MS, time, toFigure, WAIT_MS } from './timed.ts';

const SLIDES_PER_RUN = 6;

export async function* timePage(): AsyncIterable<Figure> {
  const ground = await prepareGround('dist');
  try {
    for (const count of [6, 60]) {
      const opened = await openFresh(ground);
      yield* timeDeck(opened, await recordSlides(count));
      await opened.close();
    }
    const opened = await openFresh(ground);
    yield* timeSearch(opened);
    await opened.close();
  } finally {
    await ground.close();
  }
}

/** A crash in one protocol after another, with a slide after each delivery. */
async function recordSlides(count: number): Promise<readonly Slide[]> {
  const slides: Slide[] = [];
  for (const id of firstScenarios.slice(0, count / SLIDES_PER_RUN)) {
    const run = await sandbox(id);
    await run.use('crash', 1);
    for (let slide = 0; slide < SLIDES_PER_RUN; slide++) {
      await run.play(1);
      const { info, frame } = run.now();
      slides.push({ link: `#${encodeLink(info.session)}?at=${frame.cursor}` });
    }
  }
  return slides;
}

async function timeOnPage({ cdp }: Opened, name: string, aimMs: number, work: () => Promise<unknown>) {
  const readBusyMs = async (): Promise<number> => {
    const { metrics } = await cdp.send('Performance.getMetrics');
    return 1000 * metrics.find((metric) => metric.name === 'TaskDuration').value;
  };
  const busyBefore = await readBusyMs();
  const begun = performance.now();
  await work();
  return toFigure(name, aimMs, performance.now() - begun, (await readBusyMs()) - busyBefore);
}

async function* timeDeck(opened: Opened, slides: readonly Slide[]): AsyncIterable<Figure> {
  const { page } = opened;
  const name = `a deck of ${slides.length} slides`;
  const deck = { title: 'Lecture', slides };
  const untilShown = ({ link }: Slide): Promise<unknown> =>
    page.waitForFunction(
      (cursor) => quorumscope.store.getState().landed?.cursor === cursor,
      Number(link.split('at=')[1]),
    );
  const buttons = page.locator('.deck-slides button');
  const hash = deckHash(deck);
  yield time(`${name}: its link`, GESTURE_MS, () => deckHash(deck));
  yield timeOnPage(opened, `${name}: opening it`, WAIT_MS, async () => {
    await page.evaluate((address) => location.assign(address), hash);
    await buttons.last().waitFor();
    await untilShown(slides[0]);
  });
  for (const index of [slides.length - 1, slides.length - 2])
    yield timeOnPage(opened, `${name}: going to slide ${index + 1}`, WAIT_MS, async () => {
      await buttons.nth(index).dispatchEvent('click');
      await untilShown(slides[index]);
    });
  yield timeOnPage(opened, `${name}: its handout`, WAIT_MS, async () => {
    await page.getByRole('link', { name: 'Handout' }).click();
    await page.locator('.handout[data-busy=false]').waitFor();
  });
}

async function* timeSearch(opened: Opened): AsyncIterable<Figure> {
  const { page } = opened;
  const field = page.locator('[aria-label="Lesson, protocol, term or question"]');
  yield timeOnPage(opened, 'the search: opening it, with the manual', WAIT_MS, async () => {
    await page.getByRole('banner').getByRole('button', { name: 'Search' }).click();
    await field.fill('SCORM');
    await page.locator('[role=option][href*=manual]').first().waitFor();
  });
  for (const words of ['quorum', 'why does a new leader need the reports of a whole quorum'])
    yield timeOnPage(opened, `the search: “${words}”`, GESTURE_MS, () => field.fill(words));
}
