/** The page believes nothing that the judge's worker says, and waits for it only while it works. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { readReports } from '../ui/contained/reports.ts';
import { HEARTBEAT, workerLimits as limits } from '../workers/messages.ts';

const passed = { status: 'passed', summary: 'Fine.', line: null, checks: [], runs: 3 };
const running = { ...passed, status: 'running' };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function listen(signal = new AbortController().signal) {
  const [port, progress] = [{ onmessage: null }, []];
  const result = readReports(port, (judgement) => progress.push(judgement), signal);
  const send = (data) => port.onmessage({ data });
  function sendEachSecond(data, seconds) {
    for (let i = 0; i < seconds; i++) {
      send(data);
      vi.advanceTimersByTime(1_000);
    }
  }
  return { result, progress, send, sendEachSecond };
}

it('passes progress on, and drops what the schema does not name', async () => {
  const { result, progress, send } = listen();
  for (const judgement of [running, passed]) send(JSON.stringify({ ...judgement, more: 1 }));
  expect([...progress, await result]).toEqual([running, passed]);
});

it('keeps a recording through later reports of progress', () => {
  const { progress, send } = listen();
  const recording = { steps: [], values: [], omittedSteps: 2 };
  for (const judgement of [{ ...running, recording }, running]) send(JSON.stringify(judgement));
  expect(progress[1].recording).toEqual(recording);
});

it.each([
  ['a malformed recording', JSON.stringify({ ...passed, recording: { steps: [{}] } })],
  ['an object', passed],
  ['no JSON', '{'],
  ['null', 'null'],
  ['a wrong member', JSON.stringify({ ...passed, line: -1 })],
  ['too much text', JSON.stringify(passed).padEnd(limits.characters + 1)],
])('refuses %s', async (_name, data) => {
  const { result, send } = listen();
  send(data);
  expect((await result).status).toBe('mistake');
});

it('refuses a flood', async () => {
  const { result, send } = listen();
  for (let i = 0; i <= limits.messages; i++) send(HEARTBEAT);
  expect((await result).status).toBe('mistake');
});

it.each([
  [limits.silentSeconds, (_worker, seconds) => vi.advanceTimersByTime(seconds * 1_000)],
  [limits.answerSeconds, (worker, seconds) => worker.sendEachSecond(HEARTBEAT, seconds)],
  [limits.totalSeconds, (worker, seconds) => worker.sendEachSecond(JSON.stringify(running), seconds)],
])('gives up after %i seconds, and no earlier', async (limit, wait) => {
  const statusAfter = async (seconds) => {
    const worker = listen();
    wait(worker, seconds);
    await vi.advanceTimersByTimeAsync(0);
    worker.send(JSON.stringify(passed));
    return (await worker.result).status;
  };
  expect([await statusAfter(limit - 1), await statusAfter(limit)]).toEqual(['passed', 'mistake']);
});

it('counts the time of all jobs of an attempt together', async () => {
  const { signal } = new AbortController();
  for (const status of ['passed', 'mistake']) {
    const job = listen(signal);
    job.sendEachSecond(JSON.stringify(running), limits.totalSeconds / 2);
    await vi.advanceTimersByTimeAsync(0);
    job.send(JSON.stringify(passed));
    expect((await job.result).status).toBe(status);
  }
});

it('says that a busy computer may have caused the end of a wait', async () => {
  const { result } = listen();
  vi.advanceTimersByTime(limits.silentSeconds * 1_000);
  expect((await result).summary).toContain('busy');
});
