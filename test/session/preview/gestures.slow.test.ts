/** Faults that are drawn and dragged on the diagram of the whole run. */
import { describe, expect, it } from 'vitest';
import { layOutRun, snapToTime, stepFrom } from '../../../src/app/timeline/whole-run/layout.ts';
import * as registry from '../../../src/protocols/registry.ts';
import { answerTime } from '../../../src/session/frames/outcome.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { choose, listSentences, readSentences, remove } from '../../support/app/sentences.ts';
import { good } from '../../support/pages.ts';
import { everyNth } from '../../support/suite.ts';

const commandsOf = (page: Sandbox) => page.now().info.session.session.commands;
const apply = (page: Sandbox, gesture) =>
  page.press(page.engine.applyGesture(page.now().frame.cursor, gesture));
const preview = async (page: Sandbox, gesture) =>
  good(await page.engine.previewGesture(page.now().frame.cursor, gesture));
const whole = async (page: Sandbox) => good(await page.engine.wholeRun());
const answerMs = ({ outcome }) => answerTime(outcome) / 1000;
const onLane = (tool, replica, ms) => ({ kind: 'lane', tool, replica, at: ms * 1000 });
const move = (id, index, ms) => ({ kind: 'move', id, index, at: ms === null ? null : ms * 1000 });
const DROP = { kind: 'arrow', tool: 'drop', message: 'r0>3#1', at: 20_000 };

describe('in the first run of PBFT', () => {
  it('a crash costs 820 ms before the proposal, nothing after it, and 560 ms with a lost copy', async () => {
    const page = await sandbox('first-light');
    await apply(page, onLane('crash', 0, 10));
    const before = page.now().info.session;
    expect(answerMs((await whole(page)).picture)).toBe(820);
    expect(answerMs(await preview(page, move('1', 0, 30)))).toBe(100);
    await page.press(page.engine.move(page.now().frame.cursor, { kind: 'start' }));
    expect([page.now().info.session, page.now().info.endedAt <= 20_000]).toEqual([before, true]);

    await apply(page, move('1', 0, 30));
    await apply(page, DROP);
    const { picture, usual } = await whole(page);
    expect([answerMs(picture), answerMs({ outcome: usual })]).toEqual([560, 100]);
    expect(picture.dropped).toMatchObject([{ from: 0, to: 3, sentAt: 20_000 }]);
    expect(picture.waits.slice(0, 3).map(({ text }) => text)).toEqual([
      '2 of 3 COMMITs',
      '2 of 3 COMMITs',
      'no PRE-PREPARE',
    ]);
    expect(picture.decisions.map(({ lane, text }) => `${lane}${text}`)).toEqual(['1A', '2A', '3A']);
    await page.play();
    expect(page.now().info.marks.find(({ kind }) => kind === 'accepted').at).toBe(560_000);

    for (let gestures = 0; gestures < 2; gestures++) await page.press(page.engine.undo());
    expect([page.now().info.session, page.now().info.branches.length]).toEqual([before, 1]);
  });

  it('a drop that loses its message during a drag comes back with it', async () => {
    const page = await sandbox('first-light');
    await apply(page, onLane('crash', 0, 30));
    await apply(page, DROP);
    const early = await preview(page, move('2', 0, 10));
    expect([early.dropped, early.sideEffects === '']).toEqual([[], false]);
    const late = await preview(page, move('2', 0, 50));
    expect([late.dropped.length, late.sideEffects]).toEqual([1, '']);
  });

  it.each(['lie', 'corrupt', 'drop', 'delay'])('%s writes the same commands as on the ring', async (tool) => {
    const drawn = await sandbox('first-light');
    const isArrow = tool === 'drop' || tool === 'delay';
    await apply(drawn, isArrow ? { ...DROP, tool } : onLane(tool, 2, 30));
    const ring = await sandbox('first-light');
    await ring.play(1);
    const target = isArrow ? { kind: 'message', id: DROP.message } : { kind: 'replica', replica: 2 };
    await ring.press(ring.engine.applyFault(ring.now().frame.cursor, { tool, target, byHand: true }));
    expect(commandsOf(drawn)).toEqual(commandsOf(ring));
    expect(await readSentences(drawn)).toEqual(await readSentences(ring));
  });

  it('a click on a replica that is down adds its recovery, which the crash cannot pass', async () => {
    const page = await sandbox('first-light');
    await apply(page, onLane('crash', 3, 30));
    await apply(page, onLane('crash', 3, 70));
    expect((await whole(page)).edges).toMatchObject([
      { edge: 'start', at: 30_000, max: 69_999 },
      { edge: 'end', at: 70_000, min: 30_001 },
    ]);
    expect(await page.engine.applyGesture(0, move('1', 0, 90))).toHaveProperty('problem');
    await apply(page, move('1', 1, 50));
    expect(commandsOf(page)).toMatchObject([{ do: 'crash' }, { do: 'recover', atMs: 50 }]);
  });

  it('a partition catches the messages at its new start, and overlaps no other', async () => {
    const page = await sandbox('first-light');
    const partition = (side, at, until) => ({ kind: 'partition', side, at, until });
    await apply(page, partition([3], 30_000, 70_000));
    await apply(page, move('1', 0, 50));
    const drops = commandsOf(page).filter((command) => command.do === 'drop');
    expect(drops.map(({ atMs }) => atMs)).toEqual([50, 50, 50, 50, 50]);
    expect(await page.engine.applyGesture(0, partition([1], 10_000, null))).toHaveProperty('problem');
    await apply(page, partition([1], 90_000, null));
    expect((await whole(page)).edges).toMatchObject([{}, { max: 89_999 }, { min: 70_001 }, { at: null }]);
  });

  it('the hand is read between instants, also inside a folded wait', async () => {
    const page = await sandbox('first-light');
    const layout = layOutRun((await whole(page)).picture, page.now().info);
    expect([-1, 0.1, 0.9, 1.1].map((position) => snapToTime(layout, position))).toEqual([
      0, 10_000, 10_000, 30_000,
    ]);
    expect([0, 10_000, 30_000].map((at) => stepFrom(layout, at, 1))).toEqual([10_000, 30_000, 50_000]);
    expect([10_000, 30_000].map((at) => stepFrom(layout, at, -1))).toEqual([0, 10_000]);
    const late = layOutRun(await preview(page, onLane('crash', 0, 10)), page.now().info);
    const [wait] = late.map.folds;
    expect(snapToTime(late, wait.at + 0.5)).toBe((wait.from + wait.to) / 2 + 10_000);
  });
});

describe('a gesture leaves the other faults alone', () => {
  const partition = (side, from, to) => ({ kind: 'partition', side, at: from * 1000, until: to * 1000 });

  it('a partition keeps its messages beside a crash at the same moment', async () => {
    const page = await sandbox('first-light');
    for (const gesture of [partition([3], 30, 90), onLane('crash', 1, 30), onLane('corrupt', 2, 10)])
      await apply(page, gesture);
    expect(commandsOf(page).map((command) => command.do)).toEqual([
      'corrupt',
      'partition',
      'drop',
      'crash',
      'heal',
    ]);
  });

  it.each([10, 70])('a click at %i ms is refused on a replica that is down from 50 to 90 ms', async (ms) => {
    const page = await sandbox('first-light');
    for (const at of [50, 90]) await apply(page, onLane('crash', 1, at));
    expect(await page.engine.applyGesture(0, onLane('crash', 1, ms))).toHaveProperty('problem');
  });

  it('healing is refused if it would end a later partition, or the scenario’s cuts', async () => {
    const page = await sandbox('first-light');
    for (const gesture of [partition([3], 10, 30), partition([0], 50, 900)]) await apply(page, gesture);
    await page.press(page.engine.move(page.now().frame.cursor, { kind: 'time', target: 80_000 }));
    const edit = { id: '1', choice: 'How long', label: 'until now' };
    expect(await page.engine.editFault(page.now().frame.cursor, edit)).toHaveProperty('problem');
    const network = { links: [{ from: 0, to: 1, cut: true }] };
    const value = { version: 1, id: 'cut', protocol: { id: 'pbft', replicas: 4 }, network };
    await page.press(page.engine.open({ kind: 'json', value }, 'inline'));
    expect(await page.engine.applyGesture(0, partition([3], 10, 30))).toHaveProperty('problem');
  });

  it('a crash keeps its receivers within one sending, and counts those that it has reached', async () => {
    const page = await sandbox('first-light');
    await apply(page, onLane('crash', 0, 30));
    await choose(page, 0, 'Receivers', 'R1');
    await apply(page, move('1', 0, 35));
    expect(commandsOf(page).map((command) => command.do)).toEqual(['crash', 'drop', 'drop']);
    const late = await sandbox('first-light');
    await late.play(1);
    await late.press(late.engine.move(late.now().frame.cursor, { kind: 'step' }));
    await late.use('crash', 0);
    await choose(late, 0, 'Receivers', /^Nobody/);
    expect((await listSentences(late))[0].parts).toContainEqual({ name: 'Receivers', text: 'R1' });
  });

  it('only the notes about changed events go, with a notice', async () => {
    const page = await sandbox('first-light');
    const commands = [
      { atMs: 10, do: 'crash', replica: 3 },
      { atMs: 70, do: 'recover', replica: 3 },
    ];
    const notes = [7, 30].map((cursor) => ({ cursor, text: 'A note' }));
    const value = { version: 1, session: { scenario: 'first-light', commands, notes } };
    await page.press(page.engine.open({ kind: 'json', value }, 'inline', 30));
    await apply(page, move('1', 1, 90));
    expect([page.now().info.notes, page.now().sideEffects !== undefined]).toEqual([[notes[0]], true]);
    await page.press(page.engine.undo());
    expect(page.now().info.notes).toEqual(notes);
  });

  it('of two equal crashes, the chosen one is removed', async () => {
    const page = await sandbox('first-light');
    await page.play(1);
    for (const name of ['crash', 'recover', 'crash']) await page.act([{ do: name, replica: 1 }]);
    await remove(page, 1);
    expect(commandsOf(page).map((command) => command.do)).toEqual(['crash', 'recover']);
  });
});

const defaults = Object.values(registry).map(({ opensOn, scenarios }) => opensOn ?? scenarios[0].id);

it.each(everyNth(defaults, 2))('in %s, a drag shows the run that its release makes', async (id) => {
  const page = await sandbox(id);
  const delayMs = page.now().info.delayMs.max;
  await apply(page, onLane('crash', 0, delayMs / 2));
  const gesture = move('1', 0, 1.5 * delayMs);
  const dragged = await preview(page, gesture);
  await apply(page, gesture);
  expect((await whole(page)).picture).toEqual(dragged);
});

it('a local view reveals no future', async () => {
  const page = await sandbox('primary-crash');
  good(await page.engine.setLocalView(1, 0));
  const gesture = move('1', 0, 10);
  const calls = [
    page.engine.wholeRun(),
    page.engine.previewGesture(0, gesture),
    page.engine.applyGesture(0, gesture),
  ];
  for (const answer of await Promise.all(calls)) expect(Object.keys(answer)).toEqual(['problem']);
});
