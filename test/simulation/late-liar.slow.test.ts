/** A lie that begins during a wait may delay it as much as one that began before. */
import { expect, it } from 'vitest';
import { runSource, violatedVerdicts } from '../support/runs/lie-runs.ts';

it('allows for a leader that slows down after all clients have sent their requests', async () => {
  const clients = 64;
  const payment = { kind: 'transfer', to: 99, asset: 'USD', amount: '1' };
  const commands = Array.from({ length: clients }, (_, number) => ({ ...payment, account: number + 1 }));
  const options = { checkpointInterval: 1, windowSlots: 1, clientRetryMs: 2000, requestTimeoutMs: 4000 };
  const run = await runSource({
    version: 1,
    id: 'late-liar',
    protocol: { id: 'pbft', replicas: 4, options },
    network: { delayMs: 0.5 },
    workload: { source: 'inline', commands, clients, everyMs: 0 },
    commands: [{ atMs: 0.1, do: 'behave', replica: 0, as: 'slow-primary', share: 98 }],
    until: { ms: 400_000 },
  });
  expect(violatedVerdicts(run)).toEqual([]);
  expect(run.report.replicas[1].executedSlot).toBe(clients);
});
