/** A lying primary keeps the backups busy with work that does nothing for the request that waits. */
import { expect, it } from 'vitest';
import type { ReplyTable } from '../../kit/index.ts';
import { checkpointDigest } from '../checkpoint/transfer.ts';
import { nullDigest } from '../messages.ts';
import { feed, genesis, type Host, signedRequest } from './support/host.ts';
import { checkpointProof, commit, give, host, prePrepare } from './support/messages.ts';

function decide(node: Host, slot: number, request: ReturnType<typeof signedRequest> | null) {
  const place = { view: 0, slot, digest: request ? prePrepare(0, slot, request).digest : nullDigest };
  const commits = [0, 1, 2].map((replica) => commit(replica, place));
  return give(node, 0, { type: 'COMMIT-CERTIFICATE', ...place, request, commits });
}

function tick(node: Host, count: number): void {
  for (let i = 0; i < count; i++) feed(node, { kind: 'timer', timer: 'status' });
}

it.each([
  ['the client’s last request', signedRequest(0, 2), []],
  ['an older request', signedRequest(0, 1), []],
  ['a null request', null, []],
  ['a later request of another client', signedRequest(1, 1), []],
  ['the waiting request', signedRequest(0, 3), ['disarm']],
])('the request timer after a slot with %s', (_, request, expected) => {
  const node = host(3);
  decide(node, 1, signedRequest(0, 2));
  give(node, 'c0', signedRequest(0, 3));
  tick(node, 2);
  const effects = decide(node, 2, request);
  expect(node.state.lastExec).toBe(2);
  expect(effects.filter((effect) => 'timer' in effect).map(({ kind }) => kind)).toEqual(expected);
});

it.each([
  ['nothing', {}, 1],
  ['the oldest request', { c0: { timestamp: 1, result: 'ab' } }, 0],
])('the view after a second state transfer that executes %s', (_, replies, view) => {
  const node = host(3);
  const transfer = (slot: number, replies: ReplyTable) => {
    const digest = checkpointDigest(node.ctx.verifySnapshot(genesis) ?? '', replies);
    give(node, 0, {
      type: 'CHECKPOINT-CERTIFICATE',
      slot,
      digest,
      checkpoints: checkpointProof(slot, digest),
    });
    tick(node, 3);
    give(node, 0, { type: 'STATE', slot, digest, snapshot: genesis, replies });
  };
  give(node, 'c0', signedRequest(0, 1));
  give(node, 'c1', signedRequest(1, 1));
  transfer(4, {});
  expect(node.state.view).toBe(0);
  transfer(8, replies);
  expect(node.state).toMatchObject({ lastExec: 8, view });
});
