/** A read that goes to one replica alone. */
import { expect, it } from 'vitest';
import { raftReadIndex, readUnconfirmed } from '../../src/protocols/raft/scenarios/reads.ts';
import { sandbox } from '../support/app/sandbox.ts';

/** R0 is cut off and still leads term 1, while R1 has committed a payment. Returns the reader 2 s later. */
async function readAt(to: number, { protocol, network, workload, commands, bugs }) {
  const cut = commands.slice(0, 1);
  const file = {
    version: 1,
    id: 'deposed',
    protocol,
    network,
    workload,
    commands: cut,
    ...(bugs && { bugs }),
  };
  const page = await sandbox(file);
  const moveTo = (target: number) =>
    page.press(page.engine.move(page.now().frame.cursor, { kind: 'time', target }));
  await moveTo(850_000);
  await page.act([{ do: 'read', account: 1, to }]);
  await moveTo(2_850_000);
  const { client } = page.session.run.session.interventions[0];
  return { page, client, request: page.now().frame.clients[client].request };
}

it('a deposed Raft leader never answers, but the new one does', async () => {
  const deposed = await readAt(0, raftReadIndex);
  expect(deposed.client).toBeGreaterThan(0);
  expect(deposed.request.state).toBe('waiting');
  expect((await readAt(1, raftReadIndex)).request.state).not.toBe('waiting');
});

it('a deposed leader that skips the confirmation returns a stale balance', async () => {
  const { page } = await readAt(0, readUnconfirmed);
  expect(page.now().frame.broken?.property).toBe('raft/linearizable');
});

it('refuses a read for a replica that does not exist', async () => {
  const page = await sandbox('first-light');
  const answer = await page.engine.intervene(page.now().frame.cursor, { do: 'read', account: 1, to: 9 });
  expect(answer.problem).toContain('9');
});
