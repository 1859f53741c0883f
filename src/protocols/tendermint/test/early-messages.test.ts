/** A replica is not blamed for an early message that its quota did not let it keep. */
import { expect, it } from 'vitest';
import { runWritten } from '../../../../test/support/runs/written.ts';

it('lets a leader propose anew if the proposal of the polka was pushed out', async () => {
  const { report, sent } = await runWritten({
    protocol: { id: 'tendermint', replicas: 4, options: { quota: 2 } },
    workload: { count: 2, everyMs: 1 },
    commands: [
      { atMs: 0, do: 'delay-all', type: 'PRECOMMIT', from: [0, 3], to: 2, byMs: 150 },
      { atMs: 0, do: 'drop-all', type: 'PRECOMMIT', from: 1, to: 2 },
      { atMs: 35, do: 'lift' },
      { atMs: 35, do: 'drop-all', type: 'PRECOMMIT', from: 0 },
      { atMs: 35, do: 'drop-all', type: 'STATUS' },
    ],
    until: { ms: 800 },
  });
  const last = sent.findLast(({ message }) => message.type === 'PROPOSAL');
  expect(last.message).toMatchObject({ slot: 2, round: 1, validRound: -1 });
  expect(report.verdicts.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
});
