/** The controls for timeouts, GST and single replicas, in the first scenario of a protocol. */
import { describe, expect, it } from 'vitest';
import { fieldTexts, readFields } from '../../../src/app/controls/settings/fields.ts';
import { whyNoEffect, whyNoGst, withGst, withoutGst } from '../../../src/app/controls/settings/gst.ts';
import { openTimeouts, readTimeouts } from '../../../src/app/controls/settings/timeouts.ts';
import { focusTimer } from '../../../src/session/frames/focus.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { choose, listOptions } from '../../support/app/sentences.ts';
import { good } from '../../support/pages.ts';
import { sampleScenarios } from '../../support/runs/sample.ts';
import { runWritten } from '../../support/runs/written.ts';

describe.each(sampleScenarios)('%s', (id) => {
  it('has timeouts before GST and its first answer after it, without a flood', async () => {
    const page = await sandbox(id);
    const { info } = page.now();
    if (whyNoGst(info) !== null) return expect(['synchronous', 'asynchronous']).toContain(info.timing);
    const open = fieldTexts(info);
    const unstable = withGst(open, info, openTimeouts(info.timeouts));
    expect([whyNoEffect(unstable), withoutGst(unstable, open)]).toEqual([null, open]);
    expect(whyNoEffect({ ...unstable, maxDelay: unstable.delta })).not.toBeNull();
    await page.press(page.engine.restart(readFields(unstable, open, {}).changes, 0));
    const { events, sent, report } = await runWritten(page.now().info.session.session.scenario);
    const gst = 1000 * report.gst.atMs;
    const timers = events.filter(({ at, input }) => at < gst && input?.kind === 'timer');
    expect(timers.filter(({ input }) => !/status|heartbeat/.test(input.timer)).length).toBeGreaterThan(0);
    expect(events.find(({ action }) => action?.accepted).at).toBeGreaterThan(gst);
    const inFlight = ({ at }) => sent.filter(({ sentAt, dueAt }) => sentAt <= at && at < dueAt).length;
    expect(Math.max(...events.map(inFlight))).toBeLessThan(80);
    expect(report.verdicts.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
  });

  it('keeps each timeout in a saved session and with fewer replicas, until it is undone', async () => {
    const page = await sandbox(id);
    const { timeouts, switches } = page.now().info;
    expect([...timeouts, ...switches].filter(({ name, label }) => name === label)).toEqual([]);
    const typed = Object.fromEntries(
      timeouts.map(({ name }) => [
        name,
        [
          { min: '70', max: '90' },
          { min: '80', max: '80' },
        ],
      ]),
    );
    const { problems, ...changes } = readTimeouts(timeouts, { typed, perReplica: true }, 5);
    expect(problems).toEqual({});
    await page.press(page.engine.restart({ ...changes, replicas: 5 }, 0));
    await page.press(page.engine.restart({ replicas: 4 }, 0));
    const { session } = page.now().info;
    await page.press(page.engine.undo());
    await page.press(page.engine.undo());
    expect(page.now().info.timeouts).toEqual(timeouts);
    const { info } = good(await page.engine.open({ kind: 'json', value: session }, 'inline'));
    for (const { ranges, shared, random } of info.timeouts) {
      const first = random ? 90 : 70;
      expect(ranges.map(({ max }) => max)).toEqual(shared ? [first] : [first, 80, first, 80]);
    }
  });

  it('lets a replica time out if the protocol has timeouts', async () => {
    const page = await sandbox(id);
    const find = () => page.now().frame.replicas.findLast(focusTimer);
    for (let round = 0; round < 3 && !find(); round++) await page.play(1);
    const replica = find()?.id ?? 1;
    await page.use('crash', replica);
    const isOffered = (await listOptions(page, -1, 'What happens')).some(({ label }) =>
      /times out/.test(label),
    );
    expect(isOffered).toBe(page.now().info.timing === 'timeouts');
    if (!isOffered) return;
    const { at } = page.now().frame;
    await choose(page, -1, 'What happens', /times out/);
    expect(page.caption().words).toContain(`R${replica}`);
    expect(page.now().frame.line).toMatchObject({ at, where: replica, message: null });
  });

  it('sends a request to one replica at once', async ({ skip }) => {
    const page = await sandbox(id);
    if (page.now().info.task !== undefined) return skip('it has no requests');
    await page.act([{ do: 'pay', to: 1 }]);
    const client = page.now().info.session.session.commands.at(-1).client;
    expect(page.now().frame.inFlight.filter(({ from }) => from === `c${client}`)).toMatchObject([{ to: 1 }]);
    expect(page.caption().words).toContain('R1');
    expect(client).toBeGreaterThan(0);
    await page.play(12);
    expect(page.now().frame.broken).toBeUndefined();
  });
});

it('a request that is never answered does not block the next payment', async () => {
  const page = await sandbox('first-light');
  await page.play();
  await page.act([{ do: 'pay', to: 1 }]);
  await page.act([{ do: 'crash', replica: 1 }]);
  await page.act([{ do: 'pay' }]);
  await page.play(8);
  expect(page.now().frame.clients).toMatchObject([
    { submitted: 2, accepted: 1 },
    { accepted: 1, rejected: 0 },
  ]);
});
