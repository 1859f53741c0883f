/** Every kind of fault can be staged with a tool, and then its sentence. */
import { describe, expect, it } from 'vitest';
import { listCures } from '../../../src/session/frames/cures.ts';
import { answer, playToChoice, takeLiar } from '../../support/app/liar.ts';
import { firstScenarios, type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { choose, enter, listOptions, listSentences, readSentences } from '../../support/app/sentences.ts';
import { everyNth } from '../../support/suite.ts';

const commandsOf = (page: Sandbox) => page.now().info.session.session.commands;
const prepare = (page: Sandbox) =>
  page.now().frame.inFlight.find(({ from, to }) => from === 1 && to === 2).id;

/** A tool with its target, and then choices of the sentence. A number is typed. */
type Staging = [tool: string, target: number | 'message', ...choices: [string, string | RegExp | number][]];

const STAGINGS: Record<string, [Staging, expected: object[]]> = {
  'a lost disk': [['crash', 1, ['Recovery', /down without/]], [{ do: 'lose-disk', replica: 1 }]],
  'a pause': [['crash', 1, ['What happens', 'pauses']], [{ do: 'pause', replica: 1 }]],
  'an early timeout': [['crash', 1, ['What happens', /times out/]], [{ do: 'expire', replica: 1 }]],
  'any damage': [
    ['corrupt', 1, ['Account', 'account 2'], ['Asset', 'BTC'], ['Amount', 0.5]],
    [{ do: 'corrupt', account: 2, asset: 'BTC', delta: 50_000_000 }],
  ],
  'a damaged disk': [['corrupt', 1, ['Where', 'on the disk']], [{ do: 'corrupt', disk: true }]],
  'three groups': [
    ['partition', 3, ['Replicas', 'Another group'], ['Replicas 2', 'R1']],
    [{ do: 'partition', groups: [[0], [3], [1, 2]] }],
  ],
  'any delay': [['delay', 'message', ['Delay', 12.5]], [{ do: 'delay', byMs: 12.5 }]],
  'a duplicate': [['drop', 'message', ['What happens', 'Duplicate']], [{ do: 'duplicate' }]],
  'all messages like one': [
    ['drop', 'message', ['How long', 'in this view'], ['Senders', 'All'], ['Receivers', 'All']],
    [{ do: 'drop-all', type: 'PREPARE', view: 0 }],
  ],
  'a cut in one direction': [['drop', 'message', ['What happens', /^Cut/]], [{ do: 'cut', from: 1, to: 2 }]],
  'a cut in both': [
    ['drop', 'message', ['What happens', /^Cut/], ['Direction', 'both ways']],
    [
      { do: 'cut', from: 1, to: 2 },
      { do: 'cut', from: 2, to: 1 },
    ],
  ],
  'the settings of a link': [
    [
      'drop',
      'message',
      ['What happens', /^Disturb/],
      ['Longest delay', 80],
      ['Shortest delay', 40],
      ['Lost', 10],
      ['Doubled', 5],
    ],
    [{ do: 'link', from: 1, to: 2, delayMs: { min: 40, max: 80 }, lossRate: 0.1, duplicateRate: 0.05 }],
  ],
  'all links': [
    ['drop', 1, ['What happens', /^Disturb/], ['Senders', 'All']],
    Array(20).fill({ do: 'link' }),
  ],
  'a lie with its parameters': [
    [
      'lie',
      1,
      ['Lie', /waits before/],
      ['How long it waits', 70],
      ['Only with these message types', 'COMMIT'],
    ],
    [{ do: 'behave', replica: 1, as: 'delay', byMs: 70, types: ['COMMIT'] }],
  ],
  'the sides of a lie': [
    ['lie', 1, ['Lie', /one key$/], ['Who talks to the second copy', 'R2']],
    [{ as: 'twin', a: [0], b: [2, 3] }],
  ],
  'two lies at once': [
    ['lie', 1, ['Lie', /nothing to some/], ['Further lie', /waits before/]],
    [{ as: 'silent-to' }, { as: 'delay', also: true }],
  ],
};

/** PBFT, with the PREPAREs on their way. */
async function stage([tool, target, ...choices]: Staging): Promise<Sandbox> {
  const page = await sandbox('first-light');
  await page.play(2);
  if (tool === 'lie') await takeLiar(page, target);
  else await page.use(tool, target === 'message' ? prepare(page) : target);
  for (const [name, wanted] of choices)
    await (typeof wanted === 'number' ? enter(page, 0, name, wanted) : choose(page, 0, name, wanted));
  return page;
}

it.each(Object.keys(STAGINGS))('stages %s', async (name) => {
  const [staging, expected] = STAGINGS[name];
  const page = await stage(staging);
  // A cut or a rule also takes the messages in flight.
  expect(commandsOf(page).filter((command) => command.do !== 'drop')).toMatchObject(expected);
  const [sentence, ...others] = await listSentences(page);
  expect([sentence.tool === null, others]).toEqual([false, []]);
});

it('ends a pause and a cut at the playhead', async () => {
  const paused = await stage(STAGINGS['a pause'][0]);
  await paused.play(1);
  await choose(paused, 0, 'Recovery', 'and resumes now');
  expect(paused.now().frame.replicas[1].status).toBe('up');
  const cut = await stage(STAGINGS['a cut in both'][0]);
  await cut.play(1);
  await choose(cut, 0, 'How long', 'until now');
  expect(cut.now().frame.cuts).toEqual([]);
});

it('adds a further lie at the playhead', async () => {
  const page = await stage(['lie', 1, ['Lie', /nothing to some/]]);
  await page.play(1);
  await choose(page, 0, 'Further lie', /waits before/);
  expect(commandsOf(page)).toMatchObject([{ atMs: 40 }, { atMs: 60, do: 'behave', also: true }]);
});

it('repairs the damage that the sentence names in the end', async () => {
  const page = await stage(['corrupt', 1]);
  await page.act(page.now().frame.replicas[1].repairs);
  await enter(page, 0, 'Amount', 3);
  expect(commandsOf(page).map(({ delta }) => delta)).toEqual([3_000_000, -3_000_000]);
});

it('knows a repair by its effect, and not by its sign', async () => {
  const page = await stage(['corrupt', 1]);
  await page.play(1);
  await page.use('corrupt', 1);
  await enter(page, 0, 'Amount 2', -5);
  await choose(page, 0, 'Account 2', 'account 2');
  await page.act(page.now().frame.replicas[1].repairs);
  await enter(page, 0, 'Amount 2', -3);
  expect(await listSentences(page)).toHaveLength(1);
  expect(commandsOf(page).map(({ delta }) => delta / 1e6)).toEqual([1000, -3, 3, -1000]);
});

it('changes only the picked one of two like messages on a link', async () => {
  const page = await sandbox('first-light');
  await page.act([{ do: 'pay' }]);
  await page.play(2);
  const { inFlight } = page.now().frame;
  const [, toR2] = inFlight.filter(({ from, to }) => from === 1 && to === 2);
  const [, toR3] = inFlight.filter(({ from, to }) => from === 1 && to === 3);
  const listFaults = () => commandsOf(page).filter((command) => command.do !== 'submit');
  await page.use('drop', toR2.id);
  await choose(page, 0, 'What happens', 'Duplicate');
  expect(listFaults()).toMatchObject([{ do: 'duplicate', message: toR2.id }]);
  await choose(page, 0, 'Receivers', 'R3');
  expect(listFaults()).toMatchObject([{ message: toR2.id }, { message: toR3.id }]);
});

it('keeps a liar’s answers when a lie is added or changed in a detail', async () => {
  const page = await stage(['lie', 1, ['Lie', /waits before/], ['How long it waits', 5]]);
  await page.act([{ do: 'control', replica: 1 }]);
  await answer(page, await playToChoice(page), { 2: 'silence' });
  const before = commandsOf(page).map((command) => command.do);
  await choose(page, 0, 'Further lie', /nothing to some/);
  await choose(page, 0, 'Who hears nothing 2', 'R3');
  expect(before).toContain('choose');
  expect(commandsOf(page).map((command) => command.do)).toEqual([...before, 'behave']);
});

it('refuses a number outside its range, and changes nothing', async () => {
  const page = await stage(['delay', 'message']);
  const before = commandsOf(page);
  await expect(enter(page, 0, 'Delay', -1)).rejects.toThrow(/-1/);
  expect(commandsOf(page)).toEqual(before);
});

it('lets every replica lie, although the Lie tool keeps two honest', async () => {
  const page = await sandbox('first-light');
  for (const replica of [0, 1, 2, 3]) await page.use('crash', replica);
  await choose(page, 0, 'What happens', /liars/);
  expect(page.now().frame.replicas.map(({ behaviour }) => behaviour)).toEqual(Array(4).fill('silent'));
});

it('adds as many liars as a fork needs, and gives the liar back to the user', async () => {
  const page = await stage(['lie', 1, ['Lie', /together with R0/]]);
  const played = () =>
    commandsOf(page).flatMap((command) => (command.do === 'control' ? command.replica : []));
  expect(played().toSorted()).toEqual([0, 1]);
  const alone = await stage(['lie', 1, ['Lie', /nothing to anybody/], ['Lie', /^you choose what/]]);
  expect(commandsOf(alone).filter((command) => command.do === 'control')).toHaveLength(1);
});

it('keeps a liar’s fellows when a detail of its lie changes', async () => {
  const page = await sandbox('first-light');
  await page.act([{ do: 'behave', replica: 0, as: 'collude', with: [1], a: [2], b: [3] }]);
  await page.act([{ do: 'behave', replica: 1, as: 'collude', with: [0], a: [2], b: [3] }]);
  const { parts } = (await listSentences(page))[0];
  const { name } = parts.findLast((part) => part.text === 'R3');
  await choose(page, 0, name, 'R2');
  expect(commandsOf(page)).toMatchObject([{ b: [2, 3] }, { with: [0] }]);
});

describe.each(everyNth(firstScenarios, 3))('%s', (id) => {
  it('offers each of its lies, and a liar can make up a message if replicas have inputs', async () => {
    const page = await sandbox(id);
    await page.use('crash', 1);
    await choose(page, -1, 'What happens', /liar/);
    const labels = (await listOptions(page, -1, 'Lie')).map(({ label }) => label);
    const named = labels.filter((label) => !label.startsWith('you'));
    expect(new Set(labels).size).toBe(labels.length);
    for (const label of named.toReversed()) {
      await choose(page, -1, 'Lie', label);
      const { parts } = (await listSentences(page)).at(-1);
      const names = parts.flatMap((part) => part.name ?? []);
      expect(new Set(names).size).toBe(names.length);
      expect((await readSentences(page)).at(-1)).toContain(label);
      expect((await readSentences(page)).at(-1)).not.toMatch(/undefined|NaN|null/);
    }
    if (!page.now().info.task?.sayable.length) return;
    const { task } = page.now().info;
    await choose(page, -1, 'Further lie', /makes up/);
    await choose(page, -1, 'Value', task.values[1]);
    await choose(page, -1, 'Receivers', 'R2');
    const { type, valueField } = task.sayable[0];
    expect(commandsOf(page).at(-1)).toMatchObject({
      do: 'say',
      to: [0, 2],
      content: { type, [valueField]: 1 },
    });
    expect(page.now().frame.inFlight.filter(({ from }) => from === 1)).toHaveLength(2);
  });
});

describe('one link is mended alone', () => {
  const cutsOf = (page: Sandbox) => page.now().frame.cuts.map(([from, to]) => `${from}>${to}`);
  const without = (cuts: string[], link: string) => cuts.filter((other) => other !== link).toSorted();
  const summariesOf = async (page: Sandbox) =>
    Object.values(await page.engine.faultSentences(true)).map(({ summary }) => summary);

  it.each<[string, Staging]>([
    ['a partition', ['partition', 3]],
    ['three groups', STAGINGS['three groups'][0]],
    ['a cut of several links', ['drop', 3, ['What happens', /^Cut/]]],
  ])('of %s, at the playhead', async (_name, staging) => {
    const page = await stage(staging);
    await page.play(1);
    const before = cutsOf(page);
    const { at } = page.now().frame;
    await choose(page, 0, 'Links to mend', 'R3 → R0');
    expect(cutsOf(page).toSorted()).toEqual(without(before, '3>0'));
    expect(commandsOf(page).at(-1)).toMatchObject({ do: 'mend', atMs: at / 1000 });
    expect((await listSentences(page)).map(({ tool }) => tool)).not.toContain(null);
    await choose(page, 0, 'Links to mend', 'R3 → R0');
    expect(cutsOf(page).toSorted()).toEqual(before.toSorted());
  });

  it('and stays so when the cut gets an end, which mends the others', async () => {
    const page = await stage(['partition', 3]);
    await page.play(1);
    await choose(page, 0, 'Links to mend', 'R3 → R0');
    const early = commandsOf(page).at(-1);
    await page.play(1);
    await choose(page, 0, 'How long', 'until now');
    expect(cutsOf(page)).toEqual([]);
    expect(commandsOf(page)).toContainEqual(early);
    const mended = (await listOptions(page, 0, 'Links to mend')).filter(({ isSelected }) => isSelected);
    expect(mended.map(({ affected }) => affected.links)).toEqual([[[3, 0]]]);
    expect(await summariesOf(page)).toEqual([null, null]);
  });

  it('of a partition that has replaced another', async () => {
    const page = await stage(['partition', 2]);
    await page.play(1);
    await page.use('partition', 3);
    const before = cutsOf(page);
    await choose(page, 1, 'Links to mend', 'R3 → R0');
    expect(cutsOf(page).toSorted()).toEqual(without(before, '3>0'));
  });

  it('of those that the scenario’s network has cut, and the scenario stays', async () => {
    const page = await sandbox('gasper-reorg');
    await page.play(1);
    const before = cutsOf(page);
    const { scenario } = page.now().info.session.session;
    const index = (await listSentences(page)).findIndex(({ id }) => id === 'cuts');
    const [{ label, affected }] = await listOptions(page, index, 'Links to mend');
    await choose(page, index, 'Links to mend', label);
    expect(cutsOf(page).toSorted()).toEqual(without(before, affected.links[0].join('>')));
    expect(page.now().info.session.session.scenario).toEqual(scenario);
    expect((await summariesOf(page))[0]).toBeNull();
    await choose(page, index, 'Links to mend', label);
    expect([cutsOf(page), commandsOf(page)]).toEqual([before, []]);
  });
});

it('damages the disk of a replica that is down', async () => {
  // A checkpoint has put the ledger on the disk.
  const protocol = { id: 'pbft', replicas: 4, options: { checkpointInterval: 2 } };
  const page = await sandbox({ version: 1, id: 'disk', protocol, workload: { count: 4 } });
  await page.play();
  await page.use('crash', 1);
  await page.use('corrupt', 1);
  expect(commandsOf(page).at(-1)).toMatchObject({ do: 'corrupt', replica: 1, disk: true });
  expect(page.now().frame.corruption).toBeDefined();
  const early = await stage(['crash', 1]);
  await expect(early.use('corrupt', 1)).rejects.toThrow(/disk/);
});

it('adds a lie to a liar whom the user plays, and takes it away again', async () => {
  const page = await stage(['lie', 1]);
  const before = commandsOf(page);
  await choose(page, 0, 'Further lie', /waits before/);
  await enter(page, 0, 'How long it waits 2', 70);
  expect(commandsOf(page)).toMatchObject([...before, { as: 'delay', byMs: 70, also: true }]);
  expect((await playToChoice(page)).liar).toBe(1);
  await choose(page, 0, 'Lie 2', 'Remove this lie');
  expect(commandsOf(page).filter(({ also }) => also)).toEqual([]);
});

it('recovers the selected one of many crashed replicas', async () => {
  const page = await sandbox('first-light');
  for (const replica of [0, 1, 2, 3]) await page.use('crash', replica);
  const cures = listCures(page.now().frame, 2);
  expect(cures.map(({ replicas }) => replicas)).toEqual([[2], [0, 1, 2, 3]]);
});
