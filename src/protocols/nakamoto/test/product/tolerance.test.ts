/** Which faults Nakamoto tolerates, in the report and on the page. */

import { expect, it } from 'vitest';
import { goldenWords } from '../../../../../test/support/golden-words.ts';
import { crash, cut, damage, expectBeyond, lie, reportOf } from '../../../../../test/support/runs/faults.ts';
import type { Act } from '../../../../../test/support/runs/lie-runs.ts';
import { faultySummary } from '../../../../core/text/fault-budget.ts';
import { createEngine } from '../../../../engine/engine.ts';

const says = goldenWords();

const mines = (percent: number): Act => ({ do: 'behave', replica: 1, as: 'selfish', percent });

it.each<[string, Act[], string[], number?]>([
  ['three crashes', [crash(1), crash(2), crash(3)], [], 0],
  ['a liar with 49 %', [mines(49)], [], 49],
  ['a liar with 50 %', [mines(50)], ['work'], 50],
  ['two slow liars', [mines(5), { ...mines(5), replica: 2 }], [], 14],
  ['a liar beside one honest miner', [lie, crash(2), crash(3)], ['work'], 50],
  ['a damaged state', [damage], ['damage'], 0],
  ['a cut that has healed', [cut, { do: 'heal', atMs: 2 }], ['cut'], 0],
  ['a client that is cut off', [{ ...cut, from: 'c0' }], [], 0],
  ['a slow link', [{ do: 'link', from: 0, to: 1, delayMs: 251 }], ['delay'], 0],
  ['a slow and a cut link', [{ do: 'link', from: 1, to: 0, delayMs: 251 }, cut], ['cut', 'delay'], 0],
])('beyond the protocol, %s', async (_, acts, kinds, work) => {
  says(await expectBeyond('nakamoto', acts, kinds, work));
});

it.each([
  ['alone', 20_000, ['absence']],
  ['to one that has the chain', 22_000, []],
])('a miner that comes back %s', async (_, atMs, kinds) => {
  const acts = [
    crash(0),
    crash(1),
    crash(2),
    { do: 'recover', replica: 0, atMs: 21_000 },
    { ...crash(3), atMs },
  ];
  const protocol = { id: 'nakamoto', replicas: 4, options: { own: { confirmations: 1, always: true } } };
  const { tolerance } = await reportOf('nakamoto', acts, {
    protocol,
    until: { ms: 23_000, violated: 'progress' },
  });
  expect(tolerance?.beyond.map(({ kind }) => kind)).toEqual(kinds);
  says(tolerance?.because ?? '');
});

it('a false reply that a client believes breaks only an assumption of safety', async () => {
  const acts = [
    { do: 'behave', replica: 1, as: 'garbage-replies' },
    { do: 'delay-all', from: [0, 2, 3], to: 'c0', byMs: 100 },
  ];
  const { guarantees } = await reportOf('nakamoto', acts, { workload: { count: 1 }, until: { ms: 60_000 } });
  expect(guarantees.safety.broken).toEqual([{ kind: 'false-reply', replicas: [1] }]);
  expect(guarantees.liveness.applies).toBe(true);
});

it('the page counts the work of a lying miner', async () => {
  const moved = await createEngine().open({ kind: 'catalogue', id: 'secret-chain' }, 'inline', 30);
  if ('problem' in moved) throw new Error(moved.problem);
  expect(moved.frame.faulty.work).toBeGreaterThan(0);
  says(faultySummary(moved.frame.faulty));
});

const spends = { ...mines(40), as: 'double-spend', also: true };

// With 40 %, a miner is twice as fast as each of the three others.
it.each([
  ['multiply their speeds', [mines(40), spends], ['work'], 57],
  ['add a second copy', [{ do: 'behave', replica: 1, as: 'twin', a: [0], b: [2, 3] }, spends], ['work'], 50],
  ['leave out one that has ended', [mines(40), { do: 'behave', replica: 1, as: 'honest' }, spends], [], 40],
])('combined lies %s', async (_, acts, kinds, work) => {
  await expectBeyond('nakamoto', acts, kinds, work);
});
