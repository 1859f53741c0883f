/** The lock that keeps the offline copy waiting. */
import { expect, it, vi } from 'vitest';
import { connect } from '../../src/session/threads/connect.ts';

it('is taken once for a series of calls to a worker, and released when they end', async () => {
  const log: string[] = [];
  const request = async (name, _options, until) => {
    log.push(`take ${name}`);
    await until();
    log.push('release');
  };
  vi.stubGlobal('navigator', { locks: { request } });
  vi.useFakeTimers();
  const worker = Object.assign(new EventTarget(), { postMessage() {} });
  const { calls } = connect({ name: 'the engine', startWorker: () => worker });
  for (const series of [1, 2]) {
    for (let call = 0; call < 27; call++) {
      void calls.tryLie();
      await vi.advanceTimersByTimeAsync(100);
    }
    expect(log).toEqual(['take quorumscope playing']);
    await vi.runAllTimersAsync();
    expect(log.splice(0), `series ${series}`).toEqual(['take quorumscope playing', 'release']);
  }
  vi.useRealTimers();
});
