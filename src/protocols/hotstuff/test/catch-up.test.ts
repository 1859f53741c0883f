/** HotStuff catches up in every state, and from any source. */
import { expect, it } from 'vitest';
import { payments, play } from '../../../../test/support/bounds/bound.ts';
import { itCatchesUp } from '../../../../test/support/replicas/certified-catch-up.ts';
import { hotstuff } from '../index.ts';

itCatchesUp(hotstuff, 1, 65);

it('two liars cannot keep one block from the next two leaders in every round', async () => {
  const { report } = await play('hotstuff', {
    protocol: { replicas: 7, options: { own: { viewsPerLeader: 1 } } },
    workload: payments(1),
    commands: [
      { do: 'behave', replica: 0, as: 'tell', lies: [{ type: 'PROPOSE', times: 1000, nothing: [2, 3] }] },
      { do: 'behave', replica: 1, as: 'withhold', types: ['BLOCK'] },
      { do: 'drop-all', type: 'VOTE', to: 0 },
    ],
  });
  expect(report.clients.accepted).toBe(1);
});
