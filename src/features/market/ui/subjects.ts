/** The subjects that lead to this lab in the search. */
import type { Subject } from '../../../protocols/about.ts';

export const subjects: readonly Subject[] = [
  {
    title: 'Margin calls and the default waterfall',
    also: [
      'margin',
      'clearing house',
      'CCP',
      'default fund',
      'liquidation',
      'auction',
      'oracle',
      'collateral',
    ],
    hash: '#/market',
    says: 'Move the price in the market lab, and see whose money covers a trader’s loss.',
  },
  {
    title: 'Solvency',
    also: [],
    hash: '#/collateral',
    says: 'In the proof of collateral, a clearing house shows that it owns at least as much as it owes.',
  },
  {
    title: 'Proof of reserves',
    also: [],
    hash: '#/collateral',
    says: 'In the proof of collateral, each trader checks that the signed total includes its balance.',
  },
  {
    title: 'Write a contract',
    also: ['contract editor', 'payoff', 'payoff diagram', 'call', 'put', 'escrow', 'profit and loss'],
    hash: '#/contracts',
    says: 'Compose a contract from payments, and see what each side gains at every price.',
  },
  {
    title: 'Black–Scholes',
    also: ['volatility', 'premium', 'option price'],
    hash: '#/contracts/call',
    says: 'The contract editor prices an option with this formula, at the volatility that you choose.',
  },
];
