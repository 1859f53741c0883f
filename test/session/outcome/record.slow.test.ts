/** The record of runs whose faults come after the answer, overlap, or leave no trace in the client's wait. */
import { expect, it } from 'vitest';
import { createEngine } from '../../../src/engine/engine.ts';
import { answerTime, listBehind, listInState } from '../../../src/session/frames/outcome.ts';
import { withoutMarks } from '../../../src/session/narration/text/values.ts';
import { listConsequences, listDifferences } from '../../../src/session/outcome/model/aspects.ts';
import { describeEffect, summariseReport } from '../../../src/session/outcome/text/report.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { goldenWords } from '../../support/golden-words.ts';
import { good } from '../../support/pages.ts';

const says = goldenWords();

async function open(scenario: string | object, commands: readonly object[]) {
  const engine = createEngine();
  good(await engine.open({ kind: 'json', value: { version: 1, session: { scenario, commands } } }, 'inline'));
  return engine;
}

/** Also compares the words with the golden file. */
async function ask(scenario: string | object, commands: readonly object[]) {
  const report = await (await open(scenario, commands)).outcome();
  const { result, told, rest } = summariseReport(report);
  const effects = report.effects.map((effect) => describeEffect(effect, report));
  says(withoutMarks([result, ...told, ...rest, ...effects].join(' | ')));
  return { ...report, differences: listDifferences(report.outcome, report.usual) };
}

const act = (atMs: number, name: string, replica: number) => ({ atMs, do: name, replica });
const corrupt = (atMs: number, replica: number) => ({
  ...act(atMs, 'corrupt', replica),
  account: 1,
  asset: 'USD',
  delta: 1_000_000,
});
const equivocate = (replica: number) => ({ ...act(0, 'behave', replica), as: 'equivocate', a: [0], b: [2] });

it.each([
  { fault: 'a crash', command: act(600, 'crash', 2), isCutOff: false },
  { fault: 'lost messages', command: { atMs: 600, do: 'drop-all', from: [2] }, isCutOff: false },
  { fault: 'a partition', command: { atMs: 600, do: 'partition', groups: [[0, 1], [2]] }, isCutOff: true },
])('names the leader that $fault brings after the answer', async ({ command, isCutOff }) => {
  const { outcome, differences } = await ask('raft-first', [command]);
  expect([differences, outcome.leaders.map(({ replica }) => replica)]).toEqual([['leader'], [2, 0]]);
  expect(outcome.replicas[2].isCutOff).toBe(isCutOff);
});

it('names another first leader, although nobody is replaced', async () => {
  const { outcome, differences } = await ask('raft-first', [act(0, 'crash', 2)]);
  expect([outcome.leaderChanges, differences.at(-1)]).toEqual([0, 'election']);
});

it('counts only the first delivery of a replica that restarts', async () => {
  const { outcome, differences } = await ask('bracha-first', [act(100, 'crash', 1), act(500, 'recover', 1)]);
  expect([answerTime(outcome), differences]).toEqual([30_000, []]);
});

it('tells a replica that never decides from a delay', async () => {
  const commands = [act(150, 'lose-disk', 1), act(151, 'recover', 1)];
  const { outcome, differences } = await ask('dolev-strong-first', commands);
  expect([listBehind(outcome), differences]).toEqual([[1], ['behind']]);
});

it('judges a corrupted state by its hash, which a restart may repair', async () => {
  const commands = [corrupt(200, 1), corrupt(205, 2), act(210, 'crash', 1), act(220, 'recover', 1)];
  const { outcome, effects } = await ask('first-light', commands);
  expect([listInState(outcome, 'repaired'), listInState(outcome, 'corrupted')]).toEqual([[1], [2]]);
  expect(effects.map(({ without }) => listInState(without, 'corrupted'))).toEqual([[2], [], [1, 2]]);
});

it('finds two faults that are each enough, beside a third that matters by itself', async () => {
  const commands = [{ atMs: 0, do: 'drop-all', from: [0] }, act(1, 'crash', 0), corrupt(900, 2)];
  const { effects } = await ask('first-light', commands);
  expect(effects.map(({ overlap }) => overlap)).toEqual(['enough', 'enough', undefined]);
});

it('calls no fault harmless if the others only make it unnecessary', async () => {
  const crashes = [0, 1, 2, 3].map((replica) => act(200, 'crash', replica));
  const { effects, differences } = await ask('first-light', crashes);
  expect([differences, ...effects.map(({ overlap }) => overlap)]).toEqual([
    ['next'],
    ...Array(4).fill('spare'),
  ]);
});

it.each([
  { command: 'lose-disk', isLost: true },
  { command: 'crash', isLost: false },
])('calls a payment lost only if no disk has it, after $command of all', async ({ command, isLost }) => {
  const commands = [0, 1, 2].flatMap((replica) => [act(600, command, replica), act(601, 'recover', replica)]);
  const { outcome } = await ask('raft-first', commands);
  expect(listConsequences(outcome).includes('lost')).toBe(isLost);
});

it('warns of the next request after an even split, in the answer and in the closing caption', async () => {
  const page = await sandbox('first-light');
  await page.play();
  await page.act([
    {
      do: 'partition',
      groups: [
        [0, 1],
        [2, 3],
      ],
    },
  ]);
  await page.play();
  const { outcome } = await page.engine.outcome();
  expect([outcome.next.kind, page.caption().said.rest.kind]).toEqual(['no-quorum', 'no-quorum']);
});

it('closes with the record of the playhead, also if the run is known further', async () => {
  const page = await sandbox('first-light');
  await page.use('crash', 0);
  await page.play();
  const { cursor, closing } = page.now().frame;
  expect(closing.consequences.map(({ aspect }) => aspect)).toEqual(['leader']);
  await page.engine.move(cursor, { kind: 'event', target: cursor + 200 });
  expect((await page.engine.move(cursor, { kind: 'event', target: cursor })).frame.closing).toEqual(closing);
});

it('plays on after a failed invariant, and names the liars that are convicted', async () => {
  const { outcome, differences } = await ask('first-light', [equivocate(1), equivocate(3)]);
  expect([outcome.ending, differences[0], outcome.convicted]).toEqual(['finished', 'invariant', [1, 3]]);
});

it('waits for the verdict if the protocol has promised an answer', async () => {
  const { outcome } = await (await open('bug-nobody-joins', [])).outcome();
  expect([outcome.ending, outcome.violations[0].property]).toEqual(['violated', 'progress']);
});

it('claims no end if the limit comes before a planned fault', async () => {
  const { outcome, differences } = await ask('raft-first', [act(500_000, 'crash', 2)]);
  expect([outcome.ending, differences]).toEqual(['limit', ['unknown-end']]);
});

it('tells three consequences at most, and offers the rest', async () => {
  const report = await ask('first-light', [equivocate(1), equivocate(3), corrupt(900, 2)]);
  const { told, rest } = summariseReport(report);
  // The result itself tells the delay.
  expect([told.length, told.length + rest.length]).toEqual([2, report.differences.length - 1]);
});

it('reaches the end of one payment among 128 replicas', { timeout: 120_000 }, async () => {
  const scenario = {
    version: 1,
    id: 'large',
    protocol: { id: 'pbft', replicas: 128 },
    workload: { count: 1 },
  };
  const { outcome, usual } = await (await open(scenario, [act(0, 'crash', 5)])).outcome();
  expect([outcome.ending, usual.ending]).toEqual(['finished', 'finished']);
});
