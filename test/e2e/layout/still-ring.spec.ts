/** The ring keeps its place and size, whatever comes and goes around it. */
import { expect, type Page } from '@playwright/test';
import { resize, stillBox } from '../support/geometry.ts';
import { journey, test } from '../support/journey.ts';
import { openPage } from '../support/open.ts';
import { button, round } from '../support/page.ts';

const LONG_TEXT = 'This notice goes on for much longer than any line. '.repeat(6);

test(
  'the ring stays where it is',
  journey({
    'on a laptop': (page) => watchRing(page, 1366, 650),
    'on a phone': (page) => watchRing(page, 390, 664),
    'the board returns when the run has left a message behind': async (page) => {
      await openPage(page);
      await round(page);
      await page.evaluate(async () => {
        const { frame, actions } = quorumscope.store.getState();
        const { id } = frame.inFlight[0];
        actions.select({ kind: 'message', id });
        await actions.intervene({ do: 'drop', message: id });
      });
      await expect(page.getByRole('tabpanel', { name: 'Evidence' })).toBeVisible();
      await round(page);
      await expect(page.getByRole('tabpanel', { name: 'Evidence' })).toBeHidden();
      await expect(page.locator('.sandbox-board')).toBeVisible();
    },
  }),
);

async function watchRing(page: Page, width: number, height: number): Promise<void> {
  await resize(page, width, height);
  await openPage(page);
  await expect(button(page, 'Drop')).toBeVisible();
  await stillBox(page.locator('.stage'));
  const start = await measureRing(page);
  const expectStill = async (after: string) => expect(await measureRing(page), after).toEqual(start);
  for (let done = 0; done < 3; done++) await deliver(page);
  await button(page, 'Drop').click();
  await expectStill('a hint');
  await page.evaluate(async () => {
    const { frame, actions } = quorumscope.store.getState();
    for (const { id } of frame.inFlight.filter(({ to }) => to === 1).slice(0, 2))
      await actions.pickTarget({ kind: 'message', id });
  });
  for (let done = 0; done < 6; done++) {
    await expectStill(`the drops and ${done} deliveries`);
    await deliver(page);
  }
  await page.evaluate((text) => {
    for (const control of ['faults', 'scenario', 'undo', 'act'])
      quorumscope.store.getState().actions.notify(control, { tone: 'info', text });
  }, LONG_TEXT);
  await expect(page.locator('.ctl-notice')).toHaveCount(4);
  await expectStill('notices');
  await page.evaluate(async () => {
    const { actions } = quorumscope.store.getState();
    await actions.jumpTo(10);
    await actions.intervene({ do: 'crash', replica: 3 });
  });
  await expect(page.locator('.stage-branch')).toBeAttached();
  await expectStill('a second branch');
  await page.evaluate(() => quorumscope.store.getState().actions.intervene({ do: 'drop-all', to: [1] }));
  await deliver(page);
  await expectStill('a standing rule');
}

async function deliver(page: Page): Promise<void> {
  await page.evaluate(() => quorumscope.store.getState().actions.move({ kind: 'round' }));
}

/** The middles of the replicas, once the page has drawn its last change. */
function measureRing(page: Page): Promise<number[][]> {
  return page.evaluate(async () => {
    for (let frames = 0; frames < 3; frames++) await new Promise(requestAnimationFrame);
    return [...document.querySelectorAll('.stage [data-replica] .ground')].map((glyph) => {
      const { x, y, width, height } = glyph.getBoundingClientRect();
      return [Math.round(x + width / 2), Math.round(y + height / 2)];
    });
  });
}
