/** The default of each fault tool, with its cure and its undo. */
import { describe, expect, it } from 'vitest';
import { listCures } from '../../../src/session/frames/cures.ts';
import { FAULT_TOOLS, partitionOff, whyUnavailable } from '../../../src/session/frames/fault-tools.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { sampleScenarios } from '../../support/runs/sample.ts';

const commandsOf = (page) => page.now().info.session.session.commands;
const apply = (page, commands) => page.press(page.engine.applyFault(page.now().frame.cursor, { commands }));
const valuesFrom = (page, liar) =>
  page
    .now()
    .frame.inFlight.flatMap(({ from, to, summary }) =>
      from === liar && summary.digest ? { ...summary, to } : [],
    );
const hasRivals = (values) =>
  values.some((a) =>
    values.some((b) => ['type', 'view', 'slot'].every((key) => a[key] === b[key]) && a.digest !== b.digest),
  );

/** What Undo calls the cure of each tool. */
const CURES = {
  crash: 'recovery',
  lie: 'honesty',
  corrupt: 'repair',
  partition: 'healing',
  delay: 'lifting',
  drop: 'lifting',
};

describe.each(sampleScenarios)('%s', (id) => {
  it('each tool leaves a fault that its cure ends, and that one undo takes back', async () => {
    const page = await sandbox(id);
    await page.play(1);
    const before = page.now().frame;
    for (const tool of FAULT_TOOLS) {
      if (tool === 'corrupt' && before.task) {
        await expect(page.use(tool, 1)).rejects.toThrow(whyUnavailable(tool, before));
        continue;
      }
      await page.use(tool, 1);
      const { frame } = page.now();
      if (tool === 'corrupt') expect(frame.replicas[1].root).not.toBe(before.replicas[1].root);
      expect(listCures(frame)).toHaveLength(listCures(before).length + 1);
      await apply(
        page,
        listCures(frame).flatMap(({ commands }) => commands),
      );
      const cured = page.now().frame;
      // If the scenario has a liar of its own, the action begins with the cure of that one.
      if (listCures(before).length === 0) expect(page.now().info.undoKind).toBe(CURES[tool]);
      expect([listCures(cured), cured.rules], tool).toEqual([[], undefined]);
      if (tool === 'corrupt')
        expect(cured.replicas[1]).toMatchObject({ root: before.replicas[1].root, corrupted: false });
      await page.press(page.engine.undo());
      await page.press(page.engine.undo());
      expect(commandsOf(page), tool).toEqual([]);
      expect(page.now().frame).toMatchObject({ inFlight: before.inFlight, clients: before.clients });
    }
  });

  it.each(['start', 'rest'])('two values leave a leader that begins to lie at the %s', async (moment) => {
    const page = await sandbox(id);
    if (moment === 'rest') await page.play();
    const { task, replicas } = page.now().frame;
    const liar = task?.sender ?? replicas[0].glyph.leaders[0] ?? 0;
    await page.use('lie', liar);
    const isTooLate = moment === 'rest' && task !== undefined;
    expect(page.now().frame.act.includes('no second value')).toBe(isTooLate);
    // A miner publishes only the second value, and the first one comes from the honest miners.
    const senders = page.now().frame.faulty.work ? [...replicas.keys()] : [liar];
    const sent = valuesFrom(page, liar);
    for (let left = isTooLate ? 10 : 200; left > 0 && !hasRivals(sent); left--) {
      await page.play(1);
      sent.push(...senders.flatMap((sender) => valuesFrom(page, sender)));
    }
    expect(hasRivals(sent)).toBe(!isTooLate);
  });

  it('a partition loses the messages that are crossing it, and no others', async () => {
    const page = await sandbox(id);
    const crosses = ({ from, to }) => [from, to].every(Number.isInteger) && (from === 1) !== (to === 1);
    for (
      let left = 20;
      left > 0 && !(page.now().frame.at > 0 && page.now().frame.inFlight.some(crosses));
      left--
    )
      await page.play(1);
    const { frame } = page.now();
    expect(frame.inFlight.some(crosses)).toBe(true);
    await apply(page, [partitionOff([1], frame)]);
    expect(page.now().frame.inFlight).toEqual(frame.inFlight.filter((flight) => !crosses(flight)));
  });
});

it.each([0, 2, 5])(
  'after %i deliveries, a lying leader proposes two payments, and one is paid',
  async (done) => {
    const page = await sandbox('first-light');
    await page.play(done);
    await page.use('lie', 0);
    await page.play(1);
    const [a, same, b] = valuesFrom(page, 0).filter(({ type }) => type === 'PRE-PREPARE');
    expect([same.digest === a.digest, b.digest === a.digest, b.slot]).toEqual([true, false, a.slot]);
    await page.play();
    const { broken, clients } = page.now().frame;
    expect(broken).toBeUndefined();
    expect(clients.slice(-2).map(({ request }) => request.state)).toEqual(['accepted', 'rejected']);
  },
);

it.each([0, 1, 2, 9])('a second liar after %i deliveries forks the log', async (done) => {
  const page = await sandbox('first-light');
  await page.use('lie', 0);
  await page.play(done);
  await page.use('lie', 1);
  await page.play();
  expect(page.now().frame.broken?.property).toBe('agreement');
});

it('both halves of a fork pay, and the session replays with its added client', async () => {
  const page = await sandbox('first-light');
  await page.use('lie', 1);
  await page.use('lie', 0);
  await page.play();
  await page.play(2);
  const { frame, info } = page.now();
  expect(frame.clients.map(({ request }) => [request.state, request.operation.nonce])).toEqual([
    ['accepted', '0'],
    ['accepted', '0'],
  ]);
  const hash = await page.engine.traceHash(frame.cursor);
  await page.press(page.engine.open({ kind: 'json', value: info.session }, 'inline', frame.cursor));
  expect(await page.engine.traceHash(frame.cursor)).toBe(hash);
});

it('an added client leaves the past as it was, also with random delays', async () => {
  const page = await sandbox('fault-free');
  await page.press(page.engine.restart({ delayMs: { min: 5, max: 40 } }, 0));
  await page.play(8);
  const { cursor, clients } = page.now().frame;
  const hash = await page.engine.traceHash(cursor);
  await page.use('lie', 0);
  expect(page.now().info.clients).toBeGreaterThan(clients.length);
  expect(await page.engine.traceHash(cursor)).toBe(hash);
});

it('an added client knows the new leader, so both of its proposals leave at once', async () => {
  const page = await sandbox('first-light');
  await page.use('crash', 0);
  await page.play();
  await page.use('lie', 1);
  await page.play(1);
  expect(hasRivals(valuesFrom(page, 1))).toBe(true);
});

it('Lie misleads two sides, and a second liar forks the log', async () => {
  const page = await sandbox('first-light');
  await page.use('lie', 0);
  await page.play(1);
  const told = Object.fromEntries(valuesFrom(page, 0).map(({ to, digest }) => [to, digest]));
  expect([told[1] === told[2], told[1] === told[3]]).toEqual([true, false]);
  await page.use('lie', 1);
  await page.play();
  expect(page.now().frame.broken?.property).toBe('agreement');
});

it('a leader that the clients do not know yet offers both payments in its own term', async () => {
  const page = await sandbox('raft-first');
  await page.play(4);
  await page.use('lie', 2);
  await page.play(1);
  expect(hasRivals(valuesFrom(page, 2).filter(({ view }) => view === 1))).toBe(true);
});

it('an equivocation without a second payment says so', async () => {
  const page = await sandbox('first-light');
  await page.act([{ do: 'behave', replica: 0, as: 'equivocate', a: [1, 2], b: [3] }]);
  expect(page.now().frame.act).toContain('no second payment');
});

it('Delay and Drop take one message, or all that a replica has in flight', async () => {
  const page = await sandbox('first-light');
  await page.play(1);
  const due = () => page.now().frame.inFlight.map(({ to, dueAt }) => `R${to} ${dueAt / 1000}`);
  await page.use('drop', 'r0>1#1');
  await page.use('delay', 'r0>2#1');
  expect(page.now().frame.act).toMatch(/PRE-PREPARE from R0 to R2 .* 60.ms/);
  expect(due()).toEqual(['R3 40', 'R2 100']);
  await page.use('delay', 0);
  expect(due()).toEqual(['R3 100', 'R2 160']);
  await page.use('drop', 0);
  expect(due()).toEqual([]);
});

it.each([
  ['crash', 3, 'R3'],
  ['lie', 3, 'R3'],
  ['corrupt', 9, 'R9'],
  ['crash', 'c0>0#1', 'replica'],
  ['drop', 'r0>1#7', 'in flight'],
])('%s on %s is refused, and changes nothing', async (tool, target, named) => {
  const page = await sandbox('first-light');
  await page.use('crash', 3);
  await expect(page.use(tool, target)).rejects.toThrow(named);
  await page.play(1);
  expect(commandsOf(page)).toHaveLength(1);
});
