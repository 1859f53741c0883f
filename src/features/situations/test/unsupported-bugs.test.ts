/**
 * A solver of situations claims nothing under a planted bug or a threshold that its arguments do not allow
 * for.
 */

import { expect, it } from 'vitest';
import { packs } from '../../../assembly/protocols.ts';
import { served } from '../protocols/served.ts';
import { askSituation, loadSolver, parseSituation } from '../service/ask.ts';

it.each(packs.filter((pack) => served.includes(pack.definition.id)))(
  '$definition.id',
  async ({ definition }) => {
    const { form, supportedBugs } = (await loadSolver(definition.id)).value;
    const bugs = Object.keys(definition.bugs);
    expect(bugs).toEqual(expect.arrayContaining(supportedBugs));
    const situation = (await parseSituation(form.examples[0].text, definition.id)).value;
    expect((await askSituation(situation)).value.report.reachable.answer).not.toBe('unknown');
    for (const bug of bugs.filter((name) => !supportedBugs.includes(name))) {
      const { report } = (await askSituation({ ...situation, bugs: [bug] })).value;
      expect(report, bug).toMatchObject({ reachable: { answer: 'unknown' }, questions: [] });
      for (const name of supportedBugs) expect(report.reachable.reason).toContain(name);
    }
  },
);

/** With the paper's quorum, none of these states can occur. */
const IMPOSSIBLE = {
  raft: [1, 1, 1, 2, 2].map((term, at) => `S${at + 1}: 1 ${term}, current term ${term}`).join('\n'),
  paxos: ['A', 'B', 'C', 'D']
    .map((name, at) => `${name}: promised ${at + 1}, accepted (${at + 1}, V${at})`)
    .join('\n'),
  pbft: 'R0: prepared A\nR1: prepared B\nR2: -\nR3: -',
  tendermint: 'R0: decided X\nR1: decided Y\nR2: -\nR3: -',
};

async function ask(text, protocol) {
  const situation = await parseSituation(text, protocol);
  const asked = situation.ok ? await askSituation(situation.value) : situation;
  return asked.ok ? asked.value.report.reachable.answer : 'refused';
}

const OTHER_QUORUMS = [
  'commitQuorum = 2',
  '"joinThreshold": 3',
  'options: quorum=2',
  'Quorum: 2',
  'quorum_size = 2',
  'Quorum size is two.',
  'promises: 2',
  'acceptances = 2',
  'acks: 1',
  'q = 2',
  'Q1 = 2, Q2 = 3',
  '|Q| = 2',
  'W = 2',
  'Votes needed: 2',
  'Phase 1 quorum: 2',
  'phase 1: 2',
  'majority = 2',
  '# quorum of 2',
  'Any two replicas form a quorum.',
  'A quorum is 2 nodes.',
  'We use quorums of size 2.',
  'A leader needs only 2 votes.',
  'Two votes are enough.',
  'A single vote suffices.',
  'A value is chosen once two nodes accept it.',
  'Leaders are elected with 2 votes.',
  'Can this happen with a quorum of 2?',
  'The quorum is 2 of 4.',
  'Quorum: 25%',
  'A quorum is one third of the nodes.',
  'Quorum: all',
  'Decisions are unanimous.',
  'Quorums: {first, second}, {third, fourth}',
  'Weights: 3, 1, 1, 1',
];
const USUAL_QUORUMS = [
  'Quorum: 3',
  'A quorum is three nodes.',
  'Phase 2 needs 3 votes.',
  'Question 2 (4 points): is there a quorum?',
  'Points: 2',
  'Equal voting power of 1',
];

it.each(served)('a quorum of its own never gets an answer that ignores it: %s', async (protocol) => {
  const rows = IMPOSSIBLE[protocol];
  const answered = [];
  for (const line of OTHER_QUORUMS)
    for (const text of [`${line}\n${rows}`, `${rows}\n${line}`]) {
      const answer = await ask(text, protocol);
      if (answer !== 'unknown' && answer !== 'refused') answered.push(line);
    }
  expect(answered).toEqual([]);
  expect(await ask(`Quorum: 2\n${rows}`, protocol)).toBe('unknown');
  for (const line of USUAL_QUORUMS) expect(await ask(`${line}\n${rows}`, protocol), line).toBe('no');
});

it.each([
  ['pbft', 'quorum = 2f + 1', 'no'],
  ['pbft', 'quorum = f + 1', 'unknown'],
  ['tendermint', 'A quorum is more than 2/3 of the validators.', 'no'],
  ['tendermint', 'A quorum is half of the validators.', 'unknown'],
  ['raft', 'A cluster of 5 servers needs a majority.', 'no'],
  ['raft', 'n = 5, quorum of 5 servers', 'unknown'],
])('works out what %s means by "%s"', async (protocol, line, answer) => {
  expect(await ask(`${line}\n${IMPOSSIBLE[protocol]}`, protocol)).toBe(answer);
});

it('the paper’s own quorum leaves a yes alone', async () => {
  expect(await ask('Quorum: 2\nS1: 1 1\nS2: 1\nS3: 1', 'raft')).toBe('yes');
});
