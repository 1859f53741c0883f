/** What an act or a what-if costs when the log is long. */
import { expect, it, vi } from 'vitest';
import { shortensLists } from '../../../src/engine/lists-once.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { streamUntil } from '../../support/app/stream.ts';
import { good, runTo } from '../../support/pages.ts';
import { countSimulation } from '../../support/work.ts';

const EARLY_CRASH = { kind: 'lane', tool: 'crash', replica: 0, at: 10_000 };

async function openLog(id: string, payments: number): Promise<Sandbox> {
  const page = await sandbox(id);
  await page.press(streamUntil(page.engine, page.now(), payments));
  return page;
}

it('Pay replays no earlier payment, and keeps few checkpoints', async () => {
  const page = await openLog('pbft-log', 12);
  const { events } = await countSimulation(() => page.act([{ do: 'pay' }]));
  expect(events).toBeLessThan(60);
  const { recording, length } = page.session.run;
  const checkpoints = new Set(Array.from({ length }, (_, cursor) => recording.checkpointBefore(cursor)));
  expect(checkpoints.size).toBeLessThanOrEqual(3);
});

it.each(['pbft-log', 'raft-log', 'hotstuff-log'])(
  'in %s, a late payment signs and sends no more than an early one',
  async (id) => {
    const page = await sandbox(id);
    const shorten = shortensLists();
    const measure = async (payments: number) => {
      await page.press(streamUntil(page.engine, page.now(), payments - 4));
      shorten(page.now());
      const sign = vi.spyOn(page.session.run.assembly.authenticator, 'sign');
      await page.press(streamUntil(page.engine, page.now(), payments));
      // Accounts are called a1, a2 and so on.
      const signatures = sign.mock.calls.filter(([signer]) => /^a/.test(signer)).length;
      sign.mockRestore();
      return { signatures, bytes: JSON.stringify(shorten(page.now()).info).length };
    };
    const early = await measure(12);
    const late = await measure(48);
    expect(late.signatures).toBeLessThan(1.3 * early.signatures);
    expect(late.bytes).toBeLessThan(1.3 * early.bytes);
  },
);

it('the copies of "How does it end?" make the open run forget nothing, and its story comes in parts', async () => {
  const { info, frame } = (await openLog('pbft-log', 40)).now();
  const { session } = info.session;
  const commands = [{ atMs: 0, do: 'crash', replica: 3 }, ...session.commands];
  const keeping = { eventsInMemory: 1_500, eventsInMemoryOfLong: 300, eventsPerSegment: 200 };
  const file = { version: 1, session: { ...session, commands } };
  const page = await sandbox(file, frame.cursor, { ...keeping, eventsPerCheckpoint: 100 });
  const { engine, session: open } = page;
  const { held } = open.run.recording;
  await engine.outcome();
  expect(open.run.recording.held).toBe(held);
  const tell = () => engine.answerPart(0, 'story', [frame.cursor]);
  expect(await tell()).toEqual({ simulated: 1_000 });
  expect(await tell()).toEqual(await (await sandbox(file, frame.cursor)).engine.story(frame.cursor));
});

it('a dragged crash begins as many runs with 30 payments as with 3, and simulates the log once', async () => {
  const runs = [];
  for (const payments of [3, 30]) {
    const page = await openLog('pbft-log', payments);
    await page.press(page.engine.applyGesture(page.now().frame.cursor, EARLY_CRASH));
    const move = { kind: 'move', id: '1', index: 0, at: 15_000 };
    const drag = async () => good(await page.engine.previewGesture(page.now().frame.cursor, move));
    const { frame } = await drag();
    const work = await countSimulation(drag);
    expect(work.events).toBeLessThan(frame.cursor + 200);
    runs.push(work.runs);
  }
  expect(runs[1]).toBe(runs[0]);
});

it.each(['pbft-log', 'raft-log'])('in %s, repeated payments have their exact places', async (id) => {
  const page = await openLog(id, 8);
  await page.act([{ do: 'pay' }]);
  await page.press(page.engine.applyGesture(page.now().frame.cursor, EARLY_CRASH));
  await page.press(page.engine.leaveOutFault(page.now().frame.cursor, '1'));
  for (const run of [page.session.run, page.session.branches.without.run]) {
    const { commands, index } = run.recording.log;
    const places = commands.slice().map((event) => event.index - index.instantStart(event.index));
    expect(run.session.interventions.map(({ after = 0 }) => after)).toEqual(places);
    const fresh = await runTo(run.session, run.length);
    expect(run.traceHashAt(run.length)).toBe(fresh.traceHashAt(run.length));
  }
});
