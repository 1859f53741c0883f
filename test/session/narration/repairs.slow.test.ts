/** Deliver stops at a message that would undo the user's drop or delay, and a rule can lose that one too. */
import { describe, expect, it } from 'vitest';
import { pausesPlay } from '../../../src/app/store/playback/move-shown.ts';
import { deliverToRepair, dropNext, keepLosing, listTold } from '../../support/app/lecturer.ts';
import { DELIVER } from '../../support/app/narrated.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';

const executed = (page: Sandbox) => page.now().frame.replicas.map(({ glyph }) => glyph?.executedSlot);
const listRepairs = async (page: Sandbox) => (await listTold(page)).filter(({ kind }) => kind === 'repair');

async function openWith(settings: object, replicas = 4): Promise<Sandbox> {
  const page = await sandbox('first-light');
  const protocol = { id: 'pbft', replicas };
  const value = { version: 1, id: 'any', protocol, workload: { count: 1 }, ...settings };
  await page.press(page.engine.open({ kind: 'json', value }, 'inline'));
  return page;
}

it.each([
  ['REQUEST', 0, 'resent', 'REQUEST'],
  ['PREPARE', 3, 'replaced', 'COMMIT-CERTIFICATE'],
  ['COMMIT', 3, 'relayed', 'COMMIT'],
  ['REPLY', 'c0', 'resent', 'REPLY'],
])('stops while the repair of a %s is in flight', async (type, to, way, caught) => {
  const page = await sandbox('first-light');
  await dropNext(page, type, [to]);
  const fact = await deliverToRepair(page);
  expect(fact).toMatchObject({ message: { type }, others: [to], repair: { way, fault: 'dropped' } });
  expect(page.now().frame.narration.repairs.patterns).toMatchObject([{ type: caught, to: [to] }]);
  expect(pausesPlay(page.now())).toBe(true);
  expect(await listRepairs(page)).toEqual([]);
  expect(executed(page)).toEqual([1, 1, 1, 1]);
});

describe('a repair', () => {
  async function openAtRepair(): Promise<Sandbox> {
    const page = await sandbox('first-light');
    await dropNext(page, 'COMMIT', [3]);
    await deliverToRepair(page);
    return page;
  }

  it('stays lost until the user lets it through', async () => {
    const page = await openAtRepair();
    await keepLosing(page);
    expect(page.now().frame.narration.repairs).toBeUndefined();
    await page.play();
    expect(page.now().stopped.kind).toBe('endless');
    expect(pausesPlay(page.now())).toBe(true);
    expect(executed(page)).toEqual([1, 1, 1, 0]);
    await page.act([{ do: 'lift', ...page.now().frame.rules[0].pattern }]);
    await page.play();
    expect(executed(page)).toEqual([1, 1, 1, 1]);
  });

  it('is found again by Back, and hidden in a local view', async () => {
    const page = await openAtRepair();
    const { cursor, narration } = page.now().frame;
    await page.play(1);
    await page.press(page.engine.move(page.now().frame.cursor, { ...DELIVER, back: true }));
    expect(page.now().frame.narration).toEqual(narration);
    expect((await page.engine.setLocalView(3, cursor)).narration.repairs).toBeUndefined();
  });

  it('is told once, although its copies leave at different times', async () => {
    const page = await openWith({ network: { delayMs: { min: 15, max: 25 } } }, 7);
    await page.act([{ do: 'drop-all', type: 'COMMIT', to: [5, 6] }]);
    await page.press(page.engine.move(page.now().frame.cursor, { kind: 'answer' }));
    await page.act([{ do: 'lift' }]);
    expect(await listRepairs(page)).toHaveLength(1);
    expect(executed(page)).toEqual(Array(7).fill(1));
  });

  it.each([
    [2000, ['delayed']],
    [60, []],
  ])('must overtake a message that is delayed by %i ms', async (byMs, faults) => {
    const page = await sandbox('first-light');
    await page.play(3);
    const commits = page.now().frame.inFlight.filter(({ to }) => to === 3);
    await page.act(commits.map(({ id }) => ({ do: 'delay', message: id, byMs })));
    expect((await listRepairs(page)).map(({ repair }) => repair.fault)).toEqual(faults);
  });

  it('is not a copy that a rule delays as much as the original', async () => {
    const page = await sandbox('first-light');
    await page.act([{ do: 'delay-all', type: 'REPLY', byMs: 700 }]);
    expect(await listRepairs(page)).toEqual([]);
    expect(page.now().frame.clients[0].accepted).toBe(1);
  });

  it('lists its receivers in the order of their numbers', async () => {
    const page = await openWith({}, 11);
    await dropNext(page, 'PRE-PREPARE', [2, 10]);
    expect((await deliverToRepair(page)).repair.pattern.to).toEqual([2, 10]);
  });

  it('is not the catching up after a partition', async () => {
    const page = await sandbox('first-light');
    await page.play(3);
    await page.use('partition', 3);
    await page.act([{ do: 'heal' }]);
    expect(await listRepairs(page)).toEqual([]);
    expect(executed(page)).toEqual([1, 1, 1, 1]);
  });
});

it('lets time pass when nothing is left, and Deliver does not', async () => {
  const page = await sandbox('first-light');
  expect(await page.play()).toBe(5);
  const { at, cursor } = page.now().frame;
  await page.press(page.engine.move(cursor, { kind: 'wait' }));
  expect(page.now().frame.at).toBeGreaterThanOrEqual(at + 1_000_000);
  expect(page.now().stopped.kind).toBe('done');
  expect(await page.play()).toBe(0);
});
