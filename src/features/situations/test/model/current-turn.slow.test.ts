/** A stated current round, view or term is used, also after saving or sharing. */
import { expect, it } from 'vitest';
import { writeSituationHash } from '../../model/link.ts';
import { printSituation } from '../../model/text.ts';
import { askSituation, loadSolver, parseSituation } from '../../service/ask.ts';

const LOCKS = 'V1: locked X in round 0\nV2: locked Y in round 1\nV3: no lock\nV4: lies';
const OPEN_LOCKS = 'n = 4\nV1: locked X in round 0\nV4: lies';
const DECIDED = 'V1: decided X in round 0\nV2: locked X in round 0\nV3: locked X in round 0\nV4: no lock';
const PREPARED =
  'R0: prepared A in view 0\nR1: pre-prepared A in view 0\nR2: pre-prepared A in view 0\nR3: nothing';
const ROWS = {
  tendermint: LOCKS,
  pbft: PREPARED,
  raft: 'S1: 1 2\nS2: 1\nS3: 1',
  paxos: 'A1: 2\nA2: 2\nA3: 1',
};

const parse = async (protocol, ...lines) => (await parseSituation(lines.join('\n'), protocol)).value;
const ask = async (protocol, ...lines) => (await askSituation(await parse(protocol, ...lines))).value;

it.each([
  'The current # is 4.',
  'Current #: 4',
  'We are now in # 4.',
  'All replicas are in # 4.',
  'It is # 4.',
])('reads %j', async (sentence) => {
  const read = (protocol, turn) => parse(protocol, ROWS[protocol], sentence.replace('#', turn));
  const situations = [
    await read('tendermint', 'round'),
    await read('raft', 'term'),
    await read('pbft', 'view'),
  ];
  const [tendermint, raft, pbft] = situations;
  expect(tendermint.details).toEqual({ round: ['4', '4', '4', ''] });
  expect(raft.details).toEqual({ term: ['4', '4', '4'] });
  expect((await askSituation(pbft)).value.report.facts.nextView).toBe(4);
  for (const situation of situations) {
    const saved = printSituation(situation, (await loadSolver(situation.protocol)).value);
    for (const text of [saved, writeSituationHash(situation)])
      expect((await parseSituation(text)).value).toEqual({ ...situation, rows: expect.any(Array) });
  }
});

it.each([
  ['tendermint', LOCKS, 'The current round is 4.', 4, ['yes', 'yes', 'no']],
  ['tendermint', LOCKS, 'The current round is 1.', 2, ['yes', 'yes', 'no']],
  // V2 is locked on Y, but may have seen a polka for X in one of the rounds between.
  ['tendermint', LOCKS, 'V1 is in round 5. V2 is in round 4.', 5, ['yes', 'yes', 'no']],
  ['tendermint', DECIDED, 'The current round is 2.', 2, ['yes', 'no']],
  ['tendermint', OPEN_LOCKS, 'The current round is 11.', 11, ['yes', 'yes']],
  ['pbft', PREPARED, 'The current view is 4.', 4, ['yes', 'no', 'no']],
  ['pbft', PREPARED, 'The current view is 9.', 9, ['yes', 'yes', 'yes']],
  ['pbft', PREPARED, 'The current view is 0.', 1, ['yes', 'yes', 'yes']],
])('%s, %j: %s', async (protocol, rows, sentence, turn, expected) => {
  const { report, answer } = await ask(protocol, rows, sentence);
  const { reachable, facts, questions, leftOut } = report;
  expect([reachable.answer, leftOut]).toEqual(['yes', undefined]);
  expect([facts.nextRound ?? facts.nextView, facts.nextLeader]).toEqual([turn, turn % 4]);
  const answers = { leader: [], loss: [] };
  for (const { id, topic } of questions) answers[topic].push((await answer(id)).answer);
  expect(answers.leader).toEqual(expected);
  expect(answers.loss).not.toContain('unknown');
});

it('refutes a lock after the current round', async () => {
  const { report } = await ask('tendermint', LOCKS, 'The current round is 0.');
  expect(report.reachable.argument).toBe('current-round');
});

it.each([
  ['pbft', 'n = 4\nR0: prepared A in view 2', 'The current view is 1'],
  ['pbft', PREPARED, 'The current view is 900'],
  ['paxos', ROWS.paxos, 'Current ballot: 4'],
])('names what it cannot use: %s, %j, %s', async (protocol, rows, sentence) => {
  expect((await ask(protocol, rows, sentence)).report.leftOut).toEqual([sentence]);
});
