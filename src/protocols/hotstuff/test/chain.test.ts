/** What the kit does for every certified chain, with HotStuff as the example: checks, pacemaker and disk. */
import { describe, expect, it } from 'vitest';
import {
  blockOn,
  chainOf,
  grow,
  type Lone,
  listCommitted,
  open,
  qcOf,
  startReplica,
  timeoutsOf,
} from '../../../../test/support/replicas/certified.ts';
import {
  broadcasts,
  findRefusal,
  LoneReplica,
  requestOf,
} from '../../../../test/support/replicas/lone-replica.ts';
import type { Effect } from '../../kit/index.ts';
import { hotstuff } from '../index.ts';

const [a, b, c, d] = chainOf(1, 2, 3, 4);
const rival = blockOn(null, 1, { payload: [requestOf(0)] });
const typesIn = (effects: readonly Effect[]) => broadcasts(effects).map(({ type }) => type);
const sentIn = (effects: readonly Effect[]) =>
  effects.flatMap((effect) => (effect.kind === 'send' ? effect.message.type : []));

function busy(self?: number): Lone {
  const replica = startReplica(hotstuff, self);
  replica.hear('c0', requestOf(0));
  return replica;
}

it.each([
  ['short-certificate', blockOn(a, 2, { justify: qcOf(a, [0, 1]) })],
  ['mixed-certificate', blockOn(a, 2, { justify: qcOf(a, [0, 0, 0]) })],
  ['mixed-certificate', blockOn(a, 2, { justify: [...qcOf(a, [0, 1]), ...qcOf(rival, [2])] })],
  ['other-certificate', blockOn(a, 2, { justify: [] })],
  ['other-certificate', { type: 'BLOCK', proposal: a, votes: qcOf(rival) }],
  [
    'bad-signature',
    blockOn(a, 2, { justify: qcOf(a).map((message) => ({ ...message, replica: message.replica + 1 })) }),
  ],
  ['not-the-leader', blockOn(null, 1, { view: 2 })],
  ['not-after-parent', blockOn(b, 2)],
  ['payload-repeats-client', blockOn(null, 1, { payload: [requestOf(0), requestOf(0, 2)] })],
  ['future-view', blockOn(null, 1001)],
  ['future-view', { type: 'TC', view: 1e9, timeouts: timeoutsOf(1e9, 0, 0, 0), justify: [] }],
  ['short-certificate', { type: 'TC', view: 1, timeouts: timeoutsOf(1, 0, 0), justify: [] }],
  ['high-unproved', { type: 'TC', view: 2, timeouts: timeoutsOf(2, 0, 1, 0), justify: [] }],
  ['high-unproved', timeoutsOf(2, 1)[0]],
  ['not-the-next-leader', qcOf(a)[0]],
])('%s: the message changes nothing (%#)', (why, message) => {
  const replica = startReplica(hotstuff);
  const before = replica.state;
  expect(findRefusal(replica.hear(0, message))).toBe(why);
  expect(replica.state).toBe(before);
});

it('a replica votes once in a view, and stores few blocks of it', () => {
  const rivals = [1, 2, 3, 4, 5].map((client) => blockOn(null, 1, { payload: [requestOf(client)] }));
  const replica = startReplica(hotstuff);
  const refusals = rivals.map((other) => findRefusal(replica.hear(0, other)));
  expect(refusals).toEqual([null, 'voted-already', 'voted-already', 'voted-already', 'too-many-blocks']);
});

it('the next leader keeps the votes until a request waits, and counts each signer once', () => {
  const leader = startReplica(hotstuff, 1);
  const [first, , third] = qcOf(a);
  expect(typesIn([...grow(leader, a), ...leader.hear(0, first, first), ...leader.hear(2, third)])).toEqual(
    [],
  );
  expect(broadcasts(leader.hear('c0', requestOf(0)))).toMatchObject([{ view: 2, justify: qcOf(a) }]);
});

describe('the pacemaker', () => {
  it('joins f + 1 TIMEOUTs, which with its own are a TC', () => {
    const replica = busy();
    const [first, second] = timeoutsOf(1, 0, 0);
    expect(typesIn(replica.hear(0, first, first))).toEqual([]);
    expect(typesIn(replica.hear(1, second))).toEqual(['TIMEOUT', 'TC']);
    expect(replica.state.view).toBe(2);
  });

  it('votes no more after its TIMEOUT, and repeats it with the TC that opened the view', () => {
    const replica = busy();
    open(replica, 2);
    expect(typesIn(replica.fire('view'))).toEqual(['TIMEOUT']);
    expect(findRefusal(replica.hear(1, blockOn(null, 2)))).toBe('gave-up');
    expect(typesIn(replica.fire('again'))).toEqual(['TC', 'TIMEOUT', 'STATUS']);
  });

  it('keeps a proposal that overtakes the TC, and votes when the view begins', () => {
    const replica = busy();
    replica.hear(1, blockOn(null, 2));
    expect(replica.state.voted).toBe(0);
    open(replica, 2);
    expect(replica.state.voted).toBe(2);
  });

  it('doubles the timeout after eight views without a commit', () => {
    const replica = busy();
    const lengths = [2, 3, 4, 5, 6, 7, 8, 9].map((view) => {
      open(replica, view);
      return replica.timers.get('view');
    });
    expect(lengths.slice(-2)).toEqual([400_000, 800_000]);
  });
});

describe('catching up', () => {
  it('a leader with the votes for a block that it lacks asks all, because a voter may lie', () => {
    const leader = busy(1);
    expect(typesIn(leader.hear(0, ...qcOf(a, [0, 2, 3])))).toEqual(['FETCH-BLOCK']);
    expect(typesIn(grow(leader, a))).toEqual(['PROPOSE']);
  });

  it('fetches ancestors one by one, and then commits and votes', () => {
    const replica = startReplica(hotstuff, 2);
    const answer = (proposal: typeof a) => replica.hear(3, { type: 'BLOCK', proposal, votes: [] } as never);
    expect([replica.hear(3, d), answer(c), answer(b)].flatMap(sentIn)).toEqual(Array(3).fill('FETCH-BLOCK'));
    expect([listCommitted(answer(a)), replica.state.voted]).toEqual([[1], 4]);
  });

  it('answers a STATUS with the block that proves its commit, also beside its highest chain', () => {
    const replica = startReplica(hotstuff, 2);
    const beside = blockOn(b, 5);
    grow(replica, a, b, c, d, beside, blockOn(beside, 6));
    const answers = replica.hear(0, { type: 'STATUS', view: 6, high: 5, final: 0 } as never);
    expect(answers.filter(({ kind }) => kind === 'send')).toMatchObject([
      { message: { proposal: c, votes: qcOf(c) } },
    ]);
  });

  it('a restart keeps the vote, the lock, the highest certificate and the commit', () => {
    const [old, fresh] = [
      startReplica(hotstuff, 2),
      new LoneReplica(hotstuff, { self: 2, own: { viewsPerLeader: 1 } }),
    ];
    grow(old, a, b, c, d);
    expect(listCommitted(fresh.take({ kind: 'recover', stable: old.disk }))).toEqual([1]);
    const { view, voted, lock, highQC, tip } = old.state;
    expect(fresh.state).toMatchObject({ view, voted, lock, highQC, tip });
    expect(findRefusal(fresh.hear(3, blockOn(c, 4, { payload: [requestOf(0)] })))).toBe('voted-already');
  });
});
