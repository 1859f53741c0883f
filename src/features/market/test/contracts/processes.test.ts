/**
 * The ready-made processes are terms of src/features/market/test/vectors/contracts.json, whose traces
 * vectors.test.ts runs.
 */
import { expect, it } from 'vitest';
import { dollar } from '../../model/contracts/payoff.ts';
import { purchase, securedLoan } from '../../model/contracts/processes.ts';
import { termOf } from '../support/contracts.ts';
import { contracts } from '../support/vectors.ts';

const { terms } = contracts();

const funded = 1100n;

it('are the terms of the vectors', () => {
  const bought = { asset: dollar, price: 500_000_000n, funded, accepted: 2000n, decided: 2200n };
  expect(purchase(bought)).toEqual(terms.escrow_arbiter && termOf(terms.escrow_arbiter));
  const loan = securedLoan({
    collateral: 100_000_000n,
    principal: 40_000_000_000n,
    repayment: 41_000_000_000n,
    soldAt: 48_000_000_000n,
    secured: funded,
    lent: 1200n,
    due: 3000n,
  });
  expect(loan).toEqual(terms.collateralised_loan && termOf(terms.collateralised_loan));
});
