/** A server without a vote must not get a log with which it blocks every election. */
import { expect, it } from 'vitest';
import { changeOperation } from '../../../core/kernel/members.ts';
import { roleOf } from '../charts.ts';
import { raft } from '../index.ts';
import { Cluster, contextOf, makeEntries, requestOf, termsOf } from './cluster.ts';

/** Only R0 stores the change. R1 is then elected, but its entry reaches no member. */
function afterLostChange(weights: number[], added: number[]) {
  const cluster = new Cluster({ replicas: weights.length, weights });
  cluster.elect(0);
  if (weights[3] === 1) cluster.hear(0, requestOf(1, 1, changeOperation([{ replica: 3, weight: 0 }])), 'c1');
  cluster.settle();
  cluster.beat(0);
  cluster.settle();
  cluster.hear(0, requestOf(0, 1, changeOperation(added.map((replica) => ({ replica, weight: 1 })))), 'c0');
  cluster.sent = [];
  cluster.timeout(1);
  cluster.settle(({ to, message }) => to > 2 || message.type !== 'APPEND-ENTRIES');
  return cluster;
}

it.each([
  ['a new server', [1, 1, 1, 0], [3]],
  ['a server that was removed', [1, 1, 1, 1], [3]],
  ['two servers', [1, 1, 1, 0, 0], [3, 4]],
])('survives the next leader’s crash while it adds %s', (_, weights, added) => {
  const cluster = afterLostChange(weights, added);
  cluster.timeout(0);
  cluster.settle(({ from, to }) => from !== 1 && to !== 1);
  expect(roleOf(cluster.state(0))).toBe('leader');
});

it('sends the new entry to a server without a vote once it is committed', () => {
  const cluster = afterLostChange([1, 1, 1, 0], [3]);
  expect(termsOf(cluster.state(3))).toEqual([1]);
  cluster.settle(({ message }) => message.type !== 'REQUEST');
  cluster.beat(1);
  cluster.settle(({ message }) => message.type !== 'REQUEST');
  expect(termsOf(cluster.state(3))).toEqual([1, 2]);
});

it('knows when no luck can elect anybody', () => {
  const cluster = afterLostChange([1, 1, 1, 0], [3]);
  const canElect = () =>
    raft.canElect(
      [0, 2, 3].map((id) => ({ state: cluster.state(id), ctx: contextOf(id, cluster.settings) })),
    );
  expect(canElect()).toBe(true);
  cluster.states[3] = { ...cluster.state(3), log: makeEntries([1, 2]) };
  expect(canElect()).toBe(false);
});
