/**
 * Plants mistakes in the ledger of one replica (list.ts names them). Each one replaces a part from outside,
 * so that the ledger's own code knows nothing of them.
 */
import { amountEnd, parseUnits } from '../../../../core/kernel/amount.ts';
import type { Application } from '../../../../core/kernel/application.ts';
import { extendRules } from '../../../../core/ledger/ledger-rules.ts';
import type { PlantBugs } from '../../../../core/ledger/module.ts';
import { createMarket } from '../clearing/market.ts';
import { codes } from '../codes.ts';
import type { MarginCover } from '../margin/bounds.ts';
import { createPricer, type Pricer } from '../margin/pricer.ts';
import { requirement } from '../margin/requirement.ts';
import { scenarios } from '../margin/scenarios.ts';
import { optionPrices, priceUnits } from '../pricing/black-scholes.ts';
import { ceilDivide, larger } from '../pricing/fixed-point.ts';
import { flawedOperations } from './operations.ts';

/**
 * Prices of calls that two browsers computed in floating point, for a bug that no single engine can show. The
 * formula takes the normal distribution from Abramowitz and Stegun, 7.1.26, with an interest rate of 5 %.
 * Spot, strike, volatility, days until expiry, and the price in Firefox 153 and in Chromium 156.
 */
export const recordedPrices: readonly (readonly [string, string, string, number, bigint, bigint])[] = [
  ['57378.87', '69500', '0.46', 139, 2939907560n, 2939907559n],
  ['46031.76', '50500', '0.86', 76, 5655946775n, 5655946774n],
  ['57697.86', '41500', '0.78', 175, 21127629294n, 21127629295n],
  ['61919.76', '60000', '0.38', 70, 5391279259n, 5391279258n],
  ['48895.11', '43500', '0.6', 26, 6511056571n, 6511056572n],
  ['77955.9', '53000', '1.07', 20, 25517115791n, 25517115792n],
  ['61822.98', '46500', '0.62', 31, 15744127592n, 15744127593n],
  ['53102.64', '61500', '1.05', 80, 7607106114n, 7607106115n],
  ['47003.79', '73500', '0.79', 158, 3446348109n, 3446348110n],
  ['68795.71', '60500', '0.75', 119, 16120187802n, 16120187801n],
  ['61162.29', '72000', '0.7', 13, 469512516n, 469512515n],
  ['47996.49', '69500', '1.14', 33, 1433087427n, 1433087428n],
  ['41669.24', '50000', '1.18', 83, 6658068041n, 6658068040n],
  ['42616.38', '57500', '1.19', 93, 5916716874n, 5916716875n],
  ['62108.12', '50500', '0.94', 92, 17648141946n, 17648141945n],
  ['48179.24', '70000', '1.09', 49, 2216085807n, 2216085806n],
  ['79928.81', '78000', '0.81', 101, 14784250637n, 14784250638n],
  ['67915.42', '59500', '0.38', 50, 9577998368n, 9577998369n],
  ['63619.96', '45000', '0.67', 175, 22597852777n, 22597852778n],
  ['55800.68', '46500', '0.59', 118, 12922344623n, 12922344622n],
];

const interest = 5n * 10n ** 16n;

/** What contracts are worth in the eyes of a replica with these bugs. */
export function flawedPricer(bugs: readonly string[], replica: number): Pricer {
  const engine = (['firefox', 'chromium'] as const).find((name) => bugs.includes(`prices-of-${name}`));
  const margin = bugs.includes('margin-by-order') ? marginByOrder(replica) : undefined;
  return {
    ...createPricer(engine && pricesOf(engine), margin),
    ...(bugs.includes('no-reserve') && { maxReward: () => amountEnd }),
    ...(bugs.includes('safer-at-any-price') && { isSafer: isSaferAtAnyPrice }),
  };
}

/** Forgets that the account must stay solvent. */
function isSaferAtAnyPrice(was: MarginCover, is: MarginCover): boolean {
  return is.maintenance < was.maintenance && is.equity - is.maintenance >= was.equity - was.maintenance;
}

export const plantBugs: PlantBugs = (build, bugs, replica) => (rules) => {
  const market = createMarket(flawedPricer(bugs, replica), flawedOperations(bugs, replica));
  const unchecked = [
    ...(bugs.includes('signature-unchecked') ? [codes.E_AUTH] : []),
    ...(bugs.includes('nonce-unchecked') ? [codes.E_NONCE] : []),
  ];
  const ledger = build(extendRules(rules, { ...market, unchecked }));
  return bugs.includes('nonce-kept') ? keepingNonces(ledger) : ledger;
};

/** Forgets everything that a refused transaction did, also that it used its nonce. */
function keepingNonces(ledger: Application): Application {
  const sift = (...[state, slot, operations]: Parameters<Application['execute']>) => {
    const kept: string[] = [];
    const receipts = operations.map((operation) => {
      const receipt = ledger.execute(state, slot, [...kept, operation]).receipts.at(-1) ?? '';
      // An unreadable transaction takes the place of a refused one, and changes no account.
      kept.push(ledger.readReceipt(receipt)?.code === codes.OK ? operation : '');
      return receipt;
    });
    return { kept, receipts };
  };
  return {
    ...ledger,
    execute(state, slot, operations) {
      const { kept, receipts } = sift(state, slot, operations);
      return { state: ledger.execute(state, slot, kept).state, receipts };
    },
    statesIn: (state, slot, operations) => ledger.statesIn(state, slot, sift(state, slot, operations).kept),
  };
}

/**
 * A margin that depends on the order in which positions are added up: what a hedge gains counts only against
 * losses that were added before it. Even replicas have the order of the series. Odd ones were restored from a
 * snapshot once, and have the reverse.
 */
function marginByOrder(replica: number): typeof requirement {
  return (book, quote, pricer) => {
    const right = requirement(book, quote, pricer);
    const ordered = replica % 2 === 0 ? book : book.toReversed();
    const losses = scenarios.map(({ divisor }, index) => {
      const loss = ordered.reduce((sum, { series, quantity }) => {
        const gain = quantity * (pricer.value(series, quote).gains[index] ?? 0n);
        return larger(0n, sum - gain);
      }, 0n);
      return ceilDivide(loss / divisor, priceUnits);
    });
    const maintenance = losses.reduce(larger, right.maintenance);
    const uncovered = larger(0n, maintenance - larger(0n, right.optionValue));
    return { ...right, losses, maintenance, initial: maintenance + ceilDivide(uncovered, 4n) };
  };
}

/** Prices in floating point, where two browsers recorded them. All other prices are right. */
function pricesOf(engine: 'firefox' | 'chromium'): typeof optionPrices {
  const calls = new Map(
    recordedPrices.map(([spot, strike, volatility, days, firefox, chromium]) => {
      const values = [spot, strike, volatility].map((value) => parseUnits(value, 18));
      return [[...values, interest, 86_400 * days].join(), engine === 'firefox' ? firefox : chromium];
    }),
  );
  return (terms) => {
    const { spot, strike, volatility, rate, seconds } = terms;
    const call = calls.get([spot, strike, volatility, rate, seconds].join());
    const prices = optionPrices(terms);
    return call === undefined ? prices : { ...prices, call: call * priceUnits };
  };
}
