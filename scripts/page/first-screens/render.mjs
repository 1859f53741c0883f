/** A thread that opens one address of the built page, and reports what the page shows once it is at rest. */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { runInThisContext } from 'node:vm';
import { parentPort, workerData } from 'node:worker_threads';
import { copyContent, installWindow, observed } from './window.mjs';

/** The box of Home's ring on a phone, a laptop and a monitor. The browser adjusts the nearest drawing. */
const STAGE_SIZES = [
  { width: 340, height: 280 },
  { width: 494, height: 373 },
  { width: 629, height: 494 },
];

const BUSY = /class="loading"|-busy="true"/;
const ROUND_MS = 5;
const QUIET_ROUNDS = 5;
const MAX_ROUNDS = 3000;

const root = installWindow(workerData.hash);
runInThisContext(readFileSync(workerData.script, 'utf8'), { displayErrors: false });
await waitForRest();
const screen = copyContent(root);
const stages = await drawStages();
if (root.innerHTML.includes('role="alert"') || !root.innerHTML.includes('aria-label="R0'))
  throw new Error(`expected a picture with replicas, found "${root.textContent}"`);
const sheets = [...root.ownerDocument.querySelectorAll('style')].map((sheet) => sheet.textContent);
parentPort?.postMessage({ html: screen + stages, sheets });

/** Returns a template for each size, or nothing if the screen has no stage. */
async function drawStages() {
  const [stage, resize] = [...observed].find(([element]) => element.getAttribute('class') === 'stage') ?? [];
  if (stage === undefined || resize === undefined) return '';
  let templates = '';
  for (const size of STAGE_SIZES) {
    resize([{ contentRect: size }]);
    await waitForRest();
    const drawing = copyContent(stage)
      .replace(/(\.\d\d)\d+/g, '$1')
      .replace(/<title>.*?<\/title>/g, '');
    templates += `<template data-width="${size.width}" data-height="${size.height}">${drawing}</template>`;
  }
  return templates;
}

async function waitForRest() {
  let quietRounds = 0;
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const before = root.innerHTML;
    await sleep(ROUND_MS);
    const isQuiet = before !== '' && before === root.innerHTML && !BUSY.test(before);
    quietRounds = isQuiet ? quietRounds + 1 : 0;
    if (quietRounds === QUIET_ROUNDS) return;
  }
  throw new Error(`expected the screen to finish loading, found "${root.textContent}"`);
}
