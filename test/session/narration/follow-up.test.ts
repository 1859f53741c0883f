/** The narrator follows the user's fault until its effect has ended, and a wait names what is missing. */
import { describe, expect, it } from 'vitest';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';

const FOLLOWING = ['missed', 'late', 'spared'];

const findFlight = (page: Sandbox, type: string, from: number, to: number) =>
  page.now().frame.inFlight.find((one) => one.summary.type === type && one.from === from && one.to === to);

/** PBFT's first run at the moment when such a message is in flight. */
async function openAt(type: string, from: number, to: number): Promise<Sandbox> {
  const page = await sandbox('first-light');
  while (findFlight(page, type, from, to) === undefined) expect(await page.play(1)).toBe(1);
  return page;
}

/** What each further Deliver tells of a dropped or delayed message. */
async function follow(page: Sandbox): Promise<string[]> {
  const told = [];
  while ((await page.play(1)) > 0) {
    if (page.now().frame.narration.facts[0]?.kind === 'repair') continue;
    const facts = page.now().frame.narration.facts.filter(({ kind }) => FOLLOWING.includes(kind));
    told.push(facts.map(({ kind, code, who, others }) => `${kind} ${code} ${others}>${who}`).join());
  }
  return told.filter((now, at) => now !== told[at - 1]);
}

describe('a message', () => {
  it.each([
    ['drop', 'PRE-PREPARE', 0, ['missed dropped 0>2', 'spared dropped 0>2', '']],
    ['delay', 'PRE-PREPARE', 0, ['missed delayed 0>2', 'late delayed 0>2', '']],
    ['drop', 'PREPARE', 1, ['spared dropped 1>2', '']],
  ])('is followed after a %s of the %s', async (tool, type, from, expected) => {
    const page = await openAt(type, from, 2);
    await page.use(tool, findFlight(page, type, from, 2).id);
    expect(await follow(page)).toEqual(expected);
  });

  it('is not followed on its own if a partition has caught it', async () => {
    const page = await openAt('PRE-PREPARE', 0, 2);
    await page.use('partition', 2);
    await page.play(1);
    expect(page.now().frame.narration.facts.filter(({ kind }) => FOLLOWING.includes(kind))).toEqual([]);
  });
});

it('names a crashed replica while the others decide', async () => {
  const page = await openAt('PRE-PREPARE', 0, 2);
  await page.use('crash', 2);
  await page.play(3);
  expect(page.now().frame.narration.facts[0]).toMatchObject({ kind: 'decision', who: [0, 1, 3] });
  expect(page.caption().words).toContain('R2');
});

describe('a wait', () => {
  async function blockR3(): Promise<Sandbox> {
    const page = await openAt('PREPARE', 1, 2);
    await page.use('crash', 2);
    await page.play(1);
    await page.use('drop', findFlight(page, 'COMMIT', 1, 3).id);
    await page.play(1);
    return page;
  }

  it('says why each message is missing', async () => {
    const page = await blockR3();
    const { parts, names } = await page.engine.reasonOf(page.now().frame.cursor, 3);
    const missing = [
      { from: 1, cause: 'dropped' },
      { from: 2, cause: 'crashed' },
    ];
    expect(parts).toMatchObject([{ form: 'wait', voters: [0, 3], needed: 3, missing }]);
    expect(names[parts[0].value]).toBe('A');
  });

  it('says only who is missing in a local view, and nothing of other replicas', async () => {
    const page = await blockR3();
    const { cursor } = page.now().frame;
    await page.engine.setLocalView(3, cursor);
    const { parts, names } = await page.engine.reasonOf(cursor, 3);
    expect(parts[0].missing).toEqual([{ from: 1 }, { from: 2 }]);
    expect(names[parts[0].value]).toBe('a');
    expect(await page.engine.reasonOf(cursor, 1)).toBeNull();
  });

  it('is drawn at once when a fault blocks it', async () => {
    const page = await sandbox('tendermint-first');
    while (findFlight(page, 'PROPOSAL', 0, 2) === undefined) expect(await page.play(1)).toBe(1);
    await page.use('drop', findFlight(page, 'PROPOSAL', 0, 2).id);
    const parts = [{ form: 'wait', missing: [{ from: 0, cause: 'dropped' }] }];
    expect(page.now().frame.narration.reason).toMatchObject({ replica: 2, parts });
  });
});
