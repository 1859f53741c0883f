/**
 * Mistakes that can be planted in the ledger of some replicas (src/features/market/application-bugs.md). How
 * each one works is in flaws.ts, which loads only for runs that have one.
 */
import type { ApplicationBug } from '../../../../core/kernel/operation.ts';

/** Mistakes in the execution of transactions. */
export const executionBugs: readonly ApplicationBug[] = [
  {
    id: 'prices-of-firefox',
    title: 'M1: prices are computed in floating point, by Firefox',
    why: 'Browsers round such numbers differently. Whole numbers have one result everywhere.',
  },
  {
    id: 'prices-of-chromium',
    title: 'M1: prices are computed in floating point, by Chromium',
    why: 'Browsers round such numbers differently. Whole numbers have one result everywhere.',
  },
  {
    id: 'margin-by-order',
    title: 'M2: the margin depends on the order in which positions are added up',
    why: 'A replica that was restored lists its positions in another order than one that was not.',
  },
  {
    id: 'signature-unchecked',
    title: 'M3: signatures are not checked',
    why: 'Anybody can then pay with the money of others.',
  },
  {
    id: 'nonce-unchecked',
    title: 'M4: nonces are not checked',
    why: 'A payment that is sent twice is then paid twice.',
  },
  {
    id: 'own-clock',
    title: 'M5: each replica asks its own clock whether an option has expired',
    why: 'Clocks differ. The time of the last price is the same for all.',
  },
  {
    id: 'settled-again',
    title: 'M6: what a winner is owed is not deleted when it is paid',
    why: 'Whoever is settled twice is then paid twice, with the money of other winners.',
  },
  {
    id: 'rounded-up',
    title: 'M7: each trade rounds in favour of both accounts',
    why: 'Money appears, one smallest unit at a time.',
  },
  {
    id: 'old-price',
    title: 'M10: the age of a price is not checked',
    why: 'Traders can then take out money that they owe since the price has moved.',
  },
  {
    id: 'nonce-kept',
    title: 'M12: a refused transaction does not use up its nonce',
    why: 'Anybody can then send it again when it would succeed.',
  },
  {
    id: 'no-reserve',
    title: 'M13: the auction has no reserve price',
    why: 'The only bidder can then demand all that the waterfall holds.',
  },
  {
    id: 'safer-at-any-price',
    title: 'M14: a trade counts as safer if the margin falls by more than the equity',
    why: 'An account in trouble can then overpay a partner, and leave its debts to the others.',
  },
];

/** With those that leave the state right, and only publish a false total of it (false-totals.ts). */
export const bugs: readonly ApplicationBug[] = [
  ...executionBugs,
  {
    id: 'total-only',
    title: 'M8: the tree of what is owed binds only totals, so each trader is shown other neighbours',
    why: 'The largest balance passes for the sum of all. Only “Check” in the market notices.',
  },
  {
    id: 'signed-sums',
    title: 'M9: an invented account with debts lowers the total of what is owed',
    why: 'Half of the money could be gone. Only “Check” in the market notices.',
  },
];
