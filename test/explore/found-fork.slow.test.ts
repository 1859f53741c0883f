/** The sandbox plays a fork that the search has found to its end, and tells it truly. */
import { expect, it } from 'vitest';
import { axisUnit } from '../../src/app/timeline/diagram-data.ts';
import { firstScenarios, sandbox } from '../support/app/sandbox.ts';
import { ask } from '../support/rule-run.ts';

async function watchFork(protocol, replicas, own) {
  const { run } = await ask({ protocol, replicas, own, goal: 'fork' });
  const page = await sandbox(firstScenarios[0]);
  await page.press(page.engine.open({ kind: 'json', value: run.session }, 'inline'));
  const captions = [page.caption().words];
  while (captions.length < 100 && (await page.play(1)) === 1) captions.push(page.caption().words);
  expect(page.now().stopped.property).toBe('agreement');
  return { ...page.now(), run, captions, last: page.caption().words };
}

it.each([
  ['pbft', 4, { commitQuorum: 2 }, [2, 3, 1]],
  ['tendermint', 4, { precommitQuorum: 2 }, [2, 3, 1]],
  ['raft', 3, { replicationQuorum: 1 }, [1, 2, 0]],
  ['paxos', 3, { acceptances: 1 }, [1, 2, 0]],
])('shows the groups of the proof in %s among %i with %j', async (protocol, replicas, own, sizes) => {
  const { frame, info, run, captions, last } = await watchFork(protocol, replicas, own);
  const { parts, outcome } = frame.narration.reason;
  const [{ first, second, shared, liars }] = parts;
  expect([first.members.length, second.members.length, shared.length]).toEqual(sizes);
  expect(shared).toEqual(liars);
  expect(last).toContain(outcome);
  expect(captions.join(' ')).not.toMatch(/silent|says nothing|\b[0-9a-f]{4}\b/);
  expect(frame.at / axisUnit(info)).toBeCloseTo(5, 0);
  expect(run.session.session.scenario.names.accounts[1]).toBe('Alice');
});

it('shows no groups where two leaders of one term cause the fork', async () => {
  const { frame, last } = await watchFork('raft', 3, { electionQuorum: 1 });
  expect(frame.narration.reason.parts.map(({ form }) => form)).not.toContain('quorums');
  expect(last).not.toContain('quorums');
});

it('sets the acceptances beside the promises in a prepared fork of Paxos too', async () => {
  const page = await sandbox('paxos-disjoint');
  await page.play();
  const [{ second, shared }] = page.now().frame.narration.reason.parts;
  expect([second.value, shared]).toEqual([undefined, []]);
});
