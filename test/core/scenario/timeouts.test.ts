/** Timeouts by replica and as ranges, a GST without Δ, and a request for one replica, as files give them. */
import { expect, it } from 'vitest';
import { runWritten } from '../../support/runs/written.ts';

const pbft = (requestTimeoutMs) => ({ protocol: { id: 'pbft', replicas: 4, options: { requestTimeoutMs } } });
const row = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '1' };

it('the replica with the shortest timeout gives up on the leader first', async () => {
  const commands = [{ atMs: 0, do: 'crash', replica: 0 }];
  const { sent, report } = await runWritten({ ...pbft([400, 400, 100, 250]), commands });
  const changes = sent.filter(
    ({ message, to, resend }) => message.type === 'VIEW-CHANGE' && to === 0 && !resend,
  );
  expect(changes.slice(0, 2)).toMatchObject([
    { from: 2, sentAt: 410_000 },
    { from: 3, sentAt: 560_000 },
  ]);
  expect(report.clients.accepted).toBe(1);
});

it.each([[[]], [[1, 2, 3, 4, 5]], [[100, 0]], [{ min: 1, max: 2 }]])(
  'the timeout %j is refused',
  async (time) => {
    await expect(runWritten(pbft(time))).rejects.toThrow('/protocol/options/requestTimeoutMs');
  },
);

it('a GST alone makes the network slow before it', async () => {
  const { sent, report } = await runWritten({ network: { delayMs: 10, gst: { atMs: 2000 } } });
  expect(report.gst).toMatchObject({ atMs: 2000, deltaMs: 10 });
  expect(report.gst.stableBefore).toBeUndefined();
  expect(sent.some(({ sentAt, dueAt }) => dueAt - sentAt > 400_000)).toBe(true);
});

it('the report says when a GST changes no delay', async () => {
  const { report } = await runWritten({ network: { gst: { atMs: 2000, deltaMs: 20 } } });
  expect(report.gst.stableBefore).toBe(true);
});

it('a request for a crashed replica reaches no other, and violates no guarantee', async () => {
  const commands = [
    { atMs: 0, do: 'crash', replica: 1 },
    { atMs: 0, do: 'submit', row, to: 1 },
  ];
  const { sent, report } = await runWritten({ workload: { count: 0 }, commands });
  const receivers = sent.filter(({ from }) => from === 'c0').map(({ to }) => to);
  expect(receivers.length).toBeGreaterThan(1);
  expect([...new Set(receivers)]).toEqual([1]);
  expect(report.verdicts.find(({ property }) => property === 'progress').verdict).toBe('pending');
});

it('a request for a replica that does not exist is refused', async () => {
  await expect(runWritten({ commands: [{ atMs: 0, do: 'submit', row, to: 4 }] })).rejects.toThrow(
    '/commands/0/to',
  );
});
