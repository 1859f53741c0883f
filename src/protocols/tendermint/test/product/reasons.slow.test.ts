/** The reasons that the stage draws, and the key events that the captions must tell. */
import { describe, expect, it } from 'vitest';
import { givenReasons } from '../../../../../test/support/app/given-reasons.ts';
import twoLocks from '../fixtures/two-locks.json' with { type: 'json' };

const lock = (value: string, round: number) => ({ value, isLock: true, note: `round ${round}` });

describe('when R0 locks on X in round 0, and R1 and R2 lock on Y in round 1', async () => {
  const { reasonsFor, keyFacts } = await givenReasons(twoLocks, 22);

  it('the captions tell each key event, and only of the replica that it concerns', () => {
    expect(keyFacts.map(({ code, because, who }) => [code, because.case, who])).toEqual([
      ['tendermint/prevote-nil', undefined, [0]],
      ['tendermint/propose', 'again', [2]],
      ['tendermint/prevote', 'overridden', [0]],
      ['tendermint/lock', 'moved', [0]],
    ]);
  });

  it('the lock refuses Y, because no quorum opens it', () => {
    expect(reasonsFor('prevote-nil', 0)[0].parts).toMatchObject([
      { left: { value: 'Y', note: 'round 1' }, relation: '≠', right: lock('X', 0) },
      { form: 'count', voters: [], needed: 3 },
    ]);
  });

  it('a late quorum changes the value that R0 would propose', () => {
    expect(reasonsFor('valid', 0)[0].parts).toMatchObject([
      { value: 'Y', voters: [1, 2, 3] },
      { before: { value: 'X' }, after: { value: 'Y' } },
    ]);
  });

  it('R2 proposes Y again because of its quorum, and R1 was free', () => {
    expect(reasonsFor('propose', 2)[0].parts).toMatchObject([{ value: 'Y', voters: [1, 2, 3], needed: 3 }]);
    expect(reasonsFor('propose', 1)[0].parts).toMatchObject([{ voters: [] }]);
  });

  it('the newer quorum overrides the lock of R0, and the lock of R1 agrees', () => {
    expect(reasonsFor('prevote', 0)[1].parts).toMatchObject([
      { value: 'Y', voters: [1, 2, 3] },
      { left: { value: 'Y', text: 'round 1' }, relation: '>', right: { value: 'X', text: 'round 0' } },
    ]);
    expect(reasonsFor('prevote', 1)[1].parts).toMatchObject([{ relation: '=', right: lock('Y', 1) }]);
  });

  it('a lock that moves keeps its value from before', () => {
    expect(reasonsFor('lock', 0)[1].parts).toMatchObject([
      { value: 'Y', voters: [0, 1, 2], needed: 3 },
      { before: lock('X', 0), after: lock('Y', 2) },
    ]);
  });

  it('each timeout says what did not come', () => {
    expect(reasonsFor('timeout', 1).slice(0, 3)).toMatchObject([
      { because: { case: 'no-proposal' }, parts: [{ form: 'timeout', waited: 300_000 }] },
      { because: { case: 'no-polka' }, parts: [{ value: 'X', voters: [0, 2] }, { waited: 150_000 }] },
      { because: { case: 'no-decision' }, parts: [{ form: 'count' }, { waited: 150_000 }] },
    ]);
  });

  it('PRECOMMITs that differ start the timer, although no value has a quorum', () => {
    const mixed = reasonsFor('precommit-any').find(({ because }) => because.case === 'mixed');
    const [all, largest] = mixed.parts;
    expect([all.voters.length, all.needed, largest.voters.length]).toEqual([3, 3, 2]);
  });

  it('a decision counts the PRECOMMITs of its round', () => {
    expect(reasonsFor('decide', 0)[0].parts).toMatchObject([{ value: 'Y', voters: [0, 1, 2], needed: 3 }]);
  });
});

it('a lock that a removed rule ignores is not told as overridden', async () => {
  const scenario = { ...twoLocks, protocol: { ...twoLocks.protocol, bugs: ['no-lock'] } };
  const { reasonsFor } = await givenReasons(scenario, 12);
  expect(reasonsFor('prevote', 0)[1]).toMatchObject({
    because: { case: 'ignored' },
    parts: [{ relation: '≠' }, { voters: [] }],
  });
});

it('a quorum of PRECOMMITs for nil is drawn when it starts the timer', async () => {
  const commands = [{ atMs: 0, do: 'crash', replica: 0 }];
  const { captions } = await givenReasons({ ...twoLocks, workload: { count: 1 }, commands }, 6);
  const { facts, reason } = captions
    .map(({ frame }) => frame.narration)
    .find(({ facts }) => facts[0]?.code === 'tendermint/precommit-any');
  expect(facts[0].because.case).toBe('nil');
  expect(reason.parts).toMatchObject([{ form: 'count', voters: [1, 2, 3], needed: 3 }]);
});

it('a healthy run has no key event', async () => {
  const { keyFacts } = await givenReasons('tendermint-first', 10);
  expect(keyFacts).toEqual([]);
});
