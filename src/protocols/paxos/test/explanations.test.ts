/** Each rule reports the test that it made, with the values that decided. */
import { describe, expect, it } from 'vitest';
import { LoneReplica, requestOf } from '../../../../test/support/replicas/lone-replica.ts';
import { findReason } from '../../../../test/support/replicas/reasons.ts';
import { paxos } from '../index.ts';
import { digestOf } from '../messages.ts';

const a = requestOf(0);
const b = requestOf(1);
const A = digestOf({ request: a });
const B = digestOf({ request: b });

const watched = (bugs: string[] = []) =>
  new LoneReplica(paxos, { self: 0, replicas: 5, bugs, explains: true });
const ballots = (left: number, relation: string, right: number) => ({
  left: { text: `ballot ${left}` },
  relation,
  right: { text: `ballot ${right}` },
});

describe('an acceptor that has accepted A in ballot 3', () => {
  function hear(message: object, bugs: string[] = []) {
    const replica = watched(bugs);
    replica.hear(2, { type: 'ACCEPT', ballot: 3, slot: 1, request: a });
    return replica.hear(1, message);
  }
  const acceptB = (ballot: number) => ({ type: 'ACCEPT', ballot, slot: 1, request: b });
  const fromAToB = { before: { value: A }, after: { value: B } };

  it('promises a higher ballot and reports A', () => {
    expect(findReason(hear({ type: 'PREPARE', ballot: 7, first: 1 }), 'promise')).toMatchObject({
      because: { case: 'reports', digest: A },
      parts: [ballots(7, '>', 3)],
    });
  });

  it.each([
    ['not-higher', { type: 'PREPARE', ballot: 2, first: 1 }, [], [ballots(2, '<', 3)]],
    ['below-promise', acceptB(2), [], [ballots(2, '<', 3)]],
    ['accept', acceptB(7), [], [ballots(7, '>', 3), fromAToB]],
    ['accept', acceptB(2), ['promise-ignored'], [ballots(2, '<', 3), fromAToB]],
  ])('%s compares the ballot with the promise (%#)', (name, message, bugs, parts) => {
    expect(findReason(hear(message, bugs), name).parts).toMatchObject(parts);
  });
});

describe('the leader of ballot 6', () => {
  function lead(ofR1: object[], ofR2: object[], bugs: string[] = []) {
    const replica = watched(bugs);
    replica.hear('c0', a);
    replica.fire('retry');
    replica.hear(2, { type: 'PROMISE', ballot: 6, accepted: ofR2 });
    const effects = replica.hear(1, { type: 'PROMISE', ballot: 6, accepted: ofR1 });
    return { replica, effects };
  }

  it('counts promises that report nothing, and then the acceptances', () => {
    const { replica, effects } = lead([], []);
    expect(findReason(effects, 'lead').parts).toMatchObject([{ voters: [0, 1, 2], needed: 3 }]);
    const accepted = { type: 'ACCEPTED', ballot: 6, slot: 1, digest: A };
    replica.hear(4, accepted);
    expect(findReason(replica.hear(3, accepted), 'chosen').parts).toMatchObject([
      { form: 'count', value: A, voters: [0, 3, 4], needed: 3 },
    ]);
  });

  it.each([
    ['carries', [], B],
    ['ignored', ['lowest-ballot'], A],
    ['ignored', ['reports-ignored'], null],
  ])('%s the report of the highest ballot, with the bugs %j', (kind, bugs, chosen) => {
    const { effects } = lead(
      [{ ballot: 2, slot: 1, request: a }],
      [{ ballot: 3, slot: 1, request: b }],
      bugs,
    );
    const reports = [null, A, B].map((value, from) => ({ from, value }));
    expect(findReason(effects, 'lead')).toMatchObject({
      because: { case: kind, reporters: [2], digest: B, found: 3 },
      parts: [{ reports, chosen }],
    });
  });

  it('fills a slot that nobody reports', () => {
    const { effects } = lead([{ ballot: 2, slot: 2, request: b }], []);
    const reports = [0, 1, 2].map((from) => ({ from, value: null }));
    expect(findReason(effects, 'fill-gap').parts).toMatchObject([{ reports, chosen: null }]);
  });

  it('is pre-empted by a higher ballot', () => {
    const { replica } = lead([], []);
    expect(findReason(replica.hear(1, { type: 'NACK', ballot: 7 }), 'outbid')).toMatchObject({
      because: { case: 'leader' },
      parts: [ballots(7, '>', 6)],
    });
  });
});
