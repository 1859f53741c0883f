/** A caption can wait for a command that the trace holds as a `submit`. */
import { expect, it } from 'vitest';
import { WrittenMoments } from '../../../src/session/captions/written-moments.ts';
import { pageSession, runTo, scenarioFrom } from '../../support/pages.ts';

const commands = [
  { atMs: 1500, do: 'read', account: 1 },
  { atMs: 2000, do: 'members', set: [{ replica: 2, weight: 0 }] },
];

it.each([
  ['submit', 1500],
  ['read', 1500],
  ['members', 2000],
])('shows a caption on %s at %i ms', async (on, atMs) => {
  const protocol = { id: 'raft', replicas: 3 };
  const scenario = scenarioFrom({
    protocol,
    workload: { count: 1 },
    commands,
    captions: [{ on, say: 'Now.' }],
  });
  const run = await runTo(pageSession({ scenario, commands: [] }), 1000);
  const times = new WrittenMoments(run, scenario)
    .cursors()
    .map((from) => run.recording.slice(from - 1, from)[0]?.at);
  expect(times).toEqual([atMs * 1000]);
});
