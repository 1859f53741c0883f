/** The results that a market adds to those of every ledger. */
import { codesByName, results as common, type TransactionResults } from '../../../core/ledger/codes.ts';

export const results = {
  /** The ledger knows no such series or contract, or a new one has a code that is taken. */
  E_SERIES: { code: 20, reason: 'code unknown or taken' },
  /** The series is not in the phase that this needs. */
  E_PHASE: { code: 21, reason: 'wrong phase' },
  /** The account would hold less than its initial margin. */
  E_MARGIN: { code: 22, reason: 'not enough margin' },
  /** The account may only reduce its risk. */
  E_RESTRICTED: { code: 23, reason: 'account restricted' },
  /** The account does not hold the position. */
  E_NOT_HOLDER: { code: 24, reason: 'not the holder' },
  /** The waterfall may ask for this money, or the house has lent it. */
  E_PLEDGED: { code: 25, reason: 'pledged for the losses of others' },
  /** The clearing house would need more than its cash and the guarantee fund. */
  E_LIQUIDITY: { code: 26, reason: 'the house lacks cash' },
  /** Too few oracles signed the price. */
  E_ORACLE_QUORUM: { code: 30, reason: 'too few oracles' },
  /** The price is not of the next round. */
  E_ORACLE_ROUND: { code: 31, reason: 'wrong oracle round' },
  /** The price moved further than one round allows. */
  E_ORACLE_BAND: { code: 32, reason: 'price moved too far' },
  /** The last certified price is too old. */
  E_STALE: { code: 33, reason: 'price too old' },
  /** The step lies before the contract’s last one. */
  E_TIME: { code: 41, reason: 'step in the past' },
  /** The contract waits for no such input. */
  E_NO_MATCH: { code: 42, reason: 'input not expected' },
  /** The auction is closed, or the bid is not the best. */
  E_BID: { code: 51, reason: 'bid too late or too low' },
  /** The bid demands more than the reserve price of the auction. */
  E_RESERVE: { code: 52, reason: 'demand above the reserve price' },
} as const satisfies TransactionResults;

export const codes = codesByName({ ...common, ...results });
