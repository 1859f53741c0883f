/** A liar may hold the only certificate for a request, so its voters keep it until the slot is stable. */
import { expect, it } from 'vitest';
import { feed, signedRequest } from './support/host.ts';
import { give, host, newView, prePrepare, viewChange } from './support/messages.ts';

it.each([false, true])('a replica supplies what it voted for in any view (restarts: %s)', (restarts) => {
  const node = host(3);
  const proposals = [0, 1, 2].map((view) => prePrepare(view, 1, signedRequest(0, view + 1)));
  for (const proposal of proposals) {
    give(node, proposal.replica, proposal);
    give(node, 0, newView({ view: proposal.view === 2 ? 4 : proposal.view + 1 }));
    if (restarts) feed(node, { kind: 'recover', stable: node.disk });
  }
  for (const { slot, digest, request } of proposals) {
    const answers = give(node, 1, { type: 'FETCH', what: 'request', slot, digest });
    expect(answers).toMatchObject([{ message: { type: 'BODY', request } }]);
  }

  const changes = [0, 1, 2].map((replica) => viewChange(replica, { view: 5, stableSlot: 4 }));
  give(node, 1, newView({ view: 5, changes }));
  expect(Object.keys(node.disk).sort()).toEqual(['stable', 'view']);
});
