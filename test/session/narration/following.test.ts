/** Captions and Deliver keep to the replica or the payment that the user follows. */
import { expect, it } from 'vitest';
import { DELIVER } from '../../support/app/narrated.ts';
import { checkTold, cutOff, deliverAll, openLog, queued } from '../../support/narration/log-runs.ts';

const headlines = (captions) => captions.map(({ facts }) => facts[0]?.kind);

it('keeps to a replica that misses a checkpoint, and still stops for faults', async () => {
  const log = await openLog('pbft-log', [cutOff(3), ...queued(3)], { replica: 3 });
  const before = await deliverAll(log, 2);
  expect(headlines(before)).toContain('checkpoint');
  await log.act({ do: 'heal' });
  const after = await deliverAll(log);
  expect(headlines(after)).toEqual(['transfer', 'restored']);
  expect(after.map(({ frame }) => frame.subject.replica)).toEqual([3, 3]);
  expect(checkTold(log, [...before, ...after])).toEqual([]);

  await log.move({ kind: 'start' });
  expect(headlines(await deliverAll(log))).toContain('command');
});

it('follows a payment whose entry is overwritten into its later slot', async () => {
  const log = await openLog('raft-log');
  await deliverAll(log);
  await log.act(cutOff(2, 3), { do: 'pay', to: 2 });
  const { id: client, request } = log.now().frame.clients.find((one) => one.request?.state === 'waiting');
  const apart = await deliverAll(log, 8);
  await log.act({ do: 'heal' });
  await log.follow({ client, timestamp: request.timestamp });
  const healed = await deliverAll(log);
  const [first] = apart.flatMap(({ facts }) => facts).filter(({ kind }) => kind === 'proposal');
  const told = healed.map(({ facts }) => facts[0]);
  expect(told[0].because.case).toBe('overwritten');
  const decision = told.find(({ kind }) => kind === 'decision');
  expect(decision.values).toEqual([first.message.digest]);
  expect(decision.slot).toBeGreaterThan(first.message.slot);
  expect(checkTold(log, healed)).toEqual([]);
});

it('passes the turns of a chain’s leaders, and Back finds the same stops', async () => {
  const log = await openLog('hotstuff-log', queued(2), { client: 'c0', timestamp: 3 });
  const captions = await deliverAll(log);
  expect(headlines(captions)).not.toContain('leader');
  expect(headlines(captions)).toContain('decision');
  expect(checkTold(log, captions)).toEqual([]);
  for (const { from } of captions.slice(1).toReversed()) {
    await log.move({ ...DELIVER, back: true });
    expect(log.now().frame.cursor).toBe(from);
  }
});

it('changes neither a local view nor plain rounds, and refuses what is not there', async () => {
  const [plain, log] = [await openLog('pbft-log'), await openLog('pbft-log', [], { replica: 3 })];
  for (const page of [plain, log]) {
    await page.move({ kind: 'round' });
    await page.engine.setLocalView(1, page.now().frame.cursor);
    await page.move(DELIVER);
  }
  expect(log.now().frame).toEqual(plain.now().frame);
  expect(await log.engine.follow({ replica: 9 }, 0)).toHaveProperty('problem');
  expect(await log.engine.follow({ client: 'c99', timestamp: 1 }, 0)).toHaveProperty('problem');
});
