/** "How does it end?" for the faults of a lecture. */
import { expect, it } from 'vitest';
import { createEngine } from '../../../src/engine/engine.ts';
import { HOLD_MS } from '../../../src/session/frames/holding.ts';
import { answerTime, listBehind, listDecided, listUnanswered } from '../../../src/session/frames/outcome.ts';
import { WITHOUT_FAULT } from '../../../src/session/frames/way.ts';
import { withoutMarks } from '../../../src/session/narration/text/values.ts';
import { outcomeLimits } from '../../../src/session/outcome/limits.ts';
import { listDifferences } from '../../../src/session/outcome/model/aspects.ts';
import { compareOutcomes } from '../../../src/session/outcome/text/comparison.ts';
import { describeEffect, listCaveats, summariseReport } from '../../../src/session/outcome/text/report.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { goldenWords } from '../../support/golden-words.ts';
import { good } from '../../support/pages.ts';

const says = goldenWords();
const inMs = (outcome) => answerTime(outcome) / 1000;

/** Also compares the words of the answer with the golden file. */
async function ask(engine) {
  const report = await engine.outcome();
  const effects = report.effects.map((effect) => describeEffect(effect, report));
  const { result, told, rest } = summariseReport(report);
  says(withoutMarks([result, ...told, ...rest, ...listCaveats(report), ...effects].join(' | ')));
  return report;
}

function lie({ engine, now, press }: Sandbox, replica: number): Promise<void> {
  const target = { kind: 'replica', replica };
  return press(engine.applyFault(now().frame.cursor, { tool: 'lie', target, byHand: true }));
}

async function reportOn(scenario: object) {
  const engine = createEngine();
  const value = { version: 1, id: 'own', protocol: { id: 'pbft', replicas: 4 }, ...scenario };
  good(await engine.open({ kind: 'json', value: { workload: { count: 1 }, ...value } }, 'inline'));
  return ask(engine);
}

it('waits for the fork of a miner that is cut off, although the client has its answer', async () => {
  const page = await sandbox('nakamoto-payment');
  await page.use('partition', 2);
  const { outcome } = await page.engine.outcome();
  expect([listUnanswered(outcome), outcome.violations[0].property]).toEqual([[], 'agreement']);
});

it('tells what the crash of the leader costs, and leaves the open run as it is', async () => {
  const page = await sandbox('first-light');
  await page.use('crash', 0);
  const { cursor } = page.now().frame;
  const readOpenRun = async () => (await page.engine.move(cursor, { kind: 'event', target: cursor })).info;
  const before = await readOpenRun();
  const { outcome, usual, points } = await ask(page.engine);
  expect([inMs(outcome), outcome.leaderChanges]).toEqual([820, 1]);
  expect([inMs(usual), usual.leaderChanges]).toEqual([100, 0]);
  expect(points.at(-1)).toMatchObject({ at: 820_000 });
  expect(await readOpenRun()).toEqual(before);

  good(await page.engine.leaveOutFault(cursor, '1'));
  const { here, there } = await page.engine.outcomesBeside(WITHOUT_FAULT);
  expect([here, there]).toEqual([outcome, usual]);
  const { result, told } = compareOutcomes({ here, there }, { here: 'With it', there: 'Without it' });
  says([result, ...told].join(' '));
});

it('leaves out each of two faults that take the quorum away', async () => {
  const page = await sandbox('first-light');
  await page.use('crash', 0);
  await page.play(1);
  await page.use('crash', 3);
  const { outcome, effects, usual } = await ask(page.engine);
  expect([outcome.ending, inMs(usual), ...effects.map(({ without }) => inMs(without))]).toEqual([
    'stuck',
    100,
    100,
    820,
  ]);
});

it('names a replica that stays behind, and counts no change of leader for its timeouts', async () => {
  const page = await sandbox('first-light');
  await page.play(2);
  await page.use('partition', 3);
  const { outcome } = await ask(page.engine);
  expect([listBehind(outcome), outcome.leaderChanges]).toEqual([[3], 0]);
});

it.each([
  { who: 'the leader', replica: 0, makesDifference: true, isTooShort: true },
  // No delay of one backup matters, however long it is.
  { who: 'a backup', replica: 3, makesDifference: false, isTooShort: false },
])('calls a delay of $who too short only if a longer one would do more', async (wanted) => {
  const page = await sandbox('first-light');
  await page.play(1);
  await page.use('delay', wanted.replica);
  const { outcome, usual, effects } = await ask(page.engine);
  expect(listDifferences(outcome, usual).length > 0).toBe(wanted.makesDifference);
  expect(effects[0].isTooShort).toBe(wanted.isTooShort);
});

it('foresees the fork that only the preselected choices of two liars bring about', async () => {
  const page = await sandbox('first-light');
  await lie(page, 0);
  await lie(page, 1);
  await page.play(1);
  const { cursor, choices } = page.now().frame;
  const [{ liar, about }] = choices;
  await page.press(page.engine.choose(cursor, { liar, about, hears: { 2: 'a', 3: 'silence' } }));
  const { outcome } = await ask(page.engine);
  await page.play();
  expect([outcome.ending, outcome.at, outcome.playedLiars]).toEqual([
    'violated',
    page.now().frame.at,
    [0, 1],
  ]);
});

it.each([
  { crashed: [3], next: 'ready' },
  { crashed: [2, 3], next: 'no-quorum' },
])('warns of the next request only if the late crashes of $crashed are too many', async (wanted) => {
  const commands = wanted.crashed.map((replica) => ({ atMs: 500, do: 'crash', replica }));
  const { outcome } = await reportOn({ commands });
  expect(outcome).toMatchObject({ ending: 'finished', next: { kind: wanted.next } });
});

it.each([
  { atMs: 0, next: { kind: 'ready' } },
  { atMs: 500, next: { kind: 'needs-leader', leader: 0 } },
])('names a leader that crashes at $atMs ms only if nobody has replaced it', async (wanted) => {
  const { outcome } = await reportOn({ commands: [{ atMs: wanted.atMs, do: 'crash', replica: 0 }] });
  expect(outcome.next).toEqual(wanted.next);
});

it.each([
  { byMs: HOLD_MS, isHolding: true },
  { byMs: 50, isHolding: false },
])('assumes that messages are never released only if a delay of $byMs ms holds them', async (wanted) => {
  const { outcome } = await reportOn({
    commands: [{ atMs: 0, do: 'delay-all', to: [3], byMs: wanted.byMs }],
  });
  expect(outcome.isHolding).toBe(wanted.isHolding);
});

it('claims no end, and no lack of difference, for a run that is too long', async () => {
  const { outcome, usual, effects } = await reportOn({
    workload: { count: 600 },
    commands: [{ atMs: 0, do: 'crash', replica: 3 }],
  });
  expect([outcome.ending, effects, listDifferences(outcome, usual)]).toEqual(['limit', [], ['unknown-end']]);
});

it('tries only a few faults singly, and takes all of them out of the usual run', async () => {
  const commands = Array.from({ length: 10 }, (_, index) => [
    { atMs: 10 * index, do: 'crash', replica: 0 },
    { atMs: 10 * index + 5, do: 'recover', replica: 0 },
  ]).flat();
  const { effects, untried, usual } = await reportOn({ commands, network: { lossRate: 0.2 } });
  expect([effects.length, untried]).toEqual([outcomeLimits.singleFaults, 11 - outcomeLimits.singleFaults]);
  expect(usual).toEqual((await reportOn({})).outcome);
});

it('prefers a fault of the user to those of a long script', async () => {
  const engine = createEngine();
  const commands = Array.from({ length: 8 }, (_, index) => ({
    atMs: 10 + index,
    do: 'expire',
    replica: 1,
    timer: 'status',
  }));
  const scenario = {
    version: 1,
    id: 'own',
    protocol: { id: 'pbft', replicas: 4 },
    workload: { count: 1 },
    commands,
  };
  const session = { scenario, commands: [{ atMs: 30, do: 'crash', replica: 3 }] };
  good(await engine.open({ kind: 'json', value: { version: 1, session } }, 'inline'));
  const { effects, untried } = await engine.outcome();
  expect(untried).toBeGreaterThan(0);
  expect(effects.at(-1).id).toBe((await engine.faultSentences(false)).own.sentences[0].id);
});

it('tells which value is decided in a protocol without clients', async () => {
  const page = await sandbox('dolev-strong-first');
  await page.use('crash', 0);
  const { outcome, usual } = await ask(page.engine);
  expect([outcome.ending, listDecided(outcome).length, outcome.did]).toEqual(['finished', 1, 'decided']);
  expect(listDecided(outcome)).not.toEqual(listDecided(usual));
});

it('reveals nothing in a local view, or while a liar is hidden', async () => {
  const page = await sandbox('first-light');
  await page.use('crash', 0);
  good(await page.engine.setLocalView(1, 0));
  const hidden = await sandbox('hidden-liar');
  expect([await page.engine.outcome(), await hidden.engine.outcome()]).toEqual([null, null]);
  expect(await page.engine.outcomesBeside(WITHOUT_FAULT)).toBeNull();
});
