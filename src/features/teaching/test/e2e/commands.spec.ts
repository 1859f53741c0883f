/** Every command that the page prints for teachers works as printed, on the files that the page offers. */

import { exec } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, type Page } from '@playwright/test';
import { fromRoot } from '../../../../../scripts/run.mjs';
import { journeyOnNewPage, test } from '../../../../../test/e2e/support/journey.ts';
import { savedBy } from '../../../../../test/e2e/support/page.ts';
import { depose } from '../../../../../test/support/class.ts';
import { zipOf } from '../../../../../test/support/files.ts';
import { everyNth } from '../../../../../test/support/suite.ts';

const LESSON = '# Who decides?\n## Watch\nscenario: first-light\nsay: A client pays.\n';
const STAGES = fromRoot('src/features/workshop/stages');
const FIRST_STAGE = readFileSync(join(STAGES, readdirSync(STAGES).sort()[0]), 'utf8');
const SUBMISSIONS = zipOf({ 'Lab_ann_attempt_2026-10-01-10-00-00_stage-1.ts': 'const = 1;' });

let cwd: string;
const done = new Set<string>();

test.beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'quorumscope-commands-'));
  mkdirSync(join(cwd, 'node_modules/.bin'), { recursive: true });
  const program = `#!/bin/sh\nexec "${process.execPath}" "${fromRoot('scripts/sim.mjs')}" "$@"\n`;
  writeFileSync(join(cwd, 'node_modules/.bin/quorumscope'), program, { mode: 0o755 });
  writeFileSync(join(cwd, 'package.json'), '{}');
  writeFileSync(join(cwd, 'submissions.zip'), SUBMISSIONS);
  writeFileSync(join(cwd, 'export.csv'), 'Name,Username\nAnn Lee,ann\n');
});
test.afterAll(() => rmSync(cwd, { recursive: true }));

/** Each command must write a file. `grade` ends with 1, because the one submission does not pass. */
async function runAsPrinted(commands: readonly string[]): Promise<void> {
  for (const command of commands.filter((line) => !done.has(line))) {
    done.add(command);
    const before = readdirSync(cwd);
    const { code = 0, stderr } = await promisify(exec)(command, { cwd }).catch((error) => error);
    expect(code, `${command}\n${stderr}`).toBe(command.includes(' grade ') ? 1 : 0);
    const written = readdirSync(cwd).filter((name) => !before.includes(name));
    expect(written, command).toHaveLength(1);
    rmSync(join(cwd, written[0]));
  }
}

async function followAssign(page: Page): Promise<void> {
  await expect(page.locator('main')).toHaveAttribute('data-busy', 'false');
  await expect(page.locator('code.inset + a[href="#/manual/install"]')).toHaveCount(2);
  for (const link of await page.locator('main a[download]').all()) {
    const download = await savedBy(link);
    await download.saveAs(join(cwd, download.suggestedFilename()));
  }
  await runAsPrinted(await page.locator('code.inset').allTextContents());
}

test(
  'printed commands',
  journeyOnNewPage({
    'for the first built-in material of each kind': async (page) => {
      await page.goto('./#/assign');
      const choice = page.getByRole('combobox', { name: 'What to assign' });
      await expect(choice).not.toHaveValue('');
      for (const option of everyNth(await choice.locator('optgroup option:first-child').all(), 4)) {
        const id = await option.getAttribute('value');
        await choice.selectOption(id);
        await expect(choice).toHaveValue(id);
        await followAssign(page);
      }
    },
    'for a teacher’s own files, with and without a solution': async (page) => {
      const files = {
        'a.lesson.txt': LESSON,
        'b.challenge.txt': depose.text,
        'c.stage.txt': FIRST_STAGE.replace(/^# .*/m, '# My stage'),
      };
      for (const [name, text] of everyNth(Object.entries(files), 2)) {
        const file = { name, mimeType: 'text/plain', buffer: Buffer.from(text) };
        await page.getByLabel('Open a file of your own').setInputFiles(file);
        await expect(page.locator('select > option')).toContainText(/^# (.*)/m.exec(text)[1]);
        await followAssign(page);
      }
    },
    'for code that was given to Grade': async (page) => {
      await page.goto('./#/teach/grade');
      await page
        .getByLabel('Submissions, assignment or class list')
        .setInputFiles(join(cwd, 'submissions.zip'));
      const advice = await page.getByText('npx ').textContent();
      const commands = advice.match(/(?<=“)npx [^”]+/g);
      expect(commands).toHaveLength(2);
      await runAsPrinted(commands);
    },
    'a flag in first place reaches the command, and not npm': async () => {
      const [prefix] = /^.*?quorumscope/.exec([...done][0]);
      const { stdout } = await promisify(exec)(`${prefix} --version`, { cwd });
      expect(stdout).toMatch(/^quorumscope /);
    },
  }),
);
