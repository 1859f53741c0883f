/** The window moves to the checkpoint of a NEW-VIEW at once, also at a replica that lacks its state. */
import { expect, it } from 'vitest';
import { digestText } from '../../../core/kernel/crypto/hash.ts';
import { feed, signedRequest } from './support/host.ts';
import {
  certificate,
  checkpointProof,
  give,
  host,
  newView,
  prePrepare,
  viewChange,
} from './support/messages.ts';

it.each([false, true])(
  'a replica that lacks the state votes only above it (restarted: %s)',
  (isRestarted) => {
    const checkpoints = checkpointProof(4, digestText('state'));
    const changes = [viewChange(0), viewChange(1, { stableSlot: 4, checkpoints }), viewChange(2)];
    const node = host(3);
    give(node, 1, newView({ changes, proposals: [] }));
    if (isRestarted) feed(node, { kind: 'recover', stable: node.disk });

    const votesIn = (slot) =>
      give(node, 1, prePrepare(1, slot, signedRequest(0, slot))).some(
        ({ message }) => message?.type === 'PREPARE',
      );
    expect([1, 4, 5].filter(votesIn)).toEqual([5]);
  },
);

it('a new leader that lacks the state uses no slot twice after a restart', () => {
  const node = host(1);
  const prepared = [certificate(0, 9, digestText('request'))];
  for (const replica of [0, 2]) give(node, replica, viewChange(replica, { stableSlot: 4, prepared }));
  feed(node, { kind: 'recover', stable: node.disk });
  const effects = give(node, 'c0', signedRequest(0, 1));
  expect(effects.filter(({ kind }) => kind === 'broadcast')).toMatchObject([{ message: { slot: 10 } }]);
  expect(node.state).toMatchObject({ lastExec: 0, stable: { slot: 4 }, transfer: { slot: 4 } });
});

it('a distant view and checkpoint cost no more than near ones', () => {
  const view = 999_999_997;
  const stableSlot = 2 ** 50;
  const node = host(3);
  const changes = [0, 1, 2].map((replica) => viewChange(replica, { view, stableSlot }));
  give(node, 1, newView({ view, changes }));
  give(node, 'c0', signedRequest(0, 1));
  for (let tick = 0; tick < 3; tick++) feed(node, { kind: 'timer', timer: 'status' });
  expect(node.state).toMatchObject({ view, stable: { slot: stableSlot }, slots: { length: 0 } });
});
