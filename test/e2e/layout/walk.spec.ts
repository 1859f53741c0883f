/**
 * Walks all screens on a small laptop, a projector and a phone. No text may be cut off or overlap another,
 * and caption, picture, question, answers and result must be in view. Labs and protocols come from the links
 * of the page, so a new one is walked too. CI takes a sample of each kind.
 */

import { expect, type Page } from '@playwright/test';
import { rulesId } from '../../../src/features/course/challenges/model/versions.ts';
import { readLesson } from '../../../src/features/course/lessons/model/lesson.ts';
import { DECISIONS } from '../../../src/features/practice/model/round.ts';
import { listPractice } from '../../../src/features/practice/service/protocols.ts';
import { served as withProof } from '../../../src/features/proofs/protocols/served.ts';
import { served as withSituations } from '../../../src/features/situations/protocols/served.ts';
import { ofToday } from '../../support/address.ts';
import { challenges, solutionOf } from '../../support/challenges.ts';
import { lessons } from '../../support/course.ts';
import { sampleIds } from '../../support/runs/sample.ts';
import { everyNth } from '../../support/suite.ts';
import { expectNoAxeViolations } from '../support/axe.ts';
import { watchCanvases } from '../support/canvas-words.ts';
import { decide, judgement, mainButton, pressInLesson, readToEnd, waitUntilIdle } from '../support/course.ts';
import { resize } from '../support/geometry.ts';
import { journeyOnNewPage, test } from '../support/journey.ts';
import { expectReadable, layoutFaults } from '../support/layout-faults.ts';
import { hasten } from '../support/open.ts';
import { side } from '../support/page.ts';
import { cardsOf, visit } from '../support/screens.ts';

const WINDOWS = [
  [390, 844],
  [1920, 1080],
  [1366, 650],
] as const;

const situationHashes = withSituations.map((id) => `#/situation/${id}`);
const proofHashes = withProof.map((id) => `#/proof/${id}`);

test.beforeEach(async ({ page }) => {
  await watchCanvases(page);
  await hasten(page);
});

/** Begins with the size that the window has, because each change of it costs a whole picture. */
async function look(page: Page, where: string): Promise<void> {
  const sizes = page.viewportSize()?.width === WINDOWS[0][0] ? WINDOWS : WINDOWS.toReversed();
  for (const [width, height] of sizes) {
    await resize(page, width, height);
    await expectReadable(page, `${where} at ${width} x ${height}`);
  }
}

/** Axe sees the screens in turn in light and in dark. */
async function lookAtAll(page: Page, hashes: readonly string[]): Promise<void> {
  for (const [index, hash] of hashes.entries()) {
    await page.emulateMedia({ colorScheme: index % 2 === 0 ? 'dark' : 'light' });
    await visit(page, hash);
    await look(page, hash);
    await expectNoAxeViolations(page);
  }
}

test(
  'every screen can be read on a laptop, a projector and a phone',
  journeyOnNewPage({
    'Home and what the bar leads to': (page) =>
      lookAtAll(
        page,
        everyNth(
          [
            '#/',
            '#/learn',
            '#/learn/introduction/end',
            '#/learn/7',
            '#/learn/1/end',
            '#/learn/sequel/end',
            '#/challenges',
            '#/labs',
            '#/sandbox',
            '#/teach',
            '#/assign',
            '#/write',
            '#/teach/grade?example',
            '#/terms',
            '#/practice',
            '#/practice/pbft/leader?assigned=1',
            '#/figure/quorums?n=10&f=3&q=7',
            '#/figure/time',
            '#/figure/possible',
            '#/manual',
            '#/manual/reference/courses',
          ],
          2,
        ),
      ),

    situations: (page) => lookAtAll(page, everyNth(situationHashes, 4)),

    proofs: (page) => lookAtAll(page, [...everyNth(proofHashes, 4), '#/proof/pbft?without=lowest-view-wins']),

    labs: async (page) => lookAtAll(page, everyNth(await cardsOf(page, 'Labs'), 3)),

    'a question and its answer in a lesson': async (page) => {
      for (const { id, text } of everyNth(
        lessons.filter(({ number }) => number.endsWith('.3')),
        3,
      )) {
        const step = readLesson(text).steps.find(({ answers }) => answers[0]?.rightIf);
        await visit(page, `#/lesson/${id}/${step.id}?choice=1`);
        await look(page, id);
        await readToEnd(page);
        await pressInLesson(page);
        await look(page, `${id}, answered`);
      }
    },
  }),
);

test(
  'the protocols can be read in these three sizes',
  journeyOnNewPage({
    'a decision in practice, its answer, and the end of its round': async (page) => {
      for (const { id } of everyNth(await listPractice(), 5)) {
        await visit(page, `#/practice/${id}/leader?seed=1`);
        await look(page, `practice of ${id}`);
        for (let at = 0; at < DECISIONS; at++) {
          await decide(page, at, 0);
          if (at === DECISIONS - 1) await look(page, `practice of ${id}, answered`);
          await mainButton(page).click();
        }
        await waitUntilIdle(page);
        await look(page, `practice of ${id}, at its end`);
      }
    },

    'a protocol, at its start and at the end of its first run': async (page) => {
      const cards = await cardsOf(page, 'Protocols');
      const sample = cards.filter((hash) => sampleIds.includes(hash.slice('#/'.length)));
      expect(sample).toHaveLength(sampleIds.length);
      for (const hash of everyNth(sample, 2)) {
        await visit(page, hash);
        await look(page, hash);
        await page.evaluate(() => quorumscope.player.store.getState().actions.move({ kind: 'answer' }));
        await look(page, `${hash}, answered`);
      }
      await expectNoAxeViolations(page);
    },

    'the panel of the sandbox': async (page) => {
      await visit(page, ofToday('#/pbft/primary-crash?at=222'));
      await side(page, 'Log and ledger');
      await look(page, 'the side panel');
    },
  }),
);

test(
  'the challenges can be read in these three sizes',
  journeyOnNewPage({
    'at its start and solved': async (page) => {
      for (const challenge of everyNth(challenges, 12)) {
        const { id } = challenge;
        await visit(page, `#/challenge/${id}`);
        if (challenge.seed === 'by name') await page.getByRole('button', { name: 'Only practise' }).click();
        await look(page, id);
        const game = { ...(await solutionOf(challenge)), hints: 0, rules: rulesId(challenge) };
        const games = JSON.stringify([{ id, game }]);
        await page.evaluate((text) => localStorage.setItem('quorumscope.games.1', text), games);
        // The same address would show the game that the page has left.
        await visit(page, `#/challenge/${id}?seed=${game.seed}`);
        await expect(judgement(page), id).toHaveAttribute('data-outcome', 'solved');
        await look(page, `${id}, solved`);
      }
    },
  }),
);

test('the check finds each kind of fault', async ({ page }) => {
  await page.goto('about:blank');
  await page.setContent(`
        <p style="width: 20px; overflow: hidden; white-space: nowrap">too long</p>
        <p style="width: 20px; overflow-wrap: anywhere">payment</p>
        <p>Rundefined</p>
        <p>below</p><p style="margin-top: -36px">above</p>
        <p style="width: 20px; overflow: auto; white-space: nowrap">scrolls away</p>
        <canvas width="200" height="80"></canvas><p style="margin-top: -24px">label</p>
        <p class="far" data-in-view style="margin-top: 2000px">answer</p>`);
  await page.locator('canvas').evaluate((canvas: HTMLCanvasElement) => {
    const pen = canvas.getContext('2d');
    pen?.fillText('wiped', 0, 20);
    pen?.clearRect(0, 0, 200, 80);
    pen?.scale(2, 2);
    const words = { one: [0, 10], two: [5, 10], apart: [50, 10], edge: [90, 20], drawn: [0, 37] } as const;
    for (const [text, [x, y]] of Object.entries(words)) pen?.fillText(text, x, y);
  });
  expect(await layoutFaults(page)).toEqual([
    'cut off: too long',
    'cut off: edge',
    'broken in two: payment',
    'raw value: Rundefined',
    'overlap: below | above',
    'overlap: label | drawn',
    'overlap: one | two',
    'out of view: .far answer',
  ]);
});
