/** A batch gives one result whatever its thread did before, so the number of threads changes no answer. */
import { afterAll, expect, it } from 'vitest';
import { runBatch } from '../../src/explore/attack/driver/batch.ts';
import { generateBatches } from '../../src/explore/attack/driver/plan.ts';
import { loadFiles, unload } from '../support/cli/custom-protocols.ts';
import { parseQuestion } from '../support/search/question.ts';
import { singleShot } from '../support/slips/files.ts';

afterAll(unload);

/** No lock notices a write that bypasses the methods of a WeakMap. */
const COUNTER = `const calls = new WeakMap();
  const count = () => WeakMap.prototype.set.call(calls, calls, (calls.get(calls) ?? 0) + 1).get(calls);`;
const sent = 'q.broadcast(turn, commit);';

it.each([
  ['an exception', "if (size >= 5) throw new Error('call ' + size);"],
  ['a step that differs when it is checked', 'if (size === 5) return;'],
])('reports %s from hidden state in a used thread as in a new one', { timeout: 120_000 }, async (_, slip) => {
  const counting = singleShot.replace(sent, `const size = count(); ${slip} ${sent}`);
  const { id } = await loadFiles({ 'mine.ts': `${COUNTER}\n${counting}` });
  const [batch] = generateBatches(parseQuestion(`protocol=${id}&method=walk&budget=30`));
  const run = () => runBatch(batch, () => {}).catch((error) => ({ problem: error.message }));
  const inNewThread = await run();
  expect(inNewThread).toHaveProperty('problem');
  expect(await run()).toEqual(inNewThread);
});
