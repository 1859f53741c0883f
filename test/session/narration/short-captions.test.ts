/** After a fault in the sandbox, a caption keeps to the outcome and one cause. */
import { expect, it } from 'vitest';
import { asCourseScene } from '../../support/app/course-scene.ts';
import { improvise } from '../../support/app/improvised.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { concurrent } from '../../support/narration/log-runs.ts';

const MAX_WORDS = 35;

async function listCaptions(page: Sandbox, presses = 30) {
  const captions = [];
  for (let goesOn = true; goesOn && captions.length < presses;) {
    goesOn = (await page.play(1)) === 1;
    const { narration } = page.now().frame;
    const length = page.caption().words.split(' ').length - (narration.knownRule?.split(' ').length ?? 0);
    captions.push({ ...narration, kinds: narration.facts.map(({ kind }) => kind), length });
  }
  return captions;
}

async function forkRaft(source: string | object) {
  const page = await sandbox(source);
  await page.play(7);
  await page.use('lie', 1);
  return (await listCaptions(page)).find(({ kinds }) => kinds[0] === 'violation');
}

it('tells a fork by itself, except in a scene of the course', async () => {
  const fork = await forkRaft('raft-log');
  expect(new Set(fork.kinds)).toEqual(new Set(['violation']));
  expect(fork.length).toBeLessThanOrEqual(MAX_WORDS);
  const scene = await forkRaft(asCourseScene('raft-log'));
  expect(scene.length).toBeGreaterThan(MAX_WORDS);
});

it.each(['hotstuff-log', 'tendermint-log'])(
  'tells a lie and its failure in %s without other news',
  async (id) => {
    const page = await sandbox(id);
    for (const payment of concurrent(2)) await page.act([payment]);
    await page.use('lie', 1);
    const captions = await listCaptions(page, 12);
    const lies = captions.filter(({ kinds }) => kinds[0] === 'equivocation');
    expect(lies.length).toBeGreaterThan(0);
    expect(lies.flatMap(({ kinds }) => kinds)).not.toContain('leader');
    expect(captions.filter(({ length }) => length > MAX_WORDS)).toEqual([]);
  },
);

it('tells the quorum that defeats a lie without the next proposal', async () => {
  const page = await sandbox('jolteon-payment');
  await page.use('lie', 0);
  const quorum = (await listCaptions(page, 3)).at(-1);
  expect([quorum.kinds, quorum.sentences.length]).toEqual([['quorum'], 2]);
});

it('tells a block that leaves another behind with its cause, and no more', async () => {
  const page = await sandbox('jolteon-payment');
  await page.play(1);
  await page.use('crash', 1);
  const takeover = (await listCaptions(page, 5)).at(-1);
  expect([takeover.kinds[0], takeover.sentences.length]).toEqual(['takeover', 2]);
});

it('names a replica that is down at the first decision without it, and not after another fault', async () => {
  const page = await sandbox('pbft-log');
  const namesR2 = async () =>
    (await listCaptions(page)).find(({ kinds }) => kinds[0] === 'decision').sentences[0].includes('R2');
  await page.use('crash', 2);
  expect(await namesR2()).toBe(true);
  await page.act([{ do: 'delay-all', from: 1, byMs: 1 }]);
  await page.act(concurrent(1));
  expect(await namesR2()).toBe(false);
});

it('says who starts again when a link opens on a replay from disk', async () => {
  const page = await sandbox('raft-log');
  await page.play();
  await page.use('crash', 1);
  await page.play(1);
  await page.act([{ do: 'recover', replica: 1 }]);
  const replay = page.now().frame.cursor;
  await page.press(page.engine.move(0, { kind: 'event', target: replay + 1 }));
  expect(page.session.run.recording.glance(replay).input.kind).toBe('recover');
  expect(page.caption().words.match(/R\d/g)).toEqual(['R1']);
});

it('does not sum up the last slots beside the result of the whole run', async () => {
  const page = await sandbox('tendermint-log');
  await page.use('delay', 3);
  for (const payment of concurrent(4)) await page.act([payment]);
  await page.play();
  const { narration, closing } = page.now().frame;
  expect(narration.passed).toBeDefined();
  expect(page.caption().words).toContain(closing.result);
  expect(page.caption().words).not.toContain(narration.passed);
});

it('leaves the slots that Deliver has passed over out of a long caption about a later decision', async () => {
  const lengths = [];
  await improvise('mysticeti-log', 23, (page, move) => {
    const { passed, facts, sentences, knownRule = '' } = page.now().frame.narration;
    const hasFault = page.now().info.hasFaults.own;
    if (move === 'deliver' && hasFault && passed && facts[0].kind === 'decision')
      lengths.push(`${sentences.join(' ').replace(knownRule, '')} ${passed}`.split(/ +/).length);
  });
  expect(lengths.filter((length) => length > MAX_WORDS)).toEqual([]);
});
