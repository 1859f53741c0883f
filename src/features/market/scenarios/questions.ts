/** The questions that the runs of the market answer. */
import type { Questions } from '../../../core/scenario/questions.ts';

const FALSE_TOTAL =
  'Three replicas sign a total that admits at most half of what the clearing house owes. Every balance is ' +
  'right, so no verdict is violated.';

export const questions: Questions = {
  'trading-day': {
    questions: ['Who pays when a trader defaults?', 'What is the guarantee fund of a clearing house for?'],
    moment: { on: 'decided', nth: 3 },
  },
  'halted-market': {
    questions: ['What happens to a market while its ledger is halted?', 'Can a loss of liveness cost money?'],
  },
  'lying-oracles': {
    questions: ['What if the price oracles lie?', 'Does consensus make the input of a ledger true?'],
  },
  'ledger-prices-of-firefox': {
    questions: ['Why must a replicated state machine avoid floating point?'],
  },
  'ledger-prices-of-chromium': {
    questions: ['What if some replicas compute a price in floating point, and another in whole numbers?'],
  },
  'ledger-two-browsers': {
    questions: ['What if all replicas use floating point, but on different platforms?'],
  },
  'ledger-margin-by-order': {
    questions: ['What if a result depends on the order in which a replica iterates over a table?'],
  },
  'ledger-signature-unchecked': {
    questions: [
      'What if the replicas do not check the signature of a payment?',
      'Does replication protect against a bug that most replicas share?',
    ],
  },
  'ledger-nonce-unchecked': {
    questions: ['Why does a payment need a nonce?', 'What is a replay attack?'],
    answer:
      'Anybody who has seen a signed payment can send it again, and its signature is still genuine. Only ' +
      'the nonce shows that it is a copy. Three replicas do not compare nonces here, and pay 400 USD twice.',
  },
  'ledger-nonce-kept': {
    questions: ['Why must a refused payment use up its nonce?'],
  },
  'ledger-own-clock': {
    questions: ['Why may a replica not read its own clock when it executes a command?'],
  },
  'ledger-settled-again': {
    questions: ['What if a position is not deleted after its settlement?'],
  },
  'ledger-rounded-up': {
    questions: ['Can rounding create money in a ledger?'],
  },
  'ledger-old-price': {
    questions: ['Why must a withdrawal be refused when the last price is stale?'],
  },
  'ledger-no-reserve': {
    questions: ['Why does the auction of a defaulter’s positions need a reserve price?'],
  },
  'ledger-safer-at-any-price': {
    questions: ['May an account that lacks margin make any trade that reduces its risk?'],
  },
  'ledger-total-only': {
    questions: ['Why must a proof of liabilities commit to the sums of both children of a node?'],
    answer:
      `${FALSE_TOTAL} If a node commits only to its total, each trader can be shown other neighbours ` +
      'that add up to it.',
  },
  'ledger-signed-sums': {
    questions: ['Why may a proof of liabilities not contain a negative balance?'],
    answer: `${FALSE_TOTAL} An invented account with a negative balance hides the rest.`,
  },
};
