/**
 * Every caption of the run behind an answer has the user's names and numbers, and none of the simulator's.
 */
import { expect, it } from 'vitest';
import { sandbox } from '../../../../test/support/app/sandbox.ts';
import { good } from '../../../../test/support/pages.ts';
import { applyNames } from '../../../core/text/display-names.ts';
import { askSituation, parseSituation } from '../service/ask.ts';

const CASES = [
  { protocol: 'raft', text: '    20  21  22\nS1: 2\nS2: 2   2   3\nS3: 2   2   4', slot: 22, view: 4 },
  {
    protocol: 'paxos',
    text: 'S1: promised 13.1, accepted (13.1, X)\nS2: promised 14.2\nS3: promised 14.2',
    slot: 1,
    view: 14.2,
  },
  {
    protocol: 'pbft',
    text: 'sequence number 50\nS1: prepared X in view 17\nS2: pre-prepared X in view 17\nS3: pre-prepared X in view 17\nS4: ?',
    slot: 50,
    view: 17,
  },
  {
    protocol: 'tendermint',
    text: 'height 40\nS1: locked X in round 17\nS2: ?\nS3: ?\nS4: ?',
    slot: 40,
    view: 17,
  },
];
const MAX_MOVES = 300;
/** PBFT names the end of its window of 8 slots. Every shift above is larger. */
const MAX_DISTANCE = 7;

/** The run that leads to the situation, and one that goes on from there. */
async function findRuns(protocol: string, text: string) {
  const asked = good(await askSituation(good(await parseSituation(text, protocol)).value)).value;
  const { answers } = await asked.fate(asked.report.questions[0].id);
  return [asked.report.reachable.run, answers.find(({ run }) => run).run];
}

/** Opens the run from its file, as a link does. Returns what the page says and shows after each delivery. */
async function watch({ session, to }) {
  const page = await sandbox('first-light');
  await page.press(
    page.engine.open({ kind: 'json', value: JSON.parse(JSON.stringify(session)) }, 'inline', 0),
  );
  const texts = (session.session.scenario.captions ?? []).map(({ say }) => say);
  for (let move = 0; move < MAX_MOVES && page.now().frame.cursor < to; move++) {
    await page.play(1);
    texts.push(page.caption().words, page.now().frame.line?.sentence);
  }
  const { names, board } = page.now().frame;
  const values = board.key.map(({ letter }) => applyNames(letter, names));
  return { shown: applyNames(texts.join('\n'), names), values };
}

function expectNear(text: string, nouns: string, stated: number): void {
  const found = text.matchAll(new RegExp(String.raw`\b(?:${nouns})s?\s(\d+(?:\.\d)?)`, 'gi'));
  const numbers = [...found].map(([, number]) => Number(number));
  expect(numbers).toContain(stated);
  expect(numbers.filter((number) => Math.abs(number - stated) > MAX_DISTANCE)).toEqual([]);
}

it.each(CASES)('tells a run of $protocol in the user’s terms', async ({ protocol, text, slot, view }) => {
  const colliding = await findRuns(protocol, text.replaceAll('S', 'R'));
  for (const [at, run] of (await findRuns(protocol, text)).entries()) {
    const { shown } = await watch(run);
    expect(shown.match(/.*\bR\d.*/g)).toBeNull();
    expectNear(shown, 'slot|entry|index|height', slot);
    expectNear(shown, 'view|term|round|ballot', view);
    // A name that went in twice would turn the user's R1 into R2.
    expect((await watch(colliding[at])).shown).toBe(shown.replace(/\bS(?=\d)/g, 'R'));
  }
});

it('does not take the value R1 for a replica', async () => {
  const [run] = await findRuns(
    'paxos',
    'Ann: promised 3, accepted (3, R1)\nBob: promised 3\nEve: promised 3',
  );
  expect((await watch(run)).values).toEqual(['R\u20601']);
});

it('gives no entry the letter of a server', async () => {
  const [run] = await findRuns('raft', 'A: 1 1\nB: 1 1\nC: 1');
  expect((await watch(run)).values).toEqual(['D', 'E']);
});
