/**
 * Photographs the held pictures of random steps without their text, so that a fresh reader can read them. A
 * reading is right only if it gives both the step's result and its reason.
 */
import { join } from 'node:path';
import { readFlags } from '../../scripts/flags.mjs';
import { launchBrowser } from '../../scripts/launch-browser.mjs';
import { serve } from '../../scripts/static-server.mjs';
import { shuffle, streamKey } from '../../src/core/kernel/random.ts';
import { readLesson } from '../../src/features/course/lessons/model/lesson.ts';
import { lessons } from '../support/course.ts';

const HELP = `node scripts/run-ts.mjs test/pictures/sample.ts --out FOLDER [--seed N]
    Photographs 40 random steps of the built page. Without --seed, the seed is 1.`;
const STEPS = 40;

const { values } = readFlags(HELP, {
  options: { out: { type: 'string', default: 'sample' }, seed: { type: 'string', default: '1' } },
});

function listCues({ before, question, proof, after }) {
  const beats = [...before, null, ...after].map((_, at) => `beat=${at + 1}`);
  const results = question ? ['ran=1'] : (proof?.lines.map((_, at) => `line=${at + 1}`) ?? []);
  return beats.toSpliced(before.length + 1, 0, ...results);
}

const steps = lessons.flatMap((lesson) => readLesson(lesson.text).steps.map((step) => ({ lesson, step })));
const sample = shuffle(steps, streamKey(Number(values.seed), 'steps')).slice(0, STEPS);
const [served, browser] = await Promise.all([serve({ root: 'dist', base: '/', port: 0 }), launchBrowser()]);
const page = await browser.newPage({
  viewport: { width: 1366, height: 650 },
  reducedMotion: 'reduce',
  serviceWorkers: 'block',
});
// Animations take their time from the frames, so this makes each beat end at once.
await page.addInitScript(() => {
  const nextFrame = requestAnimationFrame;
  window.requestAnimationFrame = (draw) => nextFrame((now) => draw(40 * now));
});
for (const { lesson, step } of steps.filter((entry) => sample.includes(entry)))
  for (const [at, cue] of listCues(step).entries()) {
    await page.goto(`${served.address}#/lesson/${lesson.id}/${step.id}?${cue}`);
    await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
    await page.waitForSelector(
      'main.course[data-busy=false]:not(:has([aria-busy=true], .panel-wait, .loading))',
    );
    await page.evaluate(
      () => new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(resolve))),
    );
    await page.locator('.course-picture').screenshot({
      path: join(values.out, `${lesson.number} ${lesson.id} ${step.id}-${at + 1}.jpg`),
    });
  }
await Promise.all([browser.close(), served.close()]);
