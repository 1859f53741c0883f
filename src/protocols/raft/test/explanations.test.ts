/** Each rule reports the test that it made, with the values that decided. */
import { describe, expect, it } from 'vitest';
import { findReason } from '../../../../test/support/replicas/reasons.ts';
import { digestOf } from '../messages.ts';
import { Cluster, requestOf, type Settings, stateWith } from './cluster.ts';

const entryOf = (term: number, client: number) => ({ term, request: requestOf(client) });
const A = digestOf(entryOf(1, 0));
const B = digestOf(entryOf(1, 1));

const watched = (settings: Settings = {}) => new Cluster({ ...settings, explains: true });

function askForVote(lastSlot: number, lastTerm: number, trial = false) {
  return { type: 'REQUEST-VOTE', term: 4, lastSlot, lastTerm, trial };
}

describe('a voter whose log has the terms 1, 2, 2', () => {
  function voter(bugs: string[] = []) {
    const cluster = watched({ bugs });
    cluster.states[1] = { ...stateWith([1, 2, 2]), mode: cluster.state(1).mode };
    return cluster;
  }

  it.each([
    ['vote', askForVote(1, 3), ['in term 3', '>', 'in term 2'], []],
    ['vote', askForVote(3, 2), ['at slot 3', '=', 'at slot 3'], []],
    ['pre-vote', askForVote(4, 2, true), ['at slot 4', '>', 'at slot 3'], []],
    ['log-behind', askForVote(9, 1), ['in term 1', '<', 'in term 2'], []],
    ['log-behind', askForVote(2, 2, true), ['at slot 2', '<', 'at slot 3'], []],
    ['vote', askForVote(2, 2), ['at slot 2', '<', 'at slot 3'], ['any-candidate']],
  ])('%s compares the ends of the logs (%#)', (name, request, expected, bugs) => {
    const [{ left, relation, right }] = findReason(voter(bugs).hear(1, request), name).parts;
    expect([left.text, relation, right.text]).toEqual(expected);
  });

  it('names the candidate that has its vote', () => {
    const cluster = voter();
    cluster.hear(1, askForVote(3, 2), 0);
    expect(findReason(cluster.hear(1, askForVote(3, 2), 2), 'voted-already').parts).toMatchObject([
      { left: { text: 'R2' }, relation: '≠', right: { text: 'R0' } },
    ]);
  });
});

describe('an election', () => {
  it('counts the pre-votes and the votes', () => {
    const cluster = watched({ own: { preVote: true } });
    cluster.elect(0);
    const majority = { form: 'count', voters: [0, 1], needed: 2 };
    expect(findReason(cluster.effects[0], 'pre-campaign').parts).toMatchObject([{ form: 'timeout' }]);
    expect(findReason(cluster.effects[0], 'campaign').parts).toMatchObject([majority, { form: 'change' }]);
    expect(findReason(cluster.effects[0], 'elected').parts).toMatchObject([majority]);
  });

  it('of a higher term deposes the leader', () => {
    const cluster = watched();
    cluster.elect(0);
    expect(findReason(cluster.hear(0, askForVote(0, 0), 1), 'deposed').parts).toMatchObject([
      { left: { text: 'term 4' }, relation: '>', right: { text: 'term 1' } },
    ]);
  });
});

describe('a follower that has A in slot 1 and B in slot 2, both of term 1', () => {
  function append(prevSlot: number, prevTerm: number, entries: object[], bugs: string[] = []) {
    const cluster = watched({ bugs });
    cluster.states[1] = { ...cluster.state(1), currentTerm: 1, log: [entryOf(1, 0), entryOf(1, 1)] };
    return cluster.hear(1, { type: 'APPEND-ENTRIES', term: 3, prevSlot, prevTerm, commit: 0, entries });
  }
  const C = digestOf(entryOf(3, 2));
  const logOf = (...values: string[]) => ({ log: values.map((value) => ({ value })) });

  it.each([
    [2, 'term 1'],
    [3, 'empty'],
  ])('fails the consistency check at slot %i', (slot, text) => {
    expect(findReason(append(slot, 2, [entryOf(3, 2)]), 'log-gap').parts).toMatchObject([
      { left: { text: 'term 2' }, relation: '≠', right: { text } },
    ]);
  });

  it('stores an entry after one that matches', () => {
    const { because, parts } = findReason(append(2, 1, [entryOf(3, 2)]), 'store');
    expect(because.case).toBeUndefined();
    expect(parts).toMatchObject([{ relation: '=' }, { before: { value: null }, after: logOf(C) }]);
  });

  it('overwrites an entry that conflicts', () => {
    expect(findReason(append(1, 1, [entryOf(3, 2)]), 'store')).toMatchObject({
      because: { case: 'overwritten', conflict: 2, lost: B, oldTerm: 1, newTerm: 3 },
      parts: [
        { left: { value: C }, relation: '≠', right: { value: B } },
        { before: logOf(B), after: logOf(C) },
      ],
    });
  });

  it('shows what a planted bug cuts off without a conflict', () => {
    expect(findReason(append(0, 0, [entryOf(1, 0)], ['always-truncate']), 'store')).toMatchObject({
      because: { case: 'cut' },
      parts: [{ before: logOf(B), after: { value: null } }],
    });
  });
});

describe('the commit rule', () => {
  /** R0 leads term 2, and all logs hold A from term 1. */
  function withOldEntry(bugs: string[] = []) {
    const cluster = watched({ own: { noOp: false }, bugs });
    for (const id of [0, 1, 2])
      cluster.states[id] = { ...cluster.state(id), currentTerm: 1, log: [entryOf(1, 0)] };
    cluster.elect(0);
    return cluster;
  }
  const oldOnMajority = [
    { form: 'count', value: A, voters: [0, 1], needed: 2 },
    { left: { text: 'term 1' }, relation: '<', right: { text: 'term 2' } },
  ];

  it('holds back an old entry that a majority stores, and tells that once', () => {
    const cluster = withOldEntry();
    cluster.beat(0);
    cluster.settle();
    const cases = cluster.effects[0]
      .filter(({ rule }) => rule === 'raft/old-term')
      .map((cite) => cite.because.case);
    expect(cases).toEqual(['first', undefined, undefined, undefined]);
    expect(findReason(cluster.effects[0], 'old-term').parts).toMatchObject(oldOnMajority);
  });

  it('commits an entry of the own term', () => {
    const cluster = withOldEntry();
    cluster.ask(0, 1);
    cluster.settle();
    expect(findReason(cluster.effects[0], 'committed').parts).toMatchObject([
      { value: B, voters: [0, 1], needed: 2 },
      { relation: '=' },
    ]);
  });

  it('shows the true terms if a planted bug commits the old entry', () => {
    const { effects } = withOldEntry(['old-term-counted']);
    expect(findReason(effects[0], 'committed').parts).toMatchObject(oldOnMajority);
  });
});
