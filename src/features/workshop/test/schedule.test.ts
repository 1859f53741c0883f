/** The judgement does not depend on the number of threads, or on which of them is fastest. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { readStage } from '../../../../test/support/workshop.ts';
import { judgeOnThreads } from '../schedule.ts';
import { timedOut } from '../workers/messages.ts';

const request = { stage: readStage(1).text, search: true };
const parts = 6;
const passed = { status: 'passed', summary: '', line: null, checks: [], runs: 10 };
const failed = (summary) => ({ ...passed, status: 'failed', summary, runs: 3 });
const died = timedOut('an answer', 10);

/** Later parts end sooner. */
function createThread(results) {
  return async (part, onProgress) => {
    if (part === null) return { ...passed, runs: 0, parts };
    onProgress({ ...passed, status: 'running', runs: 1 });
    for (let turn = 0; turn < 3 ** (parts - part); turn++) await nextTurn();
    return results[part] ?? passed;
  };
}

describe.each([1, 2, 3])('%i threads', (count) => {
  function judge(results) {
    const thread = createThread(results);
    return judgeOnThreads(
      request,
      thread,
      () => Array(count - 1).fill(Promise.resolve(thread)),
      () => {},
    );
  }

  it('count the runs of all parts', async () => {
    expect(await judge({})).toMatchObject({ status: 'passed', runs: 60 });
  });

  it('report the earliest attack', async () => {
    const judged = await judge({ 1: failed('early'), 2: failed('late'), 3: died });
    expect(judged).toMatchObject({ status: 'failed', summary: 'early', runs: 13 });
  });

  it('give no pass if a worker dies in any part', async () => {
    for (let part = 0; part < parts; part++) expect(await judge({ [part]: died })).toEqual(died);
  });
});

it('does the work of helpers that do not start', async () => {
  const startHelpers = () => [Promise.reject(new Error('no frame')), new Promise(() => {})];
  const judged = await judgeOnThreads(request, createThread({ 5: failed('last') }), startHelpers, () => {});
  expect(judged).toMatchObject({ status: 'failed', runs: 53 });
});
