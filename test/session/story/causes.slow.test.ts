/** A story names only causes and harms that the run bears out, and leaves no long stall untold. */
import { expect, it } from 'vitest';
import { withoutMarks } from '../../../src/session/narration/text/values.ts';
import { playOpenRun } from '../../../src/session/outcome/report.ts';
import { describeAspect, describeResult } from '../../../src/session/outcome/text/outcome.ts';
import { readStory } from '../../../src/session/story/reader.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

function openOwn(protocol: string, replicas = 4, count = 1, commands: object[] = []): Promise<Sandbox> {
  const network = { delayMs: { min: 20, max: 20 } };
  return sandbox({
    version: 1,
    id: 'own',
    protocol: { id: protocol, replicas },
    network,
    workload: { count },
    commands,
  });
}

async function playUntil(page: Sandbox, isReached: (frame) => boolean): Promise<void> {
  while (!isReached(page.now().frame))
    await page.press(page.engine.move(page.now().frame.cursor, { kind: 'round' }));
}

/** The first change of each line of the run, played to its end. */
async function readChanges(page: Sandbox) {
  const { run } = await playOpenRun(page.session);
  const changes = readStory(run, run.length).lines.map(([{ change }]) => change);
  return (kind: string) => changes.filter((change) => change.kind === kind);
}

it('blames no fault that began when the wait was almost over', async () => {
  const page = await openOwn('pbft', 4, 1, [
    { atMs: 0, do: 'behave', replica: 0, as: 'drop-client', client: 'c0' },
    { atMs: 700, do: 'crash', replica: 0 },
  ]);
  const [timeout] = (await readChanges(page))('timeout');
  expect(timeout.cause).toBeUndefined();
});

it('blames the absence of the next leader for lost votes, and not a later delay', async () => {
  const page = await openOwn('jolteon', 4, 1, [
    { atMs: 50, do: 'partition', groups: [[0, 1, 3], [2]] },
    { atMs: 150, do: 'heal' },
    { atMs: 200, do: 'delay-all', from: [1], byMs: 60 },
  ]);
  const causes = (await readChanges(page))('timeout').map(({ who, cause }) => [who, cause?.kind]);
  expect(causes).toContainEqual([[1], 'cut-off']);
});

it('does not call a liar elected that only pretends to lead', async () => {
  const page = await openOwn('raft', 3);
  await page.use('lie', 0);
  const changes = await readChanges(page);
  expect([changes('leader'), changes('lie')]).toMatchObject([[], [{ rule: 'lie/pretends' }]]);
});

it('calls no payment late that the rival of its block holds too', async () => {
  const page = await openOwn('gasper');
  await page.use('lie', 1);
  const changes = await readChanges(page);
  expect([changes('abandoned'), changes('late')]).toMatchObject([[{ holder: expect.any(String) }], []]);
});

it('does not call a wait late that an epoch may explain', async () => {
  const page = await openOwn('gasper');
  await page.use('crash', 1);
  expect((await readChanges(page))('late')).toMatchObject([{ isCertain: false }]);
});

it('goes on without a replica once, however its absence changes', async () => {
  const page = await openOwn('pbft', 4, 4);
  await page.use('partition', 3);
  await playUntil(page, ({ at }) => at >= 120_000);
  await page.use('crash', 3);
  expect((await readChanges(page))('decision')).toMatchObject([{ without: [3] }]);
});

it('tells a leader that is cut off, and the decision that ends its stall', async () => {
  const page = await openOwn('paxos', 3, 1, [
    { atMs: 70, do: 'partition', groups: [[1, 2], [0]] },
    { atMs: 300, do: 'heal' },
  ]);
  const changes = await readChanges(page);
  expect(changes('isolated-leader')).toMatchObject([{ cause: { replica: 0 } }]);
  expect(changes('decision')).toMatchObject([{ stall: expect.any(Number) }]);
});

it('counts only the requests that were sent', async () => {
  const page = await openOwn('pbft', 4, 3);
  await page.use('crash', 2);
  await page.use('crash', 3);
  const { outcome } = await page.engine.outcome();
  expect(outcome.requests.filter(({ sentAt }) => sentAt === null)).toHaveLength(2);
  says(withoutMarks(describeResult(outcome, null)));
});

it('does not quote the luck of miners as the cost of a fault', async () => {
  const page = await openOwn('nakamoto', 4, 2);
  await page.use('crash', 1);
  const { outcome, usual } = await page.engine.outcome();
  says(describeAspect('delay', outcome, usual));
});

it('calls a payment executed only if enough replicas to answer have executed it', async () => {
  const resendsAfter = async (receivers: readonly number[]) => {
    const page = await openOwn('pbft');
    await page.act([
      { do: 'drop-all', type: 'REPLY' },
      { do: 'drop-all', type: 'COMMIT', to: receivers },
    ]);
    await playUntil(page, ({ at }) => at > 500_000);
    const { run } = page.session;
    const changes = readStory(run, run.length).lines.map(([{ change }]) => change);
    return changes.filter(({ kind, isExecuted }) => kind === 'resent' && isExecuted);
  };
  expect(await resendsAfter([2, 3])).toHaveLength(1);
  expect(await resendsAfter([1, 2, 3])).toHaveLength(0);
});
