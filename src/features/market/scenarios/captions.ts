/** The captions of the scenarios of the market. The engine loads this file when one of them is opened. */
import type { Commentaries } from '../../../core/scenario/captions.ts';

const closeMargin = {
  on: 'pbft/propose',
  replica: 0,
  times: 3,
  say:
    'The next command sells ten options. ' +
    'The seller is so close to its margin limit that a fraction of a cent changes the result.',
} as const;

const falseTotalSigned = {
  on: 'decided',
  slot: 1,
  say: 'The false total has been signed. Every balance is still correct, so the replicas’ ledgers agree.',
} as const;

export const captions: Commentaries = {
  'trading-day': {
    captions: [
      {
        on: 'start',
        say:
          'Account 1004 will promise to sell ten bitcoins at 66,000 USD each, although it has none. ' +
          'Who pays if the price rises?',
      },
      {
        on: 'decided',
        slot: 126,
        say:
          'Overnight, bitcoin has risen to 78,000 USD. ' +
          'The price is a command in the log, so every replica sees it at the same slot.',
      },
      {
        on: 'decided',
        slot: 127,
        say:
          'Account 1004 fails its margin check. ' +
          'Every replica runs this check on the same ledger, so we do not have to trust any single one.',
      },
      {
        on: 'decided',
        slot: 131,
        say:
          'The positions of account 1004 have been auctioned. ' +
          'Its own money does not cover the loss, so the guarantee fund pays the rest.',
      },
    ],
    conclusion:
      'One trader defaulted, and the other members of the fund paid 35,530.14 USD. ' +
      'All four replicas agree on who paid what.',
  },
  'halted-market': {
    captions: [
      {
        on: 'start',
        say:
          'Account 1002 will promise to buy five bitcoins at 54,000 USD each. ' +
          'The clearing house is safe only while it can react to prices.',
      },
      {
        on: 'crash',
        say:
          'Two of the four replicas are down. The price of bitcoin is falling, but the ledger ' +
          'cannot record that, because nothing can be decided.',
      },
      {
        on: 'decided',
        slot: 7,
        say:
          'The replicas are back, and they record a new price of 38,000 USD. ' +
          'By now it is too late to ask account 1002 for more money.',
      },
    ],
    conclusion:
      'No replica broke a rule, yet 11,461.16 USD is missing. ' +
      'Prices keep moving while a ledger waits, so an outage can cost money.',
  },
  'lying-oracles': {
    captions: [
      {
        on: 'start',
        say:
          'Three oracles report the price of bitcoin. ' +
          'The ledger uses the median of their reports, and all replicas are honest.',
      },
      {
        on: 'decided',
        slot: 4,
        say:
          'Two oracles report 43,000 USD instead of 60,000. ' +
          'The replicas agree on that price, because they cannot know that it is false.',
      },
      {
        on: 'decided',
        slot: 5,
        say: 'At the false price, account 1002 fails its margin check. Its positions will be sold.',
      },
    ],
    conclusion:
      'The true price is back, but account 1002 has lost 50,834.02 USD. ' +
      'Consensus makes replicas agree on their input, even when it is false.',
  },
  'ledger-prices-of-firefox': {
    captions: [
      {
        on: 'start',
        say:
          'R1, R2 and R3 price options in floating point, as Firefox does. ' +
          'R0 computes with whole numbers.',
      },
      closeMargin,
    ],
    conclusion:
      'The same command gave two different results. ' +
      'Agreeing on the order only helps if every replica computes in exactly the same way.',
  },
  'ledger-prices-of-chromium': {
    captions: [
      {
        on: 'start',
        say:
          'R1, R2 and R3 price options in floating point, as Chromium does. ' +
          'R0 computes with whole numbers.',
      },
      closeMargin,
    ],
    conclusion:
      'The same command gave two different results. ' +
      'Agreeing on the order only helps if every replica computes in exactly the same way.',
  },
  'ledger-two-browsers': {
    captions: [
      {
        on: 'start',
        say:
          'All replicas price options in floating point. ' +
          'Two of them compute as Firefox does, and two as Chromium does.',
      },
      {
        on: 'pbft/propose',
        replica: 0,
        times: 3,
        say:
          'The next command sells ten options. The two prices differ by a millionth of a USD, which ' +
          'is enough to change the result of the margin check.',
      },
    ],
    conclusion:
      'The replicas are split two against two. ' +
      'No state can get three signatures, so the ledger will stop even though nobody lies.',
  },
  'ledger-margin-by-order': {
    captions: [
      {
        on: 'start',
        say:
          'R1, R2 and R3 add up an account’s positions in a different order from R0. ' +
          'The margin that they compute depends on that order.',
      },
      {
        on: 'pbft/propose',
        replica: 0,
        times: 8,
        say:
          'Account 4 asks to withdraw 40,000 USD. ' +
          'Does it have to keep 28,205 USD as margin, or 64,956 USD?',
      },
    ],
    conclusion:
      'R0 allows the withdrawal, but the others refuse it. ' +
      'A result must never depend on the order of a table in memory.',
  },
  'ledger-signature-unchecked': {
    captions: [
      { on: 'start', say: 'R1, R2 and R3 do not check who has signed a payment.' },
      {
        on: 'pbft/propose',
        replica: 0,
        say: 'Account 2 tries to take 1,000 USD from account 1. It has signed the payment with its own key.',
      },
    ],
    conclusion:
      'Three replicas have the same bug, so they outvote the correct one. ' +
      'Replication does not protect against a bug that most replicas share.',
  },
  'ledger-nonce-unchecked': {
    captions: [
      { on: 'start', say: 'R1, R2 and R3 do not check nonces, the numbers that make each payment unique.' },
      {
        on: 'pbft/propose',
        replica: 0,
        times: 2,
        say: 'Account 1 has paid 400 USD. Now account 2 sends the same signed payment again.',
      },
    ],
    conclusion:
      'The signature is genuine, so the payment is executed twice. ' +
      'Only a check of the nonce would have shown that it was a copy.',
  },
  'ledger-own-clock': {
    captions: [
      {
        on: 'start',
        say: 'R1, R2 and R3 read their own clocks, which are one, two and three seconds ahead.',
      },
      {
        on: 'pbft/propose',
        replica: 0,
        times: 3,
        say:
          'Account 1 buys an option two seconds before it expires. ' +
          'Will every replica think that the option is still valid?',
      },
    ],
    conclusion:
      'The replicas disagree on whether the option has expired, because their clocks differ. ' +
      'The time must come from the log, like any other input.',
  },
  'ledger-settled-again': {
    captions: [
      { on: 'start', say: 'R1, R2 and R3 forget to delete a position that they have paid out.' },
      {
        on: 'pbft/propose',
        replica: 0,
        times: 8,
        say: 'Accounts 1 and 2 have each won 14,000 USD. Account 2 now collects its money.',
      },
    ],
    conclusion:
      'Account 2 has been paid, but it still has its claim. ' +
      'If it asks again, nothing will be left for account 1.',
  },
  'ledger-rounded-up': {
    captions: [
      { on: 'start', say: 'R1, R2 and R3 round in favour of both sides of a trade.' },
      {
        on: 'pbft/propose',
        replica: 0,
        times: 3,
        say:
          'The first trade is proposed. ' +
          'Watch the state hashes, because the difference will be too small to see in a balance.',
      },
    ],
    conclusion:
      'The trade created 0.000002 USD that nobody paid in. ' +
      'To find such a bug, we have to add up all the money in the ledger.',
  },
  'ledger-old-price': {
    captions: [
      {
        on: 'start',
        say:
          'R1, R2 and R3 do not check how old the latest price is. ' +
          'Account 4 is going to sell ten options.',
      },
      {
        on: 'pbft/propose',
        replica: 0,
        times: 26,
        say:
          'The price has not been updated for more than twenty commands. ' +
          'Now account 4 asks to withdraw 18,000 USD.',
      },
    ],
    conclusion:
      'Three replicas allowed the withdrawal on the basis of an old price. ' +
      'If bitcoin has risen since then, others will have to cover the loss.',
  },
  'ledger-nonce-kept': {
    captions: [
      { on: 'start', say: 'R1, R2 and R3 do not use up the nonce of a payment that they refuse.' },
      { on: 'pbft/propose', replica: 0, say: 'Account 1 wants to pay 400 USD, but it has only 100 USD.' },
    ],
    conclusion:
      'The payment is refused, but its signature stays valid. ' +
      'Anybody can send it again when the money is there.',
  },
  'ledger-no-reserve': {
    captions: [
      { on: 'start', say: 'R1, R2 and R3 accept any bid in an auction. Accounts 1 and 4 work together.' },
      {
        on: 'pbft/propose',
        replica: 0,
        times: 7,
        say:
          'The positions of account 4 are being auctioned. ' +
          'A fair price for taking them over is 63,552 USD, but account 1 demands 200,000.',
      },
    ],
    conclusion:
      'Others had to pay for a trader who had enough money. ' +
      'An auction needs a reserve price, or a lone bidder can demand any amount.',
  },
  'ledger-safer-at-any-price': {
    captions: [
      {
        on: 'start',
        say:
          'R1, R2 and R3 allow any trade that reduces a margin shortfall. ' +
          'Accounts 1 and 4 work together to exploit this.',
      },
      {
        on: 'pbft/propose',
        replica: 0,
        times: 6,
        say:
          'Account 4 buys back seven options. ' +
          'They are worth 6,355 USD each, but it pays its partner 14,500.',
      },
    ],
    conclusion:
      'The partner now has the money, and account 4 is left with the debts. ' +
      'Even a trade that reduces risk must leave the account solvent.',
  },
  'ledger-total-only': {
    captions: [
      {
        on: 'start',
        say:
          'R1, R2 and R3 sign a false total of what the clearing house owes. ' +
          'To hide this, they put different neighbouring accounts into each trader’s proof.',
      },
      falseTotalSigned,
    ],
    conclusion:
      'All of the protocol’s guarantees still hold. ' +
      'A trader can only notice the fraud by checking the proof of the total.',
  },
  'ledger-signed-sums': {
    captions: [
      {
        on: 'start',
        say:
          'R1, R2 and R3 sign a false total of what the clearing house owes. ' +
          'They invent an account that owes the rest.',
      },
      falseTotalSigned,
    ],
    conclusion:
      'All of the protocol’s guarantees still hold. ' +
      'A trader can only notice the fraud by checking that no sum in the proof is negative.',
  },
};
