/** The packs' tables: they are read strictly, and they leave out what a paper allows. */
import { expect, test } from 'vitest';
import { createRng } from '../../../explore/swarm/draw/rng.ts';
import { addVote, emptyTally } from '../../../protocols/kit/index.ts';
import { slotOf, withSlot } from '../../../protocols/pbft/state.ts';
import { id } from '../../../protocols/tendermint/messages.ts';
import { readPath } from '../model/paths.ts';
import { fillText, matchesPattern, withLookups } from '../model/values.ts';
import { loadPractice } from '../service/protocols.ts';
import { createSeat, playDrawnRun } from '../service/run.ts';
import { listSituations, readStep } from '../service/situations.ts';
import { unwrap } from './support/check.ts';
import { numberAfter } from './support/screen.ts';

const OTHER = 'e'.repeat(64);
const load = async (protocol) => unwrap(await loadPractice({ protocol, seed: 1 }));

const values = {
  nameOf: () => 'A',
  self: 0,
  lock: null,
  digest: OTHER,
  votes: [
    { replica: 0, view: 2 },
    { replica: 1, view: 3 },
  ],
};

test('a blank names a value, or chooses by whether it is empty', () => {
  expect(fillText(values, '{self} {lock ? {lock.view} : none} {votes ? for {digest} : none}')).toBe(
    '0 none for A',
  );
  expect(() => fillText(values, '{lock.view}')).toThrow('lock.view');
});

test('one member of a list must match a whole pattern, and a misspelt name is an error', () => {
  expect(matchesPattern(values, { lock: false, votes: { replica: '{self}', view: 2 } })).toBe(true);
  expect(matchesPattern(values, { votes: { replica: '{self}', view: 3 } })).toBe(false);
  expect(() => matchesPattern(values, { 'votes.veiw': false })).toThrow('veiw');
});

test.each([
  ['votes.view', [2, 3]],
  ['votes.last.view - votes.length + 10', 11],
  ['votes[self + 1].view - 1', 2],
  ['votes[self - 1].view', null],
  ['lock.view + 1', null],
])('the path %s reads %j', (path, expected) => {
  expect(readPath(values, path)).toEqual(expected);
});

test.each([
  ['{votes.length}', [2]],
  ['!= 2', [1, 3]],
  ['< 2', [1]],
  ['<= {self + 2}', [1, 2]],
  ['> 2', [3]],
  ['>= 2', [2, 3]],
  ['!= {lock}', []],
])('the pattern %s matches %j', (pattern, expected) => {
  expect([1, 2, 3, null].filter((found) => matchesPattern(values, pattern, found))).toEqual(expected);
});

test.each([
  [{ of: ['votes'], where: { view: '> 2' }, first: true }, values.votes[1]],
  [{ of: ['votes'], where: { view: '< {it.replica}' }, first: true }, null],
  [{ of: ['votes.last', 'lock', 'votes'], sortBy: 'view', text: 'R{it.replica}' }, ['R0', 'R1']],
  [
    { numbered: 'votes.view', by: 'slot', startAt: 'self + 5' },
    [
      { slot: 5, value: 2 },
      { slot: 6, value: 3 },
    ],
  ],
  [[{ when: { lock: true }, is: 'lock' }, { text: '{digest}' }, { is: 'self' }], 'A'],
  [{ when: { lock: true }, is: 'self' }, null],
])('lookup %# gives its value', (found, expected) => {
  const declared = withLookups(values, { found });
  expect(readPath(declared, 'found')).toEqual(expected);
  expect(() => readPath(declared, 'fuond')).toThrow('fuond');
});

test.each(['{self-1}', '{2 * self}', '>{self}', '!= self'])('the pattern %s is an error', (pattern) => {
  expect(() => matchesPattern(values, pattern, 1)).toThrow('self');
});

/** Finds a moment with this rule and action, and asks about it again after a change to the state. */
async function askAgain(protocol, rule, action, change) {
  const rng = createRng(1);
  for (let tried = 0; tried < 20; tried++) {
    const run = await playDrawnRun(await load(protocol), rule, rng);
    const moment = run.moments.find((found) => found.situation.rule === rule && found.action === action);
    if (!moment) continue;
    const { event } = moment;
    const before = {
      ...moment.before,
      protocol: change(moment.before.protocol, event.input.envelope?.message, event.replica),
    };
    const seat = createSeat(run.assembly, { event, before }, () => 'A');
    const { state, effects } = run.assembly.host.stepHonestly(before, event);
    return listSituations(run.practice, seat, event, readStep(run.practice, seat, state.protocol, effects));
  }
  throw new Error(`no moment with the rule ${rule}`);
}

test.each([
  [
    'pbft',
    'prepared',
    'COMMIT',
    'a liar’s second vote completes the quorum',
    (state, vote) => {
      const entry = slotOf(state, vote.slot);
      return withSlot(state, { ...entry, prepares: addVote(entry.prepares, { ...vote, digest: OTHER }) });
    },
  ],
  [
    'pbft',
    'gather',
    'wait',
    'a later VIEW-CHANGE may hide an earlier one',
    (state, change, self) => {
      const replica = [0, 1, 2].find((id) => id !== self && id !== change.replica);
      return {
        ...state,
        changes: state.changes.with(replica, { ...change, replica, view: change.view + 1 }),
      };
    },
  ],
  [
    'hotstuff',
    'certify',
    'propose',
    'a liar’s second vote completes the QC',
    (state, vote) => ({
      ...state,
      votes: [...state.votes.filter(({ replica }) => replica !== vote.replica), { ...vote, digest: OTHER }],
    }),
  ],
  [
    'hotstuff',
    'certify',
    'wait',
    'the leader’s timer has run out',
    (state) => ({ ...state, timedOut: state.view }),
  ],
])('%s, %s: %s is not asked if %s', { timeout: 60_000 }, async (protocol, rule, action, _, change) => {
  expect(await askAgain(protocol, rule, action, change)).toEqual([]);
});

test('pbft: no view below those of the held VIEW-CHANGEs is offered', { timeout: 60_000 }, async () => {
  const [{ options }] = await askAgain('pbft', 'join', 'wait', (state) => ({
    ...state,
    view: state.view - 1,
    changes: state.changes.map(() => null),
  }));
  expect(options.map(({ action }) => action)).toEqual(['wait', 'VIEW-CHANGE']);
});

test('paxos: each wrong answer to a lower PREPARE lowers the promise', { timeout: 60_000 }, async () => {
  let ballot = 0;
  const [{ rule, options }] = await askAgain('paxos', 'report', 'report', (state, prepare) => {
    ballot = prepare.ballot;
    return { ...state, promised: ballot + 1 };
  });
  const wrong = options.filter(({ action }) => action !== 'refuse');
  expect(rule).toBe('low-prepare');
  expect(new Set(wrong.map(({ action }) => action))).toEqual(new Set(['promise', 'report']));
  for (const { text } of wrong) expect(numberAfter('promise to ', text)).toBe(ballot);
});

test.each([
  ['timeout', 'PREVOTE nil', 1],
  ['prevote', 'PREVOTE', 0],
])('tendermint, %s: %s is not asked at a second proposal', { timeout: 60_000 }, async (rule, action, max) => {
  // Each held proposal names a polka that the replica lacks, so it is unanswered.
  const holding = (count) => (state, message) => {
    const { request } = message ?? state.waiting[0];
    const proposal = { type: 'PROPOSAL', slot: state.h, round: state.round, validRound: 0, replica: 0 };
    const PROPOSAL = ['C8', 'C9']
      .slice(0, count)
      .map((client) => ({ ...proposal, request: { ...request, client } }))
      .reduce((tally, held) => addVote(tally, { ...held, digest: id(held) }), emptyTally);
    return { ...state, log: { [state.round]: { PROPOSAL, PREVOTE: emptyTally, PRECOMMIT: emptyTally } } };
  };
  expect(await askAgain('tendermint', rule, action, holding(max))).toHaveLength(1);
  expect(await askAgain('tendermint', rule, action, holding(max + 1))).toEqual([]);
});
