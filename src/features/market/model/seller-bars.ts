/** What the seller of options has and must keep, for the figures `debt` and `margin`. */
import { booksOf } from './day.ts';
import type { MarketPicture } from './picture.ts';

export interface SellerBars {
  readonly account: number;
  readonly options: bigint;
  readonly cash: bigint;
  readonly debt: bigint;
  readonly margin: bigint;
  /** True if the amounts are those after a sale that the ledger has just refused. */
  readonly isRefused: boolean;
}

/** Of the first trader who owes something for one series of options; null if there is none. */
export function sellerBarsOf(market: MarketPicture): SellerBars | null {
  const seller = booksOf(market).find(({ worth, positions }) => worth < 0n && positions.length === 1);
  const [position] = seller?.positions ?? [];
  if (seller === undefined || position === undefined) return null;
  const sold = -position.quantity;
  const options = sold + countRefusedOptions(market, seller.account);
  // Debt and margin grow in proportion to the options, and a sale brings in as much as it adds to the debt.
  const debt = (-seller.worth * options) / sold;
  const margin = (seller.margin * options) / sold;
  const cash = seller.cash + debt + seller.worth;
  return { account: seller.account, options, cash, debt, margin, isRefused: options > sold };
}

function countRefusedOptions({ last }: MarketPicture, seller: number): bigint {
  const row = last?.row;
  const isRefusedSale = last?.refused?.code === 'E_MARGIN' && row?.kind === 'trade' && row.seller === seller;
  return isRefusedSale ? BigInt(String(row.quantity)) : 0n;
}
