/** The time limit of a decision begins only when a delayed message has arrived. */
import { expect, it } from 'vitest';
import { runSource, violatedVerdicts } from '../../../../test/support/runs/lie-runs.ts';

it('waits for a message that was delayed on a slow link, although the link is fast again', async () => {
  const run = await runSource({
    version: 1,
    id: 'late-message',
    seed: 518_558,
    protocol: { id: 'ben-or', replicas: 3 },
    network: { delayMs: { min: 2, max: 4 } },
    commands: [
      { atMs: 0, do: 'link', from: 1, to: 2, delayMs: 700 },
      { atMs: 3, do: 'delay', message: 'r1>2#2', byMs: 700 },
      { atMs: 3, do: 'link', from: 1, to: 2, delayMs: { min: 2, max: 4 } },
      { atMs: 3, do: 'crash', replica: 0 },
    ],
  });
  expect(violatedVerdicts(run)).toEqual([]);
  expect(run.report.verdicts.find(({ property }) => property === 'termination').verdict).toBe('holds');
});
