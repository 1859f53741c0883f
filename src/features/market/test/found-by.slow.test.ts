/** The bar's search knows the field's names for this lab's subject. */
import { expect, it } from 'vitest';
import { search } from '../../../../test/support/app/search.ts';

it.each([
  ['contract', '#/contracts'],
  ['smart contract', '#/terms/smart-contract'],
  ['derivatives', '#/terms/derivative'],
  ['options clearing', '#/terms/clearing'],
  ['option pricing', '#/terms/option'],
  ['settlement', '#/terms/settlement'],
  ['collateral', '#/terms/collateral'],
  ['solvency', '#/collateral'],
  ['proof of reserves', '#/collateral'],
  ['proof of collateral', '#/collateral'],
  ['counterparty risk', '#/terms/counterparty-risk'],
  ['DeFi', '#/terms/smart-contract'],
  ['write a contract', '#/contracts'],
  ['payoff', '#/contracts'],
  ['Black-Scholes', '#/contracts/call'],
  ['SPAN', '#/terms/margin'],
])('"%s" leads to %s', (typed, hash) => {
  expect(search(typed)[0]?.hash).toBe(hash);
});
