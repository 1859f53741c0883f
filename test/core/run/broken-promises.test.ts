/** Which violations were promised, and which have an excuse. */
import { expect, it } from 'vitest';
import { findBrokenPromises } from '../../../src/core/run/broken-promises.ts';

const met = { applies: true };
const lapsed = { applies: false };
const unsafe = (property: string, event = 5) => ({ property, kind: 'always', verdict: 'violated', event });
const stalled = (kind: string) => ({
  ...unsafe('progress'),
  kind: 'eventually',
  stall: { causes: [{ kind }] },
});
const behind = { ...stalled('cut'), property: 'catch-up', event: 9 };

it.each([
  ['a tolerated crash', [stalled('crashed')], {}, ['progress']],
  ['a wait within its time', [{ ...stalled('crashed'), verdict: 'pending' }], {}, []],
  ['lapsed liveness', [stalled('crashed'), unsafe('agreement')], { liveness: lapsed }, ['agreement']],
  [
    'liars who can deceive a client',
    [unsafe('client-sound'), unsafe('prefix')],
    { safety: lapsed },
    ['prefix'],
  ],
  ['bad luck', [stalled('chance')], {}, []],
  ['liars who may stall it', [stalled('lied')], { liveness: { ...met, onlyProbable: true } }, []],
  ['a deaf leader, and its consequence', [stalled('heartbeats'), behind], {}, []],
  ['a deaf candidate', [stalled('candidate')], {}, []],
  ['an excused fork before a stall', [unsafe('agreement'), behind], { agreement: lapsed }, []],
  ['an excused fork after a stall', [unsafe('agreement', 10), behind], { agreement: lapsed }, ['catch-up']],
  ['a fork among miners', [unsafe('agreement'), unsafe('state-root')], { work: 0 }, []],
  ['different states of miners without a fork', [unsafe('state-root')], { work: 0 }, ['state-root']],
])('judges %s', (_, verdicts, { work, ...changed }, expected) => {
  const guarantees = { safety: met, agreement: met, liveness: met, ...changed };
  const broken = findBrokenPromises({ verdicts, guarantees, tolerance: { work } });
  expect(broken.map(({ property }) => property)).toEqual(expected);
});
