/** The margin status at its boundaries, and the deadline of a call. */
import { describe, expect, it } from 'vitest';
import type { AccountStatus } from '../../../../core/ledger/state/account.ts';
import { statusAfter } from '../../model/clearing/checks.ts';

const needed = { maintenance: 100n, initial: 125n };
const normal: AccountStatus = { kind: 'normal' };
const called: AccountStatus = { kind: 'called', deadline: 10n };

describe('status after a check in tick 7', () => {
  it.each<[equity: bigint, after: AccountStatus]>([
    [125n, normal],
    [124n, { kind: 'restricted' }],
    [100n, { kind: 'restricted' }],
    [99n, called],
    [50n, called],
    [49n, { kind: 'liquidated' }],
    [-1n, { kind: 'liquidated' }],
  ])('equity %d of 125 and 100', (equity, after) => {
    expect(statusAfter(equity, needed, normal, 7n)).toEqual(after);
  });
});

describe('a called account', () => {
  it('keeps its deadline and is liquidated there', () => {
    expect(statusAfter(99n, needed, called, 9n)).toEqual(called);
    expect(statusAfter(99n, needed, called, 10n)).toEqual({ kind: 'liquidated' });
  });

  it('is free again with its maintenance margin, also at the deadline', () => {
    expect(statusAfter(100n, needed, called, 10n)).toEqual({ kind: 'restricted' });
    expect(statusAfter(125n, needed, called, 10n)).toEqual(normal);
  });

  it('gets a new deadline with the next call', () => {
    expect(statusAfter(99n, needed, { kind: 'restricted' }, 20n)).toEqual({ kind: 'called', deadline: 23n });
  });
});
