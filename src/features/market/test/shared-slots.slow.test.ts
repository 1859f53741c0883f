/** The ledger's invariants judge a payment whatever else is in its slot, and also right after a restart. */
import { describe, expect, it } from 'vitest';
import { logIds } from '../../../../test/support/runs/budget.ts';
import { runSource, violatedVerdicts } from '../../../../test/support/runs/lie-runs.ts';
import { protocols } from '../../../assembly/protocols.ts';

const replicas = [0, 1, 2, 3];
const read = { do: 'read', client: 1, account: 1 };
const restarts = replicas.flatMap((replica) => ['crash', 'recover'].map((verb) => ({ do: verb, replica })));

function pay(id: string, signer: number, commands: readonly object[]) {
  return runSource({
    version: 1,
    id: 'shared-slot',
    protocol: { id, replicas: 4 },
    network: { delayMs: 10 },
    workload: {
      clients: 2,
      opening: [1, 2].map((account) => ({ account, asset: 'USD', amount: '10' })),
      commands: [{ kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '10', signer }],
    },
    commands: commands.map((command) => ({ atMs: 0, ...command })),
    until: { violated: 'ledger/authority' },
    applicationBugs: [{ bug: 'signature-unchecked', replicas }],
  });
}

describe.each(logIds)('%s', (id) => {
  const change = { do: 'members', client: 1, set: [{ replica: 3, weight: 0 }] };
  const others = {
    read: [read],
    restart: restarts,
    ...(protocols[id].cluster.members && { change: [change] }),
  };

  it.each(Object.entries(others))('a %s hides no theft, and is not taken for one', async (_, commands) => {
    expect(violatedVerdicts(await pay(id, 2, commands)).join()).toContain('ledger/authority');
    expect(violatedVerdicts(await pay(id, 1, commands))).toEqual([]);
  });
});
