/** How soon the diagram of the whole run follows a dragged crash, beside a bare replay of the same run. */
import type { Page } from '@playwright/test';
import { type Ground, openFresh } from './browser-page.ts';

type Note = (name: string, value: number | string, unit: string, aim: string) => void;

const MOVES = 21;

const RUNS = [
  { replicas: 4, payments: 1, aim: '<= 40' },
  { replicas: 4, payments: 30, aim: '<= 100' },
  { replicas: 16, payments: 1, aim: '<= 100' },
] as const;

export async function measureDrag(ground: Ground, note: Note): Promise<void> {
  for (const { replicas, payments, aim } of RUNS) {
    const { page, close } = await openFresh(ground, '#/pbft/first-light');
    await drawCrash(page, replicas, payments);
    const { drag, bare } = await timeDrag(page);
    const name = `n = ${replicas}, ${payments} payments`;
    note(`${name}: from the pointer to the picture of the whole run`, drag, 'ms', aim);
    note(`${name}: a bare replay of the longer of the two runs`, bare, 'ms', '');
    await close();
  }
}

async function drawCrash(page: Page, replicas: number, payments: number): Promise<void> {
  await page.evaluate(
    async (wanted) => {
      const { actions } = quorumscope.store.getState();
      await actions.restart({ replicas: wanted.replicas });
      for (let paid = 1; paid < wanted.payments; paid++) {
        await actions.move({ kind: 'answer' });
        await actions.intervene({ do: 'submit' });
      }
      await actions.applyGesture({ kind: 'lane', tool: 'crash', replica: 0, at: 10_000 });
      actions.setSwapped(true);
      actions.setShowsEnd(true);
    },
    { replicas, payments },
  );
  await page.locator('.fault-effect').waitFor();
}

/** The hand goes back and forth between the start and the moment after the proposal. Medians. */
async function timeDrag(page: Page): Promise<{ drag: number; bare: number }> {
  const box = await page.getByRole('slider', { name: 'Crash of R0' }).boundingBox();
  const strip = await page.locator('.timeline-strip').boundingBox();
  const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  await page.mouse.move(middle.x, middle.y);
  await page.mouse.down();
  const places = [middle.x + 2.2 * (middle.x - strip.x - 64), strip.x + 40];
  const drag = await page.evaluate(
    async ({ xs, y, moves }) => {
      const handle = document.querySelector('.fault-handle');
      const headline = document.querySelector('.whole-run-headline');
      const times = [];
      for (let move = 0; move < moves; move++) {
        await new Promise(requestAnimationFrame);
        const before = handle.ariaValueNow;
        const changed = new Promise((resolve) => {
          const observer = new MutationObserver(() => {
            if (handle.ariaValueNow !== before && headline.ariaBusy === 'false')
              resolve(observer.disconnect());
          });
          for (const element of [handle, headline]) observer.observe(element, { attributes: true });
        });
        const begun = performance.now();
        const at = { clientX: xs[move % 2], clientY: y, buttons: 1, bubbles: true };
        handle.dispatchEvent(new PointerEvent('pointermove', at));
        await changed;
        // The canvas is painted in the next animation frame.
        await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
        times.push(performance.now() - begun);
      }
      return times;
    },
    { xs: places, y: middle.y, moves: MOVES },
  );
  await page.locator('.fault-handle').dispatchEvent('pointercancel');
  await page.mouse.up();
  const bare = await page.evaluate(async (moves) => {
    const { engine } = quorumscope;
    const { picture } = await engine.wholeRun();
    const times = [];
    for (let move = 0; move < moves; move++) {
      const begun = performance.now();
      await engine.replay('inline', picture.frame.cursor);
      times.push(performance.now() - begun);
    }
    return times;
  }, MOVES);
  // The runs before and after the proposal differ in length, and the longer one counts.
  const medians = [0, 1].map((side) => median(drag.filter((_, move) => move % 2 === side)));
  return { drag: Math.max(...medians), bare: median(bare) };
}

function median(times: readonly number[]): number {
  return Math.round(times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)]);
}
