/** Deliver stops once while a replica that was away is sent what it has missed. */
import { expect, it } from 'vitest';
import { DELIVER } from '../../support/app/narrated.ts';
import { checkTold, cutOff, deliverAll, openLog } from '../../support/narration/log-runs.ts';

const isSupply = ({ facts }) => facts.some(({ kind }) => kind === 'supply');

it.each([
  ['tendermint-first', 3, [0, 1, 2]],
  ['first-light', 3, [0, 1, 2]],
  ['simplex-first', 3, [0, 1, 2]],
  ['paxos-first', 2, undefined],
])('%s: shows what R%i is sent after a crash, and the votes that prove it', async (id, replica, voters) => {
  const log = await openLog(id, [{ do: 'crash', replica }]);
  expect((await deliverAll(log)).filter(isSupply)).toEqual([]);
  await log.act({ do: 'recover', replica });
  const captions = await deliverAll(log);
  expect(captions.filter(isSupply)).toHaveLength(1);
  const [{ frame, facts, to }, next] = captions;
  expect(facts[0]).toMatchObject({ kind: 'supply', others: [replica], because: { has: 0 } });
  expect(frame.replicas[replica].glyph.executedSlot).toBe(0);
  const { parts, isRoutine } = frame.narration.reason;
  expect(isRoutine).toBeUndefined();
  expect(parts.find(({ form }) => form === 'count')?.voters).toEqual(voters);
  expect(checkTold(log, [captions[0], next])).toEqual([]);
  for (const _ of captions.slice(1)) await log.move({ ...DELIVER, back: true });
  expect(log.now().frame.cursor).toBe(to);
});

it('stops in the same way after a partition', async () => {
  const log = await openLog('first-light', [cutOff(3)]);
  await deliverAll(log);
  await log.act({ do: 'heal' });
  expect((await deliverAll(log)).filter(isSupply)).toHaveLength(1);
});

it('shows the blocks that a miner is sent, and gives their work as the proof', async () => {
  const log = await openLog('nakamoto-log', [{ do: 'crash', replica: 3 }]);
  await deliverAll(log);
  await log.act({ do: 'recover', replica: 3 });
  const supplies = (await deliverAll(log)).filter(isSupply);
  expect(supplies.map(({ facts }) => facts[0].others)).toEqual([[3]]);
  expect(supplies[0].frame.narration.sentences[1]).toContain('proof of work');
});
