/** Frames a second while "Keep paying" plays, early in its stream and at its end. */
import { writeFileSync } from 'node:fs';
import { readFlags } from '../../scripts/flags.mjs';
import { framesDuring } from './browser-measures.ts';
import { openFresh, prepareGround } from './browser-page.ts';
import type { Figure } from './figures.ts';

const HELP = `node scripts/run-ts.mjs test/bench/browser-stream.ts [--root FOLDER] [--payments N] [RUN]
    Measures frames a second while "Keep paying" plays.
    --root FOLDER   another build than dist
    --payments N    the length of the stream
    --json FILE     writes the figures
    RUN             such as raft/raft-log, in place of pbft/pbft-log`;

const { values, positionals } = readFlags(HELP, {
  options: {
    root: { type: 'string', default: 'dist' },
    payments: { type: 'string', default: '1000' },
    json: { type: 'string' },
  },
  allowPositionals: true,
});

const FIRST_PAYMENTS = 20;
const PLAYS_MS = 8000;

const [run = 'pbft/pbft-log'] = positionals;
const figures: Figure[] = [];
const ground = await prepareGround(values.root);
try {
  const { page, cdp } = await openFresh(ground, `#/${run}`, true);
  const playAt = (speed: number) =>
    page.evaluate((asked) => {
      // Playing would stand still while a caption is read.
      quorumscope.store.setState({ captioned: false, keepsPaying: true, speed: asked });
      quorumscope.store.getState().actions.play();
    }, speed);
  for (const payments of [FIRST_PAYMENTS, Number(values.payments)]) {
    await playAt(Number.POSITIVE_INFINITY);
    await page.waitForFunction(
      (count) => (quorumscope.store.getState().info?.interventions.length ?? 0) >= count,
      payments,
      { polling: 200, timeout: 0 },
    );
    await playAt(1);
    const frames = await framesDuring(page, cdp, () => page.waitForTimeout(PLAYS_MS));
    await cdp.send('HeapProfiler.collectGarbage');
    const { usedSize } = await cdp.send('Runtime.getHeapUsage');
    const name = `${run}, Keep paying, after ${payments} payments`;
    figures.push(
      { name, value: frames.perSecond, unit: 'frames/s', aim: '>= 55' },
      { name: `${name}: script for a frame`, value: frames.scriptPerFrame, unit: 'ms', aim: 'no growth' },
      { name: `${name}: the page's memory`, value: Math.round(usedSize / 1e6), unit: 'MB', aim: '' },
    );
  }
} finally {
  await ground.close();
}
for (const { name, value, unit } of figures) process.stdout.write(`${name}: ${value} ${unit}\n`);
if (values.json !== undefined) writeFileSync(values.json, JSON.stringify(figures));
