/** What a false operator publishes, and which traders notice. */
import { describe, expect, it } from 'vitest';
import { commitments } from '../../../../../test/support/vectors.ts';
import {
  type Fraud,
  inventDebt,
  showLargest,
  signedRule,
  soundRule,
  totalRule,
} from '../../model/proofs/false-operator.ts';

const vector = commitments().maxwell_flaw;
const balances = vector.balances.map(BigInt);

function whoAccepts({ traders }: Fraud): readonly boolean[] {
  return traders.map(({ accepts }) => accepts);
}

describe('the largest balance as the total', () => {
  it('convinces everybody where a node binds only the total', () => {
    const fraud = showLargest(balances, totalRule);
    expect(fraud.owed).toBe(BigInt(vector.honest_total));
    expect(fraud.root.sums.cash).toBe(BigInt(vector.fraud_root_total));
    expect(fraud.root.hash).toBe(vector.fraud_root);
    expect(
      fraud.traders.map(({ balance, proof }, user) => ({
        user,
        own: Number(balance),
        sib: proof.siblings.map(({ hash, sums }, level) => ({
          side: (user >> level) % 2 === 1 ? 'L' : 'R',
          hash,
          sum: Number(sums.cash),
        })),
      })),
    ).toEqual(vector.views);
    expect(whoAccepts(fraud)).toEqual([true, true, true, true]);
  });

  it('convinces only the one with that balance where a node binds both sums', () => {
    const fraud = showLargest(balances, soundRule);
    expect(fraud.root.sums.cash).toBe(40n);
    expect(whoAccepts(fraud)).toEqual([false, false, false, true]);
  });

  it('works for any number of traders', () => {
    const fraud = showLargest([5n, 9n, 9n, 1n, 0n, 3n, 8n], totalRule);
    expect(fraud.root.sums.cash).toBe(9n);
    expect(whoAccepts(fraud)).not.toContain(false);
  });
});

describe('an invented debt', () => {
  it('lowers the total where sums may be below zero', () => {
    const fraud = inventDebt(balances, 60n, signedRule);
    expect([fraud.owed, fraud.root.sums.cash]).toEqual([100n, 40n]);
    expect(whoAccepts(fraud)).toEqual([true, true, true, true]);
  });

  it('is refused by each trader who sees it', () => {
    expect(whoAccepts(inventDebt(balances, 60n, soundRule))).toEqual([false, false, false, false]);
  });

  it('is seen only by its neighbour if that one has more', () => {
    const fraud = inventDebt([...balances, 100n], 60n, soundRule);
    expect([fraud.owed, fraud.root.sums.cash]).toEqual([200n, 140n]);
    expect(whoAccepts(fraud)).toEqual([true, true, true, true, false]);
  });
});
