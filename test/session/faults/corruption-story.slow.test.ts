/** The button that follows a corruption reaches the true ending under every protocol with a ledger. */

import { describe, expect, it } from 'vitest';
import { listTroubles } from '../../../src/app/stage/glyphs/roles.ts';
import { getManifest } from '../../../src/assembly/loaded.ts';
import { shortDigest } from '../../../src/core/text/names.ts';
import { limits } from '../../../src/session/limits.ts';
import { firstScenarios, type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { everyNth } from '../../support/suite.ts';

const MAX_CLICKS = 4;

async function jump(page: Sandbox) {
  await page.press(page.engine.followCorruption(page.now().frame.cursor));
  return page.now().frame;
}

/** The moments that the button leads to. */
async function follow(page: Sandbox): Promise<string[]> {
  const moments = [];
  while (page.now().frame.corruption.next !== null && moments.length < MAX_CLICKS) {
    const { corruption, narration, clients } = await jump(page);
    moments.push(corruption.moment);
    // The wrong reply must be the headline, whatever else happens at that time.
    if (['outvoted', 'lucky'].includes(corruption.moment))
      expect(narration.facts[0]).toMatchObject({
        kind: 'replies',
        who: [clients.find(({ request }) => request?.balance).id],
      });
  }
  expect(page.now().frame.corruption.next).toBeNull();
  return moments;
}

async function corrupted(replicas: readonly number[], id = 'first-light'): Promise<Sandbox> {
  const page = await sandbox(id);
  for (const replica of replicas) await page.use('corrupt', replica);
  return page;
}

const TIMES = [
  ['in the middle', 3],
  ['at the start', 0],
  ['after the end', undefined],
];

describe.each(firstScenarios)('%s', (id) => {
  const times = id === firstScenarios[0] ? TIMES : everyNth(TIMES, 3);

  it.for(times)(
    'a leader and a follower that are corrupted %s reach an ending',
    async ([, deliveries], { skip }) => {
      const page = await sandbox(id);
      if (page.now().frame.task) skip();
      await page.play(deliveries);
      const { frame: before, info } = page.now();
      const leader = before.replicas.flatMap(({ glyph }) => glyph.leaders)[0] ?? info.replicas - 1;
      for (const replica of [leader, (leader + 1) % info.replicas]) {
        await page.use('corrupt', replica);
        const moments = await follow(page);
        const { broken, replicas } = page.now().frame;
        const { glyph, root } = replicas[replica];
        const isBelieved =
          info.cluster.replies === 1 && (info.cluster.byWork || glyph.leaders.includes(replica));
        const heals = getManifest(info.protocol.id).checkpoint !== undefined;
        expect(moments.at(-1)).toBe(isBelieved ? 'fooled' : heals ? 'repaired' : 'unnoticed');
        expect(broken?.property).toBe(isBelieved ? 'client-sound' : undefined);
        expect(replicas.filter((other) => other.root === root).length > 1).toBe(heals);
        expect(moments.includes('outvoted')).toBe(info.cluster.replies > 1);
        for (let acts = 0; acts <= MAX_CLICKS && page.now().info.canUndo; acts++)
          await page.press(page.engine.undo());
        expect(page.now().frame.cursor).toBe(before.cursor);
      }
    },
  );

  it('enough replicas that are corrupted alike fool the client, even if they are the slowest', async ({
    skip,
  }) => {
    const page = await sandbox(id);
    const { task, cluster, replicas } = page.now().info;
    if (task || cluster.replies === 1) skip();
    for (let count = 1; count <= cluster.replies; count++) await page.use('corrupt', replicas - count);
    expect((await follow(page)).at(-1)).toBe('fooled');
    expect(page.now().frame.broken.property).toBe('client-sound');
  });

  it('the last caption says whether hashes are compared, in the protocol’s own words', async ({ skip }) => {
    const page = await sandbox(id);
    if (page.now().frame.task) skip();
    await page.use('corrupt', 1);
    await page.play();
    const { uncheckedState, simplified } = getManifest(page.now().info.protocol.id);
    const { outlook } = page.now().frame.corruption;
    expect(outlook).not.toBe('');
    expect(page.caption().words).toContain(uncheckedState ?? outlook);
    if (uncheckedState) expect(simplified).toContain(uncheckedState);
  });
});

it('shows the hashes of the board at the checkpoint that it has announced, and then the repair', async () => {
  const page = await corrupted([2]);
  const { outlook } = (await jump(page)).corruption;
  const { replicas, corruption, narration } = await jump(page);
  const hashes = replicas.map(({ root }) => shortDigest(root));
  expect(outlook).toContain(`slot ${replicas[2].glyph.executedSlot}`);
  expect(Object.values(corruption.marks).flat()).toEqual(hashes.map((hash) => expect.stringContaining(hash)));
  expect(narration.reason.parts.at(-1)).toMatchObject({
    left: { text: hashes[2] },
    right: { text: hashes[0] },
  });
  const end = await jump(page);
  expect(end.replicas.map((replica) => listTroubles(replica, end))).toEqual([[], [], ['repaired'], []]);
});

it('reads before a long workload reaches its checkpoint', async () => {
  expect(await follow(await corrupted([2], 'fault-free'))).toEqual(['outvoted', 'compared', 'repaired']);
});

it('delays the correct replies for only one read', async () => {
  const page = await corrupted([2, 3]);
  expect(await follow(page)).toEqual(['lucky', 'fooled']);
  const [rule, lift] = page.now().info.session.session.commands.slice(-2);
  expect(lift).toMatchObject({ do: 'lift', from: rule.from, to: rule.to });
  expect(page.now().frame.rules ?? []).toEqual([]);
});

it('ignores a read of another asset', async () => {
  const page = await sandbox('raft-first');
  await page.act([
    { do: 'corrupt', replica: 0, account: 1, asset: 'BTC', delta: 5 },
    { do: 'read', account: 1 },
  ]);
  await page.play();
  expect(page.now().frame.corruption.next.kind).toBe('read');
  expect((await jump(page)).corruption.moment).toBe('unasked');
});

it('names the checkpoint at which the replica notices, if it has missed the first one', async () => {
  const page = await corrupted([2], 'fault-free');
  const slot = Number(/slot (\d+)/.exec(page.now().frame.corruption.outlook)[1]);
  await page.act([{ do: 'drop-all', type: 'CHECKPOINT', to: [2] }]);
  await jump(page);
  const hasPassed = () => page.now().frame.replicas[0].glyph.stableSlot > slot;
  for (let presses = 0; presses < 60 && !hasPassed(); presses++) await page.play(1);
  await page.act([{ do: 'lift' }]);
  expect((await jump(page)).corruption.sentences[1]).toContain(`slot ${2 * slot},`);
});

it('does not call a repaired replica corrupted in a comparison', async () => {
  const page = await corrupted([2]);
  await page.act(page.now().frame.replicas[2].repairs);
  const { info, frame } = page.now();
  const { frames } = await page.engine.wayBeside(info.branches[0].id, 0, frame.cursor, 1);
  expect(frames.at(-1).replicas[2].corrupted).toBe(false);
  const { here, there } = await page.engine.outcomesBeside(info.branches[0].id);
  expect([...here.replicas, ...there.replicas].map(({ state }) => state)).not.toContain('corrupted');
});

it('ends without a repair if no hash has a quorum', async () => {
  const page = await corrupted([2]);
  await page.use('crash', 3);
  expect(await follow(page)).toEqual(['outvoted', 'split']);
});

it('makes a run that replays, and repeats its jumps after Back without a branch', async () => {
  const page = await corrupted([0]);
  const target = page.now().frame.cursor;
  const moments = await follow(page);
  const { cursor } = page.now().frame;
  expect((await page.engine.replay('inline', cursor)).traceHash).toBe(await page.engine.traceHash(cursor));
  await page.press(page.engine.move(cursor, { kind: 'event', target }));
  expect(await follow(page)).toEqual(moments);
  expect(page.now().info.branches).toHaveLength(1);
});

describe('a jump that finds no ending stops, says so, and can be undone', () => {
  async function expectLimit(page: Sandbox, commands: number): Promise<void> {
    const before = page.now();
    expect((await jump(page)).corruption.moment).toBeNull();
    expect(page.caption().words).toContain('limit');
    expect(page.now().info.interventions).toHaveLength(before.info.interventions.length + commands);
    await page.press(page.engine.undo());
    expect(page.now().frame.cursor).toBe(before.frame.cursor);
    expect(page.now().info.interventions).toEqual(before.info.interventions);
  }

  it('without a quorum', async () => {
    const page = await corrupted([2]);
    for (const replica of [0, 1]) await page.use('crash', replica);
    await expectLimit(page, 1);
  });

  it('if the corrupted replica is cut off', async () => {
    const page = await corrupted([2]);
    await jump(page);
    await page.use('partition', 2);
    await expectLimit(page, limits.paymentsPerJump);
  });
});

it('has nothing to follow after a crash or a repair by hand, or in a local view', async () => {
  const endings = [
    (page) => page.use('crash', 2),
    (page) => page.act(page.now().frame.replicas[2].repairs),
    (page) => page.engine.setLocalView(2, page.now().frame.cursor),
  ];
  for (const end of endings) {
    const page = await corrupted([2]);
    await end(page);
    expect((await page.engine.frame(page.now().frame.cursor)).corruption).toBeUndefined();
    expect(await page.engine.followCorruption(page.now().frame.cursor)).toHaveProperty('problem');
  }
});

describe('a damaged disk', () => {
  async function damaged(id: string, isEarly = false, count = 3): Promise<Sandbox> {
    const page = await sandbox('first-light');
    const protocol = { id, replicas: 4, options: { checkpointInterval: 2 } };
    const value = { version: 1, id: 'disk', protocol, workload: { count } };
    await page.press(page.engine.open({ kind: 'json', value }, 'inline'));
    // When the second checkpoint is told, every replica has saved the first.
    const isSecond = ({ kind, slot }) => kind === 'checkpoint' && slot === 4;
    const isSaved = () => page.now().frame.narration?.facts.some(isSecond);
    if (isEarly) while (!isSaved()) expect(await page.play(1)).toBe(1);
    else await page.play();
    await page.act([{ do: 'corrupt', replica: 2, disk: true }]);
    expect(page.now().frame.corruption.moment).toBe('disk-damaged');
    return page;
  }

  it.each([
    ['pbft', ['disk-refused', 'repaired']],
    ['raft', ['disk-believed', 'fooled']],
    ['paxos', ['disk-believed', 'unasked', 'unnoticed']],
  ])('leads to its ending under %s', async (id, moments) => {
    expect(await follow(await damaged(id))).toEqual(moments);
  });

  it('does no harm once a later checkpoint has replaced it', async () => {
    const page = await damaged('pbft', true, 7);
    await page.play();
    expect(await follow(page)).toEqual(['disk-replaced']);
  });

  it('offers no restart after the disk is lost', async () => {
    const page = await damaged('pbft');
    await page.act([{ do: 'lose-disk', replica: 2 }]);
    expect(page.now().frame.corruption).toBeUndefined();
  });
});
