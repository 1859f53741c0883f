/** Captions: the stories of the market. */
import type { Commentaries } from '../../../../core/scenario/captions.ts';

export const stories: Commentaries = {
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
          'Every replica computes that from the same ledger, so nobody has to be trusted with it.',
      },
      {
        on: 'decided',
        slot: 131,
        say:
          'The auction of 1004’s positions is over. ' +
          'Its own money was not enough, and the guarantee fund pays the rest.',
      },
    ],
    conclusion:
      'One trader failed, and the others in the fund paid 35,530.14 USD. ' +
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
          'Two of four replicas are down. Nothing can be decided, not even a new price. ' +
          'Outside, bitcoin falls.',
      },
      {
        on: 'decided',
        slot: 7,
        say:
          'The replicas are back, and decide the first new price: 38,000 USD. ' +
          'It is too late to ask account 1002 for more money.',
      },
    ],
    conclusion:
      'No replica did anything wrong, and 11,461.16 USD are missing. ' +
      'In a market, waiting is not always safe.',
  },
  'lying-oracles': {
    captions: [
      {
        on: 'start',
        say: 'Three oracles report the price of bitcoin, and the middle one counts. All replicas are honest.',
      },
      {
        on: 'decided',
        slot: 4,
        say:
          'Two oracles say 43,000 USD instead of 60,000. The replicas agree on that price: ' +
          'they cannot know that it is false.',
      },
      {
        on: 'decided',
        slot: 5,
        say: 'At the false price, account 1002 fails its margin check. Its positions will be sold.',
      },
    ],
    conclusion:
      'The true price is back, and account 1002 has lost 50,834.02 USD. Consensus makes replicas agree. ' +
      'It does not make their input true.',
  },
};
