/** The run without a fault is the run of a user who never made that fault. */

import { describe, expect, it } from 'vitest';
import { FAULT_TOOLS, partitionOff, whyUnavailable } from '../../../src/session/frames/fault-tools.ts';
import { listValues } from '../../../src/session/frames/letters.ts';
import { WITHOUT_FAULT } from '../../../src/session/frames/way.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { listSentences } from '../../support/app/sentences.ts';
import { good } from '../../support/pages.ts';
import { sampleScenarios } from '../../support/runs/sample.ts';
import { everyNth } from '../../support/suite.ts';

const commandsOf = (page: Sandbox) => page.now().info.session.session.commands;
const apply = (page: Sandbox, ...commands) =>
  page.press(page.engine.applyFault(page.now().frame.cursor, { commands }));

/** What the replicas and clients hold, and what is on its way. */
function outcomeOf({ replicas, clients, inFlight }) {
  return {
    replicas: replicas.map(({ status, behaviour, root, glyph }) => ({ status, behaviour, root, glyph })),
    // A run beside the open one takes over its letters, so they may differ from those of a run by itself.
    clients: clients.map((client) => ({ ...client, request: { ...client.request, letter: undefined } })),
    inFlight: inFlight.map(({ id, dueAt }) => `${id} ${dueAt}`).sort(),
  };
}

async function moveTo(page: Sandbox, at: number) {
  // A move stops at each violation.
  for (let tries = 0; tries < 20; tries++) {
    await page.press(page.engine.move(page.now().frame.cursor, { kind: 'time', target: at }));
    if (page.now().stopped?.kind !== 'broken') break;
  }
  return page.now().frame;
}

/** Leaves out a fault, counted from the end if negative, and looks at the other run at a time. */
async function without(page: Sandbox, place: number, at: number) {
  const fault = (await listSentences(page)).at(place);
  good(await page.engine.leaveOutFault(0, fault.id));
  const { cursor } = await moveTo(page, at);
  const way = good(await page.engine.wayBeside(WITHOUT_FAULT, cursor, cursor, 1, at));
  const { differences } = good(await page.engine.compare(WITHOUT_FAULT));
  return { frame: way.frames.at(-1), leftOut: way.without.leftOut, differences };
}

describe.each(everyNth(sampleScenarios, 2))('%s', (id) => {
  it.for([...FAULT_TOOLS, 'drop one', 'delay one'])('%s', async (name, { skip }) => {
    const [tool, one] = name.split(' ');
    const page = await sandbox(id);
    const never = await sandbox(id);
    for (const run of [page, never]) await run.play(1);
    if (whyUnavailable(tool, page.now().frame) !== null) skip();
    for (let left = 10; one && left > 0 && page.now().frame.inFlight.length === 0; left--)
      for (const run of [page, never]) await run.play(1);
    await page.use(tool, one ? page.now().frame.inFlight[0].id : 1);
    const payments = commandsOf(page).filter((command) => ['submit', 'retry'].includes(command.do));
    if (payments.length > 0) await apply(never, ...payments.map(({ joins, ...payment }) => payment));
    const { info, frame } = page.now();
    const later = frame.at + 8000 * info.delayMs.max;
    const other = await without(page, -1, later);
    expect(outcomeOf(other.frame)).toEqual(outcomeOf(await moveTo(never, later)));
    expect(other.leftOut).toEqual([]);
    expect(other.differences.filter(({ what }) => 'events' in what)).toEqual([]);
    const { session, undoes, branches } = page.now().info;
    expect([session, undoes, branches.length]).toEqual([info.session, info.undoes, 1]);
  });
});

describe('the first difference', () => {
  it('of a crashed leader is the proposal that it does not send', async () => {
    const page = await sandbox('first-light');
    await page.use('crash', 0);
    const [first] = (await without(page, 0, 0)).differences;
    expect(first).toMatchObject({
      where: 0,
      what: { sends: { here: null, there: { type: 'PRE-PREPARE', value: 'A', to: [1, 2, 3] } } },
    });
  });

  it('of a dropped proposal is the vote that its receiver does not send', async () => {
    const page = await sandbox('first-light');
    await page.play(1);
    await page.use('drop', page.now().frame.inFlight.find(({ to }) => to === 2).id);
    const [first] = (await without(page, 0, 0)).differences;
    expect(first).toMatchObject({ where: 2, what: { sends: { here: null, there: { type: 'PREPARE' } } } });
  });

  it('of a corruption is the state after the next execution', async () => {
    const page = await sandbox('first-light');
    await page.use('corrupt', 1);
    const [first] = (await without(page, 0, 0)).differences;
    expect(first).toMatchObject({ where: 1, what: { roots: expect.anything() } });
  });
});

describe('with several actions', () => {
  it.each([
    ['a crash', { do: 'crash', replica: 3 }, { do: 'recover', replica: 3 }],
    ['a pause', { do: 'pause', replica: 3 }, { do: 'resume', replica: 3 }],
    ['a partition', { do: 'partition', groups: [[0, 1, 2], [3]] }, { do: 'heal' }],
    ['a rule', { do: 'drop-all', from: [3] }, { do: 'lift', from: [3] }],
    ['a lie', { do: 'behave', replica: 3, as: 'silent' }, { do: 'behave', replica: 3, as: 'honest' }],
    ['a corruption', { do: 'corrupt', replica: 3, delta: 5 }, { do: 'corrupt', replica: 3, delta: -5 }],
  ])('the end of %s goes with it', async (_name, fault, cure) => {
    const page = await sandbox('first-light');
    await page.play(1);
    await apply(page, fault);
    await page.play(1);
    await apply(page, cure);
    expect(await listSentences(page)).toHaveLength(1);
    const other = await without(page, 0, 45_000);
    expect(other.leftOut).toEqual([]);
    expect(other.frame.cursor).toBe((await moveTo(await sandbox('first-light'), 45_000)).cursor);
  });

  it.each([
    ['a crash', (page) => page.use('crash', 2)],
    ['a partition', (page) => apply(page, partitionOff([2], page.now().frame))],
    ['a drop', (page) => page.use('drop', page.now().frame.inFlight.find(({ from }) => from === 2).id)],
  ])(
    '%s keeps its place in an instant that has more events without the earlier fault',
    async (_name, act) => {
      const page = await sandbox('first-light');
      const never = await sandbox('first-light');
      await page.use('crash', 1);
      for (const run of [page, never]) {
        await run.play(3);
        await act(run);
      }
      const at = page.now().frame.at + 15_000;
      const other = await without(page, 0, at);
      const expected = await moveTo(never, at);
      expect([other.frame.cursor, outcomeOf(other.frame)]).toEqual([expected.cursor, outcomeOf(expected)]);
    },
  );

  it('names an action whose message is never sent', async () => {
    const page = await sandbox('first-light');
    await page.use('crash', 0);
    const isViewChange = ({ summary }) => summary.type === 'VIEW-CHANGE';
    for (let left = 10; left > 0 && !page.now().frame.inFlight.some(isViewChange); left--) await page.play(1);
    await page.use('drop', page.now().frame.inFlight.find(isViewChange).id);
    expect((await without(page, 0, 0)).leftOut).toEqual([expect.stringContaining('VIEW-CHANGE')]);
  });

  it.each([0, 1])('two liars fork the log, and without liar %i the other one cannot', async (liar) => {
    const page = await sandbox('first-light');
    await page.use('lie', 0);
    await page.use('lie', 1);
    const { frame } = await without(page, liar, 200_000);
    expect(page.now().frame.broken).toBeDefined();
    expect(frame.broken).toBeUndefined();
    expect(frame.faulty.now).toEqual([1 - liar]);
  });

  it('the choices of a liar go with its lie, and its payments stay', async () => {
    const page = await sandbox('first-light');
    const target = { kind: 'replica', replica: 0 };
    await page.press(page.engine.applyFault(page.now().frame.cursor, { tool: 'lie', target, byHand: true }));
    await page.play(1);
    const [{ liar, about }] = page.now().frame.choices;
    await page.press(page.engine.choose(page.now().frame.cursor, { liar, about, hears: { 1: 'silence' } }));
    await page.play();
    expect(await listSentences(page)).toHaveLength(1);
    const { frame, leftOut } = await without(page, 0, page.now().frame.at);
    expect([leftOut, frame.faulty.now]).toEqual([[], []]);
    expect(frame.clients.map(({ request }) => request.state)).toEqual(['accepted', 'rejected']);
  });

  it('a later action happens in both runs, and undoing the fault ends the comparison', async () => {
    const page = await sandbox('first-light');
    await page.use('crash', 3);
    good(await page.engine.leaveOutFault(0, '1'));
    await page.play(1);
    await page.use('crash', 2);
    const { cursor } = page.now().frame;
    const { frames } = good(await page.engine.wayBeside(WITHOUT_FAULT, cursor, cursor, 1));
    expect(frames[0].replicas.map(({ status }) => status)).toEqual(['up', 'up', 'crashed', 'up']);
    await page.press(page.engine.undo());
    await page.press(page.engine.undo());
    expect(await page.engine.wayBeside(WITHOUT_FAULT, 0, 0, 1)).toHaveProperty('problem');
  });
});

it('a payment has the same letter in both runs', async () => {
  const page = await sandbox('first-light');
  // The first request is late, so the second one is proposed first.
  await page.use('delay', page.now().frame.inFlight[0].id);
  await page.act([{ do: 'pay', to: 0 }]);
  const { frame } = await without(page, 0, 200_000);
  expect(listValues(frame)).toHaveLength(2);
  expect(listValues(frame)).toEqual(listValues(page.now().frame));
});

it('a block has the same name in both runs, and no name means two blocks', async () => {
  const page = await sandbox('hotstuff-payment');
  await page.use('lie', 0);
  const { frame } = await without(page, 0, 400_000);
  const [ours, theirs] = [page.now().frame, frame].map(({ board }) => board.blocks);
  const pairs = ours.flatMap((own) => theirs.map((other) => [own, other]));
  const rivals = pairs.filter(([own, other]) => own.place === other.place && own.id !== other.id);
  expect(rivals.length).toBeGreaterThan(0);
  for (const [own, other] of pairs) expect(own.name === other.name).toBe(own.id === other.id);
});

it('leaves out the fault of a scenario', async () => {
  const page = await sandbox('primary-crash');
  const { frame } = await without(page, 0, 3_000_000);
  expect(page.now().frame.replicas[1].glyph.view).toBe(1);
  expect(frame.replicas.map(({ glyph }) => glyph.view)).toEqual([0, 0, 0, 0]);
});

it('a scenario with a dropped rule violates nothing once the rule is back', async () => {
  const page = await sandbox('bug-short-prepare-quorum');
  const place = (await listSentences(page)).findIndex(({ id }) => id === 'bugs');
  const { frame } = await without(page, place, 1_000_000);
  expect(page.now().frame.broken ?? page.now().frame.violated).toBeDefined();
  expect(frame.broken ?? frame.violated).toBeUndefined();
});

it('tells nothing about the faults in a local view', async () => {
  const page = await sandbox('primary-crash');
  good(await page.engine.leaveOutFault(0, '1'));
  good(await page.engine.setLocalView(1, 0));
  expect(await listSentences(page)).toEqual([]);
  expect(await page.engine.leaveOutFault(0, '1')).toHaveProperty('problem');
  expect(await page.engine.wayBeside(WITHOUT_FAULT, 0, 0, 1)).toHaveProperty('problem');
});
