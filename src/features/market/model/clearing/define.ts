/** Operations of a market. Their rules need the tick, and a pricer for positions. */
import type { FieldDraft } from '../../../../core/kernel/operation.ts';
import {
  defineOperation,
  type Encoded,
  type LedgerOperation,
  type OperationValues,
  type Works,
} from '../../../../core/ledger/operation.ts';
import type { Pricer } from '../margin/pricer.ts';

export interface MarketContext {
  readonly tick: bigint;
  readonly pricer: Pricer;
}

export type MarketOperation = LedgerOperation<MarketContext>;

export function defineMarketOperation<Fields extends readonly FieldDraft[], Event extends object>(
  encoded: Encoded<Fields>,
  works: Works<OperationValues<Fields>, Event, MarketContext>,
): MarketOperation {
  return defineOperation(encoded, works);
}
