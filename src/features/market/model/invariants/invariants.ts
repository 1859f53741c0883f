/**
 * What must hold in every run with a market, besides the conservation of money and equal states. The checks
 * read raw bytes and share no code with the ledger that they judge.
 */

import type { Audited } from '../../../../core/ledger/module.ts';
import { brokenAssumption } from './assumptions.ts';
import { checkNonce, createAuthorityCheck, type VerifyAccount } from './authority.ts';
import { type Breach, type Check, firstOf } from './breach.ts';
import { checkContract, checkCustody } from './custody.ts';
import {
  checkEstateFirst,
  checkLayers,
  checkReserve,
  checkWaterfall,
  findLoss,
  type Loss,
} from './losses.ts';
import { createMarginChecks } from './margins.ts';
import { createEquityOf } from './reference-equity.ts';
import { createRootCheck } from './root.ts';
import { checkSolvency, checkTermination } from './solvency.ts';
import { createStepReader, type TransactionStep } from './step.ts';
import { createRangeCheck, createSumChecks } from './sums.ts';

/** In the order in which people read them. */
export type MarketInvariant =
  | 'custody'
  | 'range'
  | 'positions'
  | 'margin-kept'
  | 'nonces'
  | 'settlement'
  | 'authority'
  | 'prices'
  | 'margins'
  | 'waterfall'
  | 'estate-first'
  | 'layers'
  | 'solvency'
  | 'reserve'
  | 'contracts'
  | 'root';

export interface MarketChecks {
  readonly checks: Readonly<Record<MarketInvariant, Check>>;
  /** Finds a broken assumption of `reserve`, which is no fault of the ledger. */
  readonly assumptions: Check;
}

/** Checks for one run. They remember what they have computed, and no check depends on an earlier one. */
export function createMarketChecks(run: Audited, verify: VerifyAccount): MarketChecks {
  const stepsOf = createStepReader(run);
  const judged =
    (check: (step: TransactionStep) => Breach | null): Check =>
    (execution) =>
      firstOf(stepsOf(execution), check);
  const { positions, settlement } = createSumChecks(run.genesis);
  const equityOf = createEquityOf();
  const { prices, margins, kept } = createMarginChecks(equityOf);
  const checkAuthority = createAuthorityCheck(verify);
  const ofLoss = (check: (loss: Loss) => Breach | null): Check =>
    judged((step) => {
      const loss = findLoss(step, equityOf);
      return loss && check(loss);
    });
  const checks = {
    custody: judged(checkCustody),
    range: createRangeCheck(run.records),
    positions,
    'margin-kept': judged(kept),
    nonces: judged(checkNonce),
    settlement,
    authority: judged((step) => checkAuthority(step) ?? checkTermination(step, equityOf)),
    prices: judged(prices),
    margins: judged(margins),
    waterfall: judged(checkWaterfall),
    'estate-first': ofLoss(checkEstateFirst),
    layers: ofLoss(checkLayers),
    solvency: judged((step) => checkSolvency(step, equityOf)),
    reserve: ofLoss(checkReserve),
    contracts: judged(checkContract),
    root: createRootCheck(),
  };
  return { checks, assumptions: judged((step) => brokenAssumption(step, equityOf)) };
}
