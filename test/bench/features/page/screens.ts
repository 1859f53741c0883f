/** The screens beside the sandbox: the search, the labs, situations, grading and SCORM packages. */
import { zipSync } from 'fflate';
import { depose, honest } from '../../../support/class.ts';
import { type Ground, openFresh } from '../../browser-page.ts';
import { GESTURE_MS, WAIT_MS } from '../timed.ts';
import { save } from './runs.ts';
import { type Timing, timeOnPage, visitScreen } from './timing.ts';

const FIGURE_7 = [
  'R0=1,1,1,4,4,5,5,6,6,6',
  'R1=1,1,1,4,4,5,5,6,6',
  'R2=1,1,1,4',
  'R3=1,1,1,4,4,5,5,6,6,6,6',
  'R4=1,1,1,4,4,5,5,6,6,6,7,7',
  'R5=1,1,1,4,4,4,4',
  'R6=1,1,1,2,2,2,3,3,3,3,3',
];

/** Where a lab has a size, its largest follows its usual one. */
const LABS = [
  '#/compare?protocols=pbft,hotstuff&n=4',
  '#/compare?protocols=pbft,hotstuff,tendermint,mysticeti&n=31&fault=crash',
  '#/throughput',
  '#/cut?seconds=5',
  '#/cut?right=2,3&seconds=60',
  '#/mining',
  '#/mining?attacker=45&blocks=6',
  '#/map',
  '#/worlds',
  '#/market',
  '#/rollup',
  '#/rollup/costs',
  '#/rollup/compare',
  '#/situation/raft?R0=1,2&R1=1,2&R2=1',
  `#/situation/raft?${FIGURE_7.join('&')}`,
];

export async function* timeLabs(ground: Ground): AsyncIterable<Timing> {
  const opened = await openFresh(ground);
  for (const hash of LABS) {
    await visitScreen(opened.page, '#/terms');
    yield await timeOnPage(opened, hash.slice(0, 72), WAIT_MS, () => visitScreen(opened.page, hash));
  }
  await opened.close();
}

export async function* timeSearch(ground: Ground): AsyncIterable<Timing> {
  const opened = await openFresh(ground);
  const { page } = opened;
  const field = page.locator('[aria-label="Lesson, protocol, term or question"]');
  yield await timeOnPage(opened, 'the search: opening it, with the manual', WAIT_MS, async () => {
    await page.getByRole('banner').getByRole('button', { name: 'Search' }).click();
    await field.fill('SCORM');
    await page.locator('[role=option][href*=manual]').first().waitFor();
  });
  for (const words of ['quorum', 'why does a new leader need the reports of a whole quorum'])
    yield await timeOnPage(opened, `the search: “${words}”`, GESTURE_MS, () => field.fill(words));
  await opened.close();
}

export async function* timeGrading(ground: Ground): AsyncIterable<Timing> {
  const handIns: [string, Uint8Array][] = [];
  for (let index = 0; index < 200; index++) {
    const name = `Student ${String.fromCharCode(65 + (index % 26), 97 + Math.floor(index / 26))}`;
    const text = JSON.stringify(await honest(name, index));
    handIns.push([`${name}_${index}_assignsubmission_file/hand-in.json`, Buffer.from(text)]);
  }
  for (const count of [20, 200]) {
    const opened = await openFresh(ground);
    const { page } = opened;
    const zip = zipSync(Object.fromEntries(handIns.slice(0, count)));
    await visitScreen(page, '#/teach/grade');
    yield await timeOnPage(opened, `grading ${count} hand-ins`, WAIT_MS, async () => {
      await page.getByLabel('Submissions, assignment or class list').setInputFiles([
        { name: 'depose.challenge.txt', mimeType: '', buffer: Buffer.from(depose.text) },
        { name: 'class.zip', mimeType: '', buffer: Buffer.from(zip) },
      ]);
      await page.locator('table').first().waitFor();
    });
    await opened.close();
  }
}

export async function* timeScorm(ground: Ground): AsyncIterable<Timing> {
  const opened = await openFresh(ground);
  await visitScreen(opened.page, '#/assign');
  yield await timeOnPage(opened, 'a SCORM package', WAIT_MS, () =>
    save(opened.page, 'Save the SCORM package'),
  );
  await opened.close();
}
