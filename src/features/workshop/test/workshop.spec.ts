/** The workshop as a student and as a teacher use it. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { fromRoot } from '../../../../scripts/run.mjs';
import { expectNoAxeViolations } from '../../../../test/e2e/support/axe.ts';
import { journeyOnNewPage, test } from '../../../../test/e2e/support/journey.ts';
import { button, savedBy, textOf } from '../../../../test/e2e/support/page.ts';
import { visit } from '../../../../test/e2e/support/screens.ts';
import { parseStage } from '../model/parse-stage.ts';
import { encodeStageLink } from '../model/stage-link.ts';

const first = parseStage(readFileSync(fromRoot('src/features/workshop/stages/1.stage.txt'), 'utf8')).value;
const mine = `// mine\n${first.solution}`;
const logging = `import { protocol } from 'quorumscope/protocol';
protocol({ messages: {}, on: {}, state: { id: null },
  start(me) {
    console.log('<b>id</b>', me.id);
    if (me.id > 0)
      me.state.id = me.id;
    me.decide(me.input);
  },
});`;

const editor = (page) => page.getByRole('textbox', { name: 'Your protocol' });
const link = (page, name) => page.getByRole('link', { name });
const decisions = (page) => page.locator('[data-mark=decide]');
const fatalLine = (page) => editor(page).locator('.is-fatal, .is-symptom');
const expectStatus = (page, status) => expect(page.locator('main')).toHaveAttribute('data-status', status);
const asFile = (name, text) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

async function write(page, code) {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(code);
  await expect(editor(page).locator('.cm-line').first()).toHaveText(code.split('\n')[0]);
}

test(
  'a student fixes a protocol, and a teacher assigns a stage',
  journeyOnNewPage({
    'Learn leads to the first stage, which opens with its attack': async (page) => {
      await visit(page, '#/learn');
      await page.locator('.card[href="#/workshop"]').click();
      await expect(link(page, /^Stage \d/)).toHaveCount(8);
      await expectNoAxeViolations(page);
      await link(page, 'Start with stage 1').click();
      await expectStatus(page, 'failed');
      await expect(fatalLine(page)).toContainText('me.decide(me.input)');
      await expect(decisions(page)).toContainText(['A', 'B']);
      await expectNoAxeViolations(page);
    },

    'the editor completes the API, keeps a slash, and marks a syntax error': async (page) => {
      await write(page, 'const half = 4');
      await page.keyboard.type('/me.quo');
      await page.getByRole('option', { name: 'quorum' }).click();
      await expect(editor(page)).toHaveText('const half = 4/me.quorum');
      await page.keyboard.press('Tab');
      expect(await editor(page).textContent()).toBe('  const half = 4/me.quorum');
      await write(page, mine.replace('start(me) {', 'start(me) { const = 1;'));
      await expect(fatalLine(page)).toContainText('const = 1');
      await expect(fatalLine(page)).toHaveClass(/is-fatal/);
      await button(page, 'Attack it').click();
      await expectStatus(page, 'mistake');
    },

    'a student steps through the attack, and the marks follow an edit': async (page) => {
      await write(page, logging);
      await button(page, 'Attack it').click();
      await expectStatus(page, 'failed');
      // A number of the trail may lie on the dot.
      await page.locator('.replay-dot').nth(1).click({ force: true });
      const log = page.locator('.step-log');
      await expect(log).toHaveText('<b>id</b> 1');
      await expect(page.locator('[data-changed=true] > *')).toHaveText(['id', 'null', '1']);
      await expect(editor(page).locator('.code-result[data-true=true]')).toContainText('1 > 0');
      await expectNoAxeViolations(page);
      await page.keyboard.press('ArrowLeft');
      await expect(log).toHaveText('<b>id</b> 0');
      const ran = editor(page).locator('.is-pointed');
      await expect(ran).toHaveText([/start/, /log/, /if/, /decide/]);
      await editor(page).locator('.cm-line', { hasText: 'me.state.id' }).click();
      await expect(page.locator('.workshop-moments button')).toHaveCount(3);
      await page.locator('.workshop-moments button').last().click();
      await editor(page).press('Shift+F8');
      await expect(log).toHaveText('<b>id</b> 2');
      await editor(page).press('ControlOrMeta+Home');
      await page.keyboard.press('Enter');
      await expect(ran).toHaveText([/start/, /log/, /if/, /state/, /decide/]);
    },

    'the blamed line stays in sight when results lengthen the lines above it': async (page) => {
      const lines = "me.state.id = 'A long result takes a row of its own.';\n".repeat(40);
      await write(page, logging.replace('    console.log', `${lines}$&`) + '\n'.repeat(40));
      await button(page, 'Attack it').click();
      await button(page, 'Show this step').click();
      await expect(editor(page).locator('.code-result').first()).toBeAttached();
      await page.evaluate(async () => {
        for (let frames = 0; frames < 3; frames++) await new Promise(requestAnimationFrame);
      });
      await expect(fatalLine(page)).toBeInViewport();
      await write(page, logging);
    },

    'the editor shows the call that went wrong, and another on request': async (page) => {
      const calls = 'for (const turn of [1, 2, 3]) act(me, turn);';
      const helper = 'function act(me, turn) {\nif (turn === 2) me.decide(me.input);\n}';
      await write(page, `${logging.replace('me.decide(me.input);', calls)}\n${helper}`);
      await button(page, 'Attack it').click();
      await button(page, 'Show this step').click();
      const results = editor(page).locator('.code-result');
      await expect(results).toHaveText(['turn = 2', /2 === 2/]);
      await expect(page.locator('main p, main li').filter({ hasText: /R\d decided [AB], / })).toHaveCount(1);
      await page.getByLabel('Show the values of').selectOption({ index: 3 });
      await expect(results).toHaveText(['turn = 3', /3 === 2/]);
      await write(page, logging);
    },

    'after a reload, no run of other code plays beside the draft': async (page) => {
      await page.reload();
      await expect(editor(page)).toContainText('console.log');
      await expectStatus(page, 'idle');
    },

    'a right protocol passes by keyboard, and its run plays': async (page) => {
      await write(page, mine);
      await expect(fatalLine(page)).toHaveCount(0);
      await page.keyboard.press('ControlOrMeta+Enter');
      await expectStatus(page, 'passed');
      await page.keyboard.press('Escape');
      await page.keyboard.press('Tab');
      await expect(editor(page)).not.toBeFocused();
      await expect(page.locator('main :focus')).toHaveCount(1);
      await expect(page.locator('.workshop-pass')).toContainText('proof');
      await page.getByRole('tab', { name: 'Next' }).click();
      await expect(page.getByRole('tabpanel', { name: 'Next' })).toContainText('Stage 2');
      await page.getByLabel('Playhead').fill('0');
      await expect(page.locator('.replay-arrow')).toHaveCount(0);
      await button(page, 'Play').click();
      await expect(decisions(page)).toHaveCount(4);
    },

    'the draft and the pass survive a reload and an opened file': async (page) => {
      await page.reload();
      await expectStatus(page, 'idle');
      await button(page, 'File').click();
      await page.locator('.workshop-menu input').setInputFiles(asFile('other.ts', 'throw 1;'));
      await expect(editor(page)).toHaveText('throw 1;');
      await expectStatus(page, 'idle');
      await button(page, 'File').click();
      await page.getByRole('button', { name: 'Earlier draft 1' }).click();
      await button(page, 'File').click();
      expect(await textOf(await savedBy(page.getByRole('button', { name: 'Save as a file' })))).toBe(mine);
      await button(page, 'File').click();
      await expect(link(page, 'Next stage')).toBeVisible();
      await button(page, 'Attack it').click();
      await expectStatus(page, 'passed');
      await link(page, 'Next stage').click();
    },

    'the next stage breaks the student’s own code, on a phone in the dark': async (page) => {
      await page.setViewportSize({ width: 390, height: 844 });
      await page.emulateMedia({ colorScheme: 'dark' });
      await expectStatus(page, 'failed');
      await button(page, 'Code').click();
      await expect(fatalLine(page)).toContainText('me.decide(value)');
      await button(page, 'Attack ours instead').click();
      await expectStatus(page, 'failed');
      await button(page, 'Code').click();
      await expect(editor(page)).not.toContainText('// mine');
      await button(page, 'Attack yours instead').click();
      await expectStatus(page, 'failed');
      await button(page, 'Code').click();
      await expect(editor(page)).toContainText('// mine');
      await button(page, 'Run').click();
      await expect(page.locator('[data-role=liar]')).toBeInViewport();
      expect(await page.locator('.screen').evaluate((screen) => screen.scrollWidth)).toBeLessThanOrEqual(390);
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
      await expectNoAxeViolations(page);
    },

    'an attack over several views shows the carried votes, and another attack can be chosen': async (
      page,
    ) => {
      await visit(page, '#/workshop/6');
      await expect(page.locator('.replay-votes[data-colour=valueB] text').first()).toContainText('B ×1');
      await expect(decisions(page).first()).toContainText('3 votes');
      await page.getByRole('tab', { name: 'Run' }).click();
      await expect(page.locator('.attack-table [data-kind=decision]')).toHaveText([/A/, /B/]);
      await page.getByLabel('Attack to play').selectOption({ index: 0 });
      await expect(decisions(page)).toHaveCount(4);
      await page.locator('.replay-dot').last().click();
      await expect(page.locator('.step-title')).toContainText('R3');
      await page.setViewportSize({ width: 1366, height: 650 });
    },

    'a student’s link runs only after a press': async (page) => {
      await visit(page, `#/workshop?file=${encodeStageLink({ stage: '1', code: `// Ada\n${first.start}` })}`);
      await expect(editor(page)).toContainText('// Ada');
      await expectStatus(page, 'idle');
      await button(page, 'Attack it').click();
      await expectStatus(page, 'failed');
    },

    'a dropped file changes the handed-in code, and the heading says so': async (page) => {
      await page.evaluate(() => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File(['// dropped'], 'other.ts'));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
      });
      await expect(editor(page)).toHaveText('// dropped');
      await expect(page.locator('h1')).toContainText('changed');
    },

    'a teacher assigns a changed stage, whose hints end without the solution': async (page) => {
      await visit(page, '#/teach');
      await link(page, 'Let students write a protocol').click();
      await expect(link(page, 'Open it as a student')).toHaveAttribute('href', '#/workshop/1');
      const text = first.text.replace(first.headline, '<b>Ours</b>');
      await page.getByLabel('Open a file of your own').setInputFiles(asFile('ours.txt', text));
      await page.locator('a[href^="#/workshop?file="]').click();
      await expect(page.locator('h1')).toHaveText('<b>Ours</b>');
      await expectStatus(page, 'idle');
      await page.getByRole('tab', { name: 'Rules' }).click();
      await expect(page.getByRole('tabpanel').locator('li')).toHaveCount(
        first.demands.length + first.powers.length,
      );
      await page.getByRole('tab', { name: 'Hints' }).click();
      for (const _ of first.hints.slice(1)) await button(page, 'Next hint').click();
      await expect(button(page, 'Next hint')).toHaveCount(0);
      await expect(button(page, 'Show the solution')).toHaveCount(0);
    },

    'attacked code survives a slip and a corrected title': async (page) => {
      await write(page, '// draft');
      await button(page, 'Attack it').click();
      await write(page, 'x');
      await visit(
        page,
        `#/workshop?file=${encodeStageLink({ stage: first.text.replace(first.title, 'New') })}`,
      );
      await expect(button(page, 'Continue with that code')).toBeVisible();
      await button(page, 'File').click();
      await page.getByRole('button', { name: 'Your code for' }).last().click();
      await expect(editor(page)).toHaveText('x');
      await button(page, 'File').click();
      await page.getByRole('button', { name: 'Earlier draft 1' }).click();
      await expect(editor(page)).toHaveText('// draft');
    },

    'the hints of a built-in stage end with its solution': async (page) => {
      await visit(page, '#/workshop/1');
      await expect(editor(page)).toContainText('// mine');
      await write(page, '// stuck');
      await page.getByRole('tab', { name: 'Hints' }).click();
      for (const _ of first.hints.slice(1)) await button(page, 'Next hint').click();
      await button(page, 'Show the solution').click();
      await button(page, 'Put it in the editor').click();
      await expect(editor(page)).toContainText('me.broadcast');
    },
  }),
);
