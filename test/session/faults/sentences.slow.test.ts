/** A fault is a sentence that can be changed or removed, while the other faults stay. */
import { describe, expect, it } from 'vitest';
import { faultStatus } from '../../../src/app/guarantees/status.ts';
import { sentenceText } from '../../../src/session/frames/fault-sentence.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { choose, listOptions, listSentences, remove } from '../../support/app/sentences.ts';
import { good } from '../../support/pages.ts';

const sessionOf = (page: Sandbox) => page.now().info.session.session;
const commandsOf = (page: Sandbox) => sessionOf(page).commands;
const kindsOf = (page: Sandbox) => commandsOf(page).map((command) => command.do);
const linksOf = (page: Sandbox) => page.now().frame.inFlight.map(({ from, to }) => `${from}>${to}`);
const flight = (page: Sandbox, from, to) =>
  page.now().frame.inFlight.find((one) => one.from === from && one.to === to).id;
const apply = (page: Sandbox, ...commands) =>
  page.press(page.engine.applyFault(page.now().frame.cursor, { commands }));
const choicesOf = (sentence) =>
  Object.fromEntries(sentence.parts.flatMap((part) => (part.name ? [[part.name, part.text]] : [])));

async function afterDeliveries(count: number, id = 'first-light'): Promise<Sandbox> {
  const page = await sandbox(id);
  await page.play(count);
  return page;
}

async function answerMs(page: Sandbox): Promise<number> {
  await page.play();
  return page.now().info.marks.find(({ kind }) => kind === 'accepted').at / 1000;
}

describe('lost messages', () => {
  it('one drop grows into "only R3 gets the COMMITs", and each option lights its messages first', async () => {
    const page = await afterDeliveries(3);
    await page.use('drop', flight(page, 0, 3));
    expect(choicesOf((await listSentences(page))[0])).toMatchObject({ Senders: 'R0', Receivers: 'R3' });
    await choose(page, 0, 'Senders', 'All');
    const others = (await listOptions(page, 0, 'Receivers')).at(-1);
    expect(others.affected.messages).toHaveLength(9);
    await choose(page, 0, 'Receivers', others.label);
    expect(linksOf(page).sort()).toEqual(['0>3', '1>3', '2>3']);
    expect(commandsOf(page).map(({ message }) => message)).toEqual(others.affected.messages);
    expect(await listSentences(page)).toHaveLength(1);
  });

  it('a longer span makes a standing rule, which can end now and become a single drop again', async () => {
    const page = await afterDeliveries(3);
    await page.use('drop', flight(page, 0, 3));
    const once = commandsOf(page);
    await choose(page, 0, 'How long', /this view/);
    expect(page.now().frame.rules).toEqual([{ pattern: { type: 'COMMIT', view: 0, from: [0], to: [3] } }]);
    await choose(page, 0, 'How long', 'from 60 ms on');
    expect(page.now().frame.rules).toEqual([{ pattern: { type: 'COMMIT', from: [0], to: [3] } }]);
    await page.play(1);
    await choose(page, 0, 'How long', 'until now');
    expect([page.now().frame.rules, kindsOf(page)]).toEqual([undefined, ['drop-all', 'drop', 'lift']]);
    await choose(page, 0, 'How long', 'once');
    expect(commandsOf(page)).toEqual(once);
  });

  it('a type that is not in flight needs a rule, which can also be about a client', async () => {
    const page = await afterDeliveries(1);
    await page.use('drop', flight(page, 0, 3));
    await choose(page, 0, 'Messages', 'REPLY');
    await choose(page, 0, 'Receivers', 'c0');
    await choose(page, 0, 'Receivers', 'R3');
    expect(page.now().frame.rules).toEqual([{ pattern: { type: 'REPLY', from: [0], to: ['c0'] } }]);
  });

  it('several clicks are one sentence, as long as it says no more than they did', async () => {
    const page = await afterDeliveries(3);
    for (const [from, to] of [
      [0, 1],
      [0, 2],
      [3, 1],
    ])
      await page.use('drop', flight(page, from, to));
    expect((await listSentences(page)).map(choicesOf)).toMatchObject([
      { Senders: 'R0', Receivers: 'R1 and R2' },
      { Senders: 'R3', Receivers: 'R1' },
    ]);
    const { frame, info } = page.now();
    expect(faultStatus({ frame, info, verdicts: [] }).text).toMatch(/^3 /);
  });
});

describe('the choices that lecturers say aloud', () => {
  it.each([
    [[], 820],
    [['R1'], 820],
    [['R1', 'R2'], 560],
    [['R1', 'R2', 'R3'], 100],
  ])('the leader crashes after proposing to %j', async (receivers, ms) => {
    const page = await sandbox('first-light');
    await page.use('crash', 0);
    await choose(page, 0, 'When', /PRE-PREPARE/);
    for (const label of receivers.length > 0 ? receivers : ['Nobody'])
      await choose(page, 0, 'Receivers', label);
    expect(await listSentences(page)).toHaveLength(1);
    expect(await answerMs(page)).toBe(ms);
  });

  it.each([
    [/with its/, 1],
    [/restarts .* without its/, 0],
  ])('a replica restarts %s disk, and so with this term', async (label, term) => {
    const page = await afterDeliveries(5, 'raft-first');
    await page.use('crash', 1);
    await choose(page, 0, 'Recovery', label);
    await page.press(page.engine.move(page.now().frame.cursor, { kind: 'step' }));
    const { status, glyph } = page.now().frame.replicas[1];
    expect([status, glyph.view]).toEqual(['up', term]);
  });

  it.each([
    ['first-light', 0, 1],
    ['raft-first', 2, 4],
  ])(
    'in %s, only a delay until after the timeout costs the leader its place',
    async (id, leader, deliveries) => {
      const views = [];
      for (const isLong of [false, true]) {
        const page = await afterDeliveries(deliveries, id);
        await page.use('delay', leader);
        if (isLong) await choose(page, 0, 'Delay', /timeout/);
        const { frame } = page.now();
        await page.press(page.engine.move(frame.cursor, { kind: 'time', target: frame.at + 2_000_000 }));
        views.push(Math.max(...page.now().frame.replicas.map(({ glyph }) => glyph.view)));
      }
      expect(views[1]).toBeGreaterThan(views[0]);
    },
  );

  it.each(['bracha-first', 'first-light'])('in %s, a partition holds messages until it heals', async (id) => {
    const page = await sandbox(id);
    const isDone = () =>
      page.now().frame.replicas.map(({ decided, glyph }) => Boolean(decided ?? glyph.executedSlot));
    await page.use('partition', 3);
    await choose(page, -1, 'Messages across the cut', /hold/);
    await page.play();
    expect([isDone(), page.now().frame.groups]).toEqual([
      [true, true, true, false],
      [[0, 1, 2], [3]],
    ]);
    const { at, inFlight } = page.now().frame;
    expect(at).toBeLessThan(1_000_000);
    await apply(page, { do: 'heal' });
    expect(kindsOf(page).filter((kind) => kind === 'deliver')).toHaveLength(inFlight.length);
    await page.play();
    expect([isDone(), page.now().frame.groups]).toEqual([[true, true, true, true], []]);
    await remove(page, -1);
    expect(commandsOf(page)).toEqual([]);
  });

  it('a single message is held until it is released', async () => {
    const page = await afterDeliveries(1, 'bracha-first');
    const id = flight(page, 1, 3);
    const isHeld = () => page.now().frame.inFlight.some((one) => one.id === id);
    await page.use('delay', id);
    await choose(page, -1, 'Delay', /until I release/);
    await page.play();
    expect(isHeld()).toBe(true);
    await choose(page, -1, 'Delay', /now/);
    await page.play();
    expect([isHeld(), page.now().frame.at < 1_000_000]).toEqual([false, true]);
  });
});

describe('the other faults', () => {
  it('stay when the first is removed, and one undo restores the run', async () => {
    const page = await afterDeliveries(3);
    await page.use('drop', flight(page, 0, 1));
    await page.play(1);
    await page.use('crash', 2);
    const before = page.now().frame;
    await remove(page, 0);
    const after = page.now().frame;
    expect([kindsOf(page), after.at, page.now().info.branches.length]).toEqual([['crash'], before.at, 1]);
    await page.press(page.engine.undo());
    expect(page.now().frame).toEqual(before);
    await page.press(page.engine.redo());
    expect(page.now().frame).toMatchObject({ cursor: after.cursor, replicas: after.replicas });
  });

  it('a drop that loses its message is removed with a notice, although its id now means another', async () => {
    const page = await afterDeliveries(1);
    await page.use('drop', flight(page, 0, 1));
    await page.play(1);
    // R0 has sent nothing to R1 since, and R1 has not voted.
    await page.use('drop', flight(page, 2, 1));
    await choose(page, 0, 'Receivers', 'R2');
    expect(commandsOf(page).map(({ message }) => message)).toEqual(['r0>1#1', 'r0>2#1']);
    expect(page.now().sideEffects).toContain('PREPARE');
  });

  it('a changed partition catches the messages that now cross it, and stays one sentence', async () => {
    const page = await afterDeliveries(1);
    await page.use('crash', 1);
    await page.play(1);
    await page.use('partition', 3);
    await remove(page, 0);
    expect(linksOf(page).filter((link) => link.includes('3'))).toEqual([]);
    expect(await listSentences(page)).toHaveLength(1);
  });

  it('a lie takes its payments with it, and can move to another replica', async () => {
    const page = await sandbox('first-light');
    const target = { kind: 'replica', replica: 0 };
    await page.press(page.engine.applyFault(page.now().frame.cursor, { tool: 'lie', target, byHand: true }));
    await choose(page, 0, 'Replica', 'R2');
    expect(page.now().frame.replicas.map(({ isControlled }) => isControlled === true)).toEqual([
      false,
      false,
      true,
      false,
    ]);
    await remove(page, 0);
    expect(commandsOf(page)).toEqual([]);
  });

  it('a lie leaves its payments if another fault names one of their clients', async () => {
    const page = await sandbox('first-light');
    await page.use('lie', 0);
    const rival = page.now().frame.clients.at(-1).id;
    await page.play(1);
    await page.act([{ do: 'drop-all', type: 'REPLY', to: [rival] }]);
    await remove(page, 0);
    expect(commandsOf(page).map((command) => command.do)).toEqual(['submit', 'drop-all']);
  });
});

describe('a prepared run', () => {
  it('keeps its id while the user edits their own faults, and not when its script changes', async () => {
    const page = await afterDeliveries(1, 'primary-crash');
    await page.use('corrupt', 1);
    await choose(page, 1, 'Replica', 'R2');
    expect(sessionOf(page).scenario).toBe('primary-crash');
    await choose(page, 0, 'Replicas', 'R3');
    expect(sessionOf(page).scenario.commands).toMatchObject([{ replica: 0 }, { replica: 3 }]);
    expect(commandsOf(page)).toMatchObject([{ do: 'corrupt', replica: 2 }]);
    await page.press(page.engine.undo());
    expect(sessionOf(page).scenario).toBe('primary-crash');
  });

  it('is not simulated further by reading its sentences', async () => {
    const page = await sandbox('primary-crash');
    const { length } = page.now().info;
    expect(await listSentences(page)).toHaveLength(1);
    await page.press(page.engine.move(page.now().frame.cursor, { kind: 'start' }));
    expect(page.now().info.length).toBe(length);
  });

  it('with hundreds of commands is summarised, and the other commands stay whole', async () => {
    const page = await sandbox('first-light');
    const link = { do: 'link', from: 0, to: 1, delayMs: { min: 5, max: 9 }, atMs: 1 };
    const pauses = Array.from({ length: 300 }, (_, index) => ({
      do: index % 2 === 0 ? 'pause' : 'resume',
      replica: 3,
      atMs: 2 + index,
    }));
    const value = {
      version: 1,
      id: 'long',
      protocol: { id: 'pbft', replicas: 4 },
      commands: [link, ...pauses],
    };
    await page.press(page.engine.open({ kind: 'json', value }, 'inline'));
    const { prepared } = await page.engine.faultSentences(true);
    expect(prepared.sentences).toHaveLength(20);
    expect(prepared.summary).toMatch(/131 pauses/);
    expect(sentenceText(prepared.sentences[0].parts)).toMatch(/R0 to R1.*5 ms to 9 ms/);
    await remove(page, 1);
    expect(sessionOf(page).scenario.commands).toEqual([link, ...pauses.slice(2)]);
  });

  it('tells and changes nothing in a local view', async () => {
    const page = await sandbox('primary-crash');
    const [{ id, key }] = await listSentences(page);
    good(await page.engine.setLocalView(1, 0));
    expect(await page.engine.faultSentences(true)).toMatchObject({
      prepared: { sentences: [], summary: null },
    });
    expect((await page.engine.faultOptions(0, id, 'Replicas')).options).toEqual([]);
    expect(await page.engine.editFault(0, { id, choice: 'Replicas', label: 'R1' })).toHaveProperty('problem');
    expect(await page.engine.removeFault(0, key)).toHaveProperty('problem');
  });
});
