/** Photographs the stage at random moments of faulty runs, so that a fresh reader can say what it shows. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readFlags } from '../../scripts/flags.mjs';
import { launchBrowser } from '../../scripts/launch-browser.mjs';
import { serve } from '../../scripts/static-server.mjs';
import { packs } from '../../src/assembly/protocols.ts';
import { createRng } from '../../src/explore/swarm/draw/rng.ts';
import { drawnFor } from '../support/explanations/drawn.ts';

const HELP = `node scripts/run-ts.mjs test/pictures/moments.ts --out FOLDER [--seed N]
    Photographs the stage of the built page at two moments for each protocol, and writes their captions to
    FOLDER.json. Without --seed, the seed is 1.`;

const { values } = readFlags(HELP, {
  options: { out: { type: 'string', default: 'moments' }, seed: { type: 'string', default: '1' } },
});

const rng = createRng(Number(values.seed));
const served = await serve({ root: 'dist', base: '/', port: 0 });
const browser = await launchBrowser();
const page = await browser.newPage({
  viewport: { width: 1366, height: 650 },
  deviceScaleFactor: 1.5,
  reducedMotion: 'reduce',
  serviceWorkers: 'block',
});

const captions = {};
for (const { definition, scenarios } of packs) {
  for (const play of [useFaultTool, playRandomRun]) {
    await page.goto('about:blank');
    await page.goto(`${served.address}#/${definition.id}/${scenarios[0].id}`);
    await page.waitForSelector('.stage canvas');
    await play(definition.id);
    await page.waitForLoadState('networkidle');
    const name = `${String(Object.keys(captions).length + 1).padStart(2, '0')}-${definition.id}`;
    await page.locator('.stage').screenshot({ path: join(values.out, `${name}.png`) });
    captions[name] = await page.locator('.caption').innerText();
  }
}
writeFileSync(`${values.out}.json`, JSON.stringify(captions, null, 2));
await Promise.all([browser.close(), served.close()]);

async function useFaultTool() {
  await deliver(rng.whole('before', 0, 2));
  const tool = rng.pick('tool', ['crash', 'lie', 'partition', 'drop']);
  await act('applyFault', { tool, target: { kind: 'replica', replica: rng.whole('replica', 0, 1) } });
  await deliver(rng.whole('after', 1, 5));
}

async function playRandomRun(protocol) {
  await act('open', { kind: 'json', value: drawnFor(protocol, rng.whole('run', 0, 999)) });
  await deliver(rng.whole('deliveries', 3, 16));
}

async function deliver(times) {
  for (let done = 0; done < times; done++) await act('move', { kind: 'round' });
}

function act(action, argument) {
  return page.evaluate(
    ({ action, argument }) => window.quorumscope.store.getState().actions[action](argument),
    { action, argument },
  );
}
