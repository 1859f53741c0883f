/** Whatever the user does at the playhead, the other faults stay, or a notice names them. */
import { describe, expect, it } from 'vitest';
import { createRng } from '../../../src/explore/swarm/draw/rng.ts';
import * as registry from '../../../src/protocols/registry.ts';
import { drawFault } from '../../support/app/mixed-faults.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { choose, listSentences, readSentences } from '../../support/app/sentences.ts';
import { everyNth, isSoak } from '../../support/suite.ts';

const SEEDS = Number(process.env.RUNS ?? (isSoak ? 20 : 1));
const LANE_TOOLS = ['crash', 'lie', 'corrupt'];
const defaults = Object.values(registry).map(({ opensOn, scenarios }) => opensOn ?? scenarios[0].id);

const cursorOf = (page: Sandbox) => page.now().frame.cursor;
const commandsOf = (page: Sandbox) => page.now().info.session.session.commands;
const goTo = (page: Sandbox, target: number) =>
  page.press(page.engine.move(cursorOf(page), { kind: 'event', target }));

/** PBFT at its start, with a partition that is planned on the diagram. */
async function planPartition(): Promise<Sandbox> {
  const page = await sandbox('first-light');
  const gesture = { kind: 'partition', side: [3], at: 170_000, until: 770_000 };
  await page.press(page.engine.applyGesture(cursorOf(page), gesture));
  return page;
}

const listPlanned = (page: Sandbox) =>
  commandsOf(page).flatMap((command) => (command.atMs >= 170 ? `${command.do} ${command.atMs}` : []));

const lieByHand = (page: Sandbox) =>
  page.press(
    page.engine.applyFault(cursorOf(page), {
      tool: 'lie',
      target: { kind: 'replica', replica: 0 },
      byHand: true,
    }),
  );

async function answer(page: Sandbox, more = {}): Promise<void> {
  await lieByHand(page);
  await page.play(1);
  const [{ liar, about }] = page.now().frame.choices;
  await page.press(page.engine.choose(cursorOf(page), { liar, about, hears: { 1: 'silence' }, ...more }));
}

describe('a planned partition stays', () => {
  it.each<[string, (page: Sandbox) => Promise<unknown>]>([
    ['Pay', (page) => page.act([{ do: 'pay' }])],
    ['Delay', (page) => page.use('delay', 1)],
    ['an answer to a choice', (page) => answer(page)],
    ['Keep lying like this', (page) => answer(page, { stands: true })],
    [
      'a further liar',
      async (page) => {
        await answer(page);
        await page.press(page.engine.addLiar(cursorOf(page), 0, 1));
      },
    ],
    [
      'Keep paying',
      async (page) => {
        const { cursor } = await page.engine.streamPayment(cursorOf(page));
        await goTo(page, cursor);
        expect(commandsOf(page)[0].do).toBe('submit');
      },
    ],
    [
      'following a corruption',
      async (page) => {
        await page.use('corrupt', 1);
        await page.press(page.engine.followCorruption(cursorOf(page)));
      },
    ],
  ])('after %s', async (_name, act) => {
    const page = await planPartition();
    await act(page);
    expect(listPlanned(page)).toEqual(expect.arrayContaining(['partition 170', 'heal 770']));
    expect(page.now().info.branches).toHaveLength(1);
  });

  it('and ends sooner if the user heals it', async () => {
    const page = await planPartition();
    await page.press(page.engine.move(cursorOf(page), { kind: 'time', target: 170_000 }));
    await page.act([{ do: 'heal' }]);
    expect(listPlanned(page)).toEqual(['partition 170', 'heal 170']);
  });
});

it('names a later drop that has lost its message, and Undo brings it back', async () => {
  const page = await sandbox('first-light');
  const start = cursorOf(page);
  await page.play(2);
  await page.use('drop', page.now().frame.inFlight.find(({ from }) => from === 1).id);
  const before = commandsOf(page);
  await goTo(page, start);
  await page.use('crash', 1);
  expect(commandsOf(page).map((command) => command.do)).toEqual(['crash']);
  expect(page.now().sideEffects).toMatch(/PREPARE.*Undo/);
  await page.press(page.engine.undo());
  expect(commandsOf(page)).toEqual(before);
});

it('moves a restart along with a crash that would overtake it', async () => {
  const page = await sandbox('first-light');
  await page.use('crash', 3);
  await page.play(2);
  await page.act([{ do: 'recover', replica: 3 }]);
  await choose(page, 0, 'When', /at 80 ms/);
  expect(commandsOf(page).map((command) => [command.do, command.atMs])).toEqual([
    ['crash', 80],
    ['recover', 120],
  ]);
});

it('offers the same faults on the diagram as in the list', async () => {
  const page = await sandbox('first-light');
  const commands = Array.from({ length: 25 }, (_, index) => [
    { atMs: 10 + 4 * index, do: 'crash', replica: 3 },
    { atMs: 12 + 4 * index, do: 'recover', replica: 3 },
  ]).flat();
  const value = { version: 1, session: { scenario: 'first-light', seed: 42, commands } };
  await page.press(page.engine.open({ kind: 'json', value }, 'inline'));
  const { edges } = await page.engine.wholeRun();
  const listed = (await listSentences(page)).map(({ id }) => id);
  expect(listed).toHaveLength(20);
  expect([...new Set(edges.map(({ id }) => id))]).toEqual(listed);
});

describe.each(everyNth(defaults, 3))('a fault at a random moment of %s', (id) => {
  it.each(Array.from({ length: SEEDS }, (_, index) => index + 1))('seed %i', async (seed) => {
    const rng = createRng(100 * seed + defaults.indexOf(id));
    const page = await sandbox(id);
    const start = cursorOf(page);
    /** The engine may refuse a fault that does not fit the moment. */
    const addFault = async (): Promise<boolean> => {
      const { at, replicas } = page.now().frame;
      const lane = {
        kind: 'lane',
        at,
        tool: rng.pick('tool', LANE_TOOLS),
        replica: rng.pick('lane', replicas).id,
      };
      const moved = await (rng.chance('on the diagram', 0.3)
        ? page.engine.applyGesture(cursorOf(page), lane)
        : page.engine.applyFault(cursorOf(page), drawFault(page.now(), rng)));
      if (!('problem' in moved)) await page.press(Promise.resolve(moved));
      return !('problem' in moved);
    };
    for (let faults = 0; faults < 3; faults++) {
      await page.play(rng.whole('deliveries', 1, 2));
      await addFault();
    }
    await goTo(page, rng.whole('moment', start, cursorOf(page)));
    const before = { commands: commandsOf(page), sentences: await listSentences(page) };
    while (!(await addFault()));

    // A fault is known by its time, its command and its replica, because messages get other numbers.
    const identify = ({ atMs, do: name, replica }) => `${atMs} ${name} ${replica}`;
    const listed = (await listSentences(page)).map(({ key }) => identify(parseKey(key)));
    const lost = before.sentences.filter(({ key }) => !listed.includes(identify(parseKey(key))));
    const { sideEffects = '' } = page.now();
    const named = [...sideEffects.matchAll(/(One|\d+) later actions? no longer|now includes/g)];
    const count = named.reduce((sum, [, number]) => sum + (Number(number) || 1), 0);
    expect(lost.length, `${lost.map(({ name }) => name)}: ${sideEffects}`).toBeLessThanOrEqual(count);
    for (const sentence of await readSentences(page)) expect(sentence).toMatch(/\d m?s|the start/);

    await page.press(page.engine.undo());
    expect(commandsOf(page)).toEqual(before.commands);
  });
});

/** A key is the first command of its fault, and a number. */
function parseKey(key: string) {
  return JSON.parse(key.slice(0, key.lastIndexOf(' ')));
}
