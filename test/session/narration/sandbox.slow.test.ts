/** Deliver in the sandbox, and what the narrator tells of the common faults. */
import { describe, expect, it, vi } from 'vitest';
import { protocols } from '../../../src/assembly/protocols.ts';
import { limits } from '../../../src/session/limits.ts';
import { DELIVER, narrated } from '../../support/app/narrated.ts';
import { firstScenarios, type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

const scenario = (more: object, replicas = 4, id = 'pbft') => {
  return { version: 1, id: 'told', protocol: { id, replicas }, workload: { count: 1 }, ...more };
};
const atStart = (command: object) => ({ commands: [{ atMs: 0, ...command }] });
const crash = atStart({ do: 'crash', replica: 0 });

/** The running replica that leads by its own account. */
const leaderOf = (page: Sandbox) =>
  page.now().frame.replicas.find(({ id, glyph }) => glyph?.leaders.includes(id) && glyph.change === null)?.id;

describe.each(firstScenarios)('%s', (id) => {
  it('replaces a crashed leader within five Delivers, and Back retraces them', async () => {
    const page = await sandbox(id);
    for (let presses = 0; presses < 6 && leaderOf(page) === undefined; presses++) await page.play(1);
    const crashed = page.now().frame.task ? undefined : leaderOf(page);
    if (crashed === undefined) await page.press(page.engine.move(0, { kind: 'start' }));
    else await page.act([{ do: 'crash', replica: crashed }]);
    const way = [];
    do {
      way.push(page.now().frame);
      await page.play(1);
    } while (crashed !== undefined && leaderOf(page) === undefined && way.length < 9);
    expect(way.length).toBeLessThanOrEqual(5);
    if (crashed !== undefined)
      expect(page.caption().words).toMatch(RegExp(`(^|\\. )R${leaderOf(page)} .*lead`));
    for (const { cursor, narration } of way.reverse()) {
      await page.press(page.engine.move(page.now().frame.cursor, { ...DELIVER, back: true }));
      expect([page.now().frame.cursor, page.now().frame.narration]).toEqual([cursor, narration]);
    }
  });
});

it.each(Object.values(protocols))('$id has words only for its own rules', ({ id, narration = {}, rules }) => {
  expect(Object.keys(narration).filter((name) => !(`${id}/${name}` in rules))).toEqual([]);
});

const unstable = { network: { delayMs: { min: 20, max: 3000 }, gst: { atMs: 2000, deltaMs: 20 } } };
const twoPayments = { workload: { count: 2, clients: 2 } };
it.each<[string, object, string[], boolean?]>([
  ['a crash', scenario(crash), ['lost', 'timeout', 'takeover', 'quorum', 'decision']],
  ['a crash among 16', scenario(crash, 16), ['timeout', 'takeover']],
  ['a crash, without words', scenario(crash), ['timeout', 'leader', 'quorum', 'decision'], false],
  [
    'a lie',
    scenario({
      ...twoPayments,
      ...atStart({ do: 'behave', replica: 0, as: 'equivocate', a: [1, 2], b: [3] }),
    }),
    ['equivocation', 'quorum', 'decision'],
  ],
  [
    'a partition',
    scenario(
      atStart({
        do: 'partition',
        groups: [
          [0, 1],
          [2, 3],
        ],
      }),
    ),
    ['lost', 'timeout'],
  ],
  ['an unstable network', scenario(unstable), ['timeout', 'stable']],
])('%s', async (_, source, kinds, hasWords = true) => {
  const { captions } = await narrated(source, 9, hasWords);
  for (const { text } of captions) says(text);
  expect(captions.flatMap(({ facts }) => facts.map(({ kind }) => kind))).toEqual(
    expect.arrayContaining(kinds),
  );
});

it('tells that a lie is refused, once', async () => {
  const lies = [{ type: 'PREPARE', times: 9, versions: [{ to: [2], edits: { slot: '-9' } }] }];
  const lie = atStart({ do: 'behave', replica: 1, as: 'tell', lies });
  const { captions } = await narrated(scenario({ workload: { count: 3 }, ...lie }), 20);
  const refusals = captions.filter(({ facts }) => facts.some(({ code }) => code === 'lie/untold'));
  expect(refusals.map(({ facts }) => facts[0].because.why)).toEqual([expect.stringContaining('"-9"')]);
});

it('claims no wait after an early timeout', async () => {
  const page = await sandbox('first-light');
  await page.play(2);
  await page.act([{ do: 'expire', replica: 2, timer: 'request' }]);
  await page.play(1);
  says(page.caption().words);
});

it('gives no reason that a removed rule may have made false', async () => {
  const { id, bugs, narration } = protocols.pbft;
  const protocol = { id, replicas: 4, bugs: Object.keys(bugs).slice(0, 1) };
  const reason = narration['pre-prepared'].why;
  expect((await narrated(scenario({}), 2)).captions[1].text).toContain(reason);
  expect((await narrated(scenario({ protocol }), 2)).captions[1].text).not.toContain(reason);
});

it('does not tell an action again if a command of the scenario follows it', async () => {
  const page = await sandbox('hotstuff-first');
  await page.play(2);
  await page.use('delay', 0);
  await page.play(1);
  expect(page.now().frame.narration.facts[0].kind).toBe('quorum');
});

it('names the replica whose state hash differs', async () => {
  const page = await sandbox('first-light');
  await page.play(1);
  await page.act([{ do: 'corrupt', replica: 2, account: 1, delta: 1_000_000 }]);
  await page.play(3);
  expect(page.caption().words).toMatch(/R2 [^.]*state hash/);
});

it('names the slot where one value has two', async () => {
  const page = await sandbox('first-light');
  await page.press(page.engine.open({ kind: 'catalogue', id: 'fork-two-colluders', seed: 7 }, 'inline'));
  await page.play();
  await page.play(1);
  expect(page.now().frame.narration.facts[0]).toMatchObject({ kind: 'decision', who: [2], slot: 2 });
  expect(page.caption().words).toContain('B in slot 2');
});

it('tells the same after a reload, and elsewhere Deliver skips nothing', async () => {
  const { captions, engine } = await narrated(scenario(crash), 3);
  const { from, to } = captions[2];
  const { narration } = await engine.frame(to);
  expect((await engine.move(from, { kind: 'round' })).frame.cursor).toBeLessThan(to);
  const again = await engine.open({ kind: 'json', value: scenario(crash) }, 'inline', to);
  expect(again.frame.narration).toEqual(narration);
});

it('shows the rounds that it passes over quickly', async () => {
  const { captions, engine } = await narrated(scenario(crash), 3);
  const { from, to } = captions[2];
  const { routineUntil } = await engine.move(from, DELIVER);
  const measureRoutine = async (request: object) => {
    const { keyframes } = await engine.pace({ from, to, ...request });
    return keyframes.find(({ cursor }) => cursor === routineUntil).ms;
  };
  expect(await measureRoutine({})).toBeGreaterThan(1500);
  expect(await measureRoutine({ routineUntil })).toBeLessThan(601);
});

it('a local view tells a crashed leader just as a silent one', async () => {
  const toldAfter = async (fault: object) => {
    const page = await sandbox('first-light');
    await page.act([{ ...fault, replica: 0 }]);
    await page.press(page.engine.move(0, { kind: 'time', target: 720_000 }));
    const { narration } = await page.engine.setLocalView(2, page.now().frame.cursor);
    expect(narration.facts).toMatchObject([{ kind: 'timeout', who: [2] }]);
    return narration.sentences;
  };
  expect(await toldAfter({ do: 'crash' })).toEqual(await toldAfter({ do: 'behave', as: 'silent' }));
});

it('reads only one section of a long run', async () => {
  const { run, engine } = await narrated(scenario({ workload: { count: 200 } }), 0);
  await run.extend(() => run.length > 2.5 * limits.eventsPerSection);
  const glance = vi.spyOn(run.recording, 'glance');
  expect((await engine.frame(run.length)).narration.facts).not.toEqual([]);
  expect(glance.mock.calls.length).toBeLessThan(limits.eventsPerSection);
});

it('narrates only the last part of a long move', async () => {
  const { engine } = await sandbox('first-light');
  const part = await engine.move(0, { kind: 'commit', atMost: 8 });
  expect([part.unfinished, part.frame.narration]).toEqual([true, undefined]);
  const last = await engine.move(0, { kind: 'commit', atMost: 500, looked: part.frame.cursor });
  expect(last.frame.narration.facts).not.toEqual([]);
});
