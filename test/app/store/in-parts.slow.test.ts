/** A long call gives the same answer in parts, lets other calls pass, and can be stopped without a trace. */
import { expect, it } from 'vitest';
import { inParts } from '../../../src/app/store/playback/in-parts.ts';
import { limits } from '../../../src/session/limits.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { streamUntil } from '../../support/app/stream.ts';

const EARLY_CRASH = { kind: 'lane', tool: 'crash', replica: 0, at: 10_000 } as const;
const NEVER_STOPPED = { progress: () => {}, isStopped: () => false };

const first = await sandbox('pbft-log');
const { frame, info } = await streamUntil(first.engine, first.now(), 40);
const file = JSON.parse(JSON.stringify(info.session));
const openLongLog = () => sandbox(file, frame.cursor);

/** The engine in parts, with this work done before each part but the first. */
function interrupted(engine, work) {
  const counts = [];
  const answerPart = async (...asked) => {
    if (counts.length > 0) await work(counts.length);
    const answer = await engine.answerPart(...asked);
    counts.push(answer.simulated);
    return answer;
  };
  return { counts, calls: inParts({ answerPart }, NEVER_STOPPED) };
}

it.each(['outcome', 'wholeRun'])('answers %s in parts as at once, while the user plays on', async (name) => {
  const page = await openLongLog();
  await page.press(page.engine.applyGesture(page.now().frame.cursor, EARLY_CRASH));
  const whole = await page.engine[name]();
  const { counts, calls } = interrupted(page.engine, () => page.play(1));
  expect(await calls[name]()).toEqual(whole);
  const parts = counts.slice(0, -1).map((count, index) => count - (counts[index - 1] ?? 0));
  expect(parts.length).toBeGreaterThan(0);
  expect(Math.max(...parts)).toBeLessThan(1.1 * limits.eventsPerPart);
});

it('begins again if the user acts between two parts', async () => {
  const page = await openLongLog();
  await page.press(page.engine.applyGesture(page.now().frame.cursor, EARLY_CRASH));
  const { calls } = interrupted(page.engine, (part) => part === 1 && page.use('crash', 1));
  const report = await calls.outcome();
  expect(report.effects).toHaveLength(2);
  expect(report).toEqual(await page.engine.outcome());
});

it('gives up an act only when the user stops it, and then leaves the run as it was', async () => {
  const long = await openLongLog();
  let afterPart = () => {};
  const answerPart = (...asked) => long.engine.answerPart(...asked).finally(() => afterPart());
  const { store, actions, engine } = pageOnFake({ engine: { ...long.engine, answerPart } });
  await actions.open({ kind: 'json', value: file }, frame.cursor);
  const { run } = long.session;

  afterPart = actions.stopSearch;
  expect(await actions.applyGesture(EARLY_CRASH)).toBe(false);
  expect(long.session.run).toBe(run);
  expect(store.getState()).toMatchObject({ frame: { cursor: frame.cursor }, busy: false, progress: null });
  expect(store.getState().notices.faults).toBeDefined();

  afterPart = () => void actions.jumpTo(0);
  expect(await actions.applyGesture(EARLY_CRASH)).toBe(true);
  const twin = await openLongLog();
  await twin.press(twin.engine.applyGesture(frame.cursor, EARLY_CRASH));
  const { cursor } = twin.now().frame;
  expect(await engine.traceHash(cursor)).toBe(await twin.engine.traceHash(cursor));
});
