/** What the lesson "Why three deep" says about the cost of a lost view, on runs of both its protocols. */
import { expect, it } from 'vitest';
import { runSource } from '../../../../test/support/runs/lie-runs.ts';

/** The signed TIMEOUTs in all messages of one payment, when the first leader is down. */
async function timeoutsOf(protocol: object, replicas: number) {
  const { sent } = await runSource({
    version: 1,
    id: 'lost-view',
    protocol: { ...protocol, replicas },
    network: { delayMs: 10 },
    workload: { count: 1 },
    commands: [{ atMs: 0, do: 'crash', replica: 0 }],
  });
  const counts: Record<string, number> = {};
  for (const { message } of sent) {
    const inside = JSON.stringify(message).match(/"type":"TIMEOUT"/g)?.length ?? 0;
    if (inside > 0) counts[message.type] = (counts[message.type] ?? 0) + inside;
  }
  return counts;
}

it.each([7, 10])('among %i replicas, only the TC in the proposal sets Jolteon apart', async (n) => {
  const hotstuff = await timeoutsOf({ id: 'hotstuff', options: { own: { viewsPerLeader: 1 } } }, n);
  const jolteon = await timeoutsOf({ id: 'jolteon' }, n);
  const quorum = n - (n - 1) / 3;
  expect(hotstuff).toEqual({ TIMEOUT: (n - 1) ** 2, TC: quorum * (n - 1) ** 2 });
  expect(jolteon).toEqual({ ...hotstuff, PROPOSE: quorum * (n - 1) });
});
