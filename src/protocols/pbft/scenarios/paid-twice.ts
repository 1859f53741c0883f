/** A fork in money: the same bitcoin reaches two accounts. */
import type { ScenarioSource } from '../../../core/scenario/schema.ts';

export const paidTwice: ScenarioSource = {
  version: 1,
  id: 'paid-twice',
  title: 'One bitcoin pays two people',
  story: [
    'Account 1 has one bitcoin. It sends the same bitcoin to account 2 and to account 3.',
    'R0 and R1 lie together. R2 hears of the first payment first, and R3 of the second.',
    'On R2, account 2 has the bitcoin, and on R3, account 3. One of them loses it.',
  ],
  protocol: { id: 'pbft', replicas: 4 },
  network: { delayMs: { min: 20, max: 20 } },
  workload: {
    opening: [{ account: 1, asset: 'BTC', amount: '1' }],
    commands: [2, 3].map((to) => ({
      kind: 'transfer',
      account: 1,
      to,
      asset: 'BTC',
      amount: '1',
      nonce: 0,
    })),
    clients: 2,
    everyMs: 0,
  },
  commands: [
    { atMs: 0, do: 'behave', replica: 0, as: 'collude', with: [1], a: [2], b: [3] },
    { atMs: 0, do: 'behave', replica: 1, as: 'collude', with: [0], a: [2], b: [3] },
  ],
  until: { quiet: true, ms: 20_000, violated: 'agreement' },
  expect: { verdicts: { agreement: 'violated', 'state-root': 'violated', evidence: 'holds' } },
};
