/** One form for simulated time wherever the page and the engine speak of it: milliseconds with separators. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { delayText, inMs, inTenths } from '../../../src/app/format/names.ts';
import { describeGoal, goalWords } from '../../../src/app/store/state/goals.ts';
import { fill } from '../../../src/core/text/fill.ts';

it('has separators, and no zeros at its end', () => {
  for (const [us, text] of [
    [0, '0 ms'],
    [12_500, '12.5 ms'],
    [711_989_812, '711,989.812 ms'],
    [1_000_000, '1,000 ms'],
  ] as const) {
    expect(inMs(us)).toBe(text);
  }
  expect(inTenths(711_989_812)).toBe('711,989.8 ms');
  expect(inTenths(20_000)).toBe('20.0 ms');
  expect(delayText(10, 1500.5)).toBe('10 – 1,500.5 ms');
  expect(delayText(20, 20)).toBe('20 ms');
  expect(describeGoal({ kind: 'time', target: 2_000_000 })).toBe('2,000 ms');
  expect(describeGoal({ kind: 'view-change' })).toContain('view change');
  expect(describeGoal({ kind: 'view-change' }, 'epoch')).toContain('epoch');
  expect(goalWords({ kind: 'view-change' }, null, 'epoch')).toContain('epoch');
  expect(fill('{block} with {requests:request}', { block: 'ab'.repeat(32), requests: 1 })).toBe(
    'abab with 1 request',
  );
  expect(fill('a child of {parent}', { parent: '0'.repeat(64) })).toBe('a child of 0000');
  expect(fill('{requests:request} of {requests}', { requests: 2 })).toBe('2 requests of 2');
  expect(fill('Nothing in {timeoutMs} ms at slot {slot}.', { timeoutMs: 1250.5, slot: 1250 })).toBe(
    'Nothing in 1,250.5 ms at slot 1250.',
  );
});

it('is written by these functions and nowhere by hand', () => {
  const features = ['course', 'practice', 'proofs', 'situations', 'teaching', 'workshop'].map(
    (id) => `features/${id}`,
  );
  const folders = ['app', 'core/run', 'core/sim', 'engine', 'explore', 'session', ...features].map(
    (folder) => `src/${folder}`,
  );
  const byHand = folders
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`),
    )
    .filter((file) => /\.tsx?$/.test(file) && !/\b(test|cli)\b/.test(file))
    .filter((file) => /\$\{[^}]*\/ 1_?000[^}]*\} ms/.test(readFileSync(file, 'utf8')));
  expect(byHand).toEqual([]);
});
