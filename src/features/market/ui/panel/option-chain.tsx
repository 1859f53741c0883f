/**
 * The option chain: a column for each day of expiry, a row for each agreed price, and what the right to buy
 * or to sell costs now. A line marks where the price of bitcoin is.
 */

import { CsvButton } from '../../../../app/parts/export/csv-button.tsx';
import { LinkButton } from '../../../../app/widgets/button.tsx';
import type { ListedOption, MarketPicture } from '../../model/picture.ts';
import { durationWords, usdNumber, wholeUsd } from '../../text/market.ts';
import { optionsCsv } from './tables.ts';

export interface OptionChainProps {
  readonly market: MarketPicture;
  /** The code of the option for which an order is open. */
  readonly chosen: string | null;
  readonly onChoose: (option: ListedOption) => void;
}

export function OptionChain({ market: { series, quote }, chosen, onChoose }: OptionChainProps) {
  if (series.length === 0) return <p className="inset muted">No options are listed yet.</p>;
  const now = quote?.time ?? 0;
  const expiries = [...new Set(series.map(({ expiry }) => expiry))];
  const strikes = [...new Set(series.map(({ strike }) => strike))].sort((a, b) => (a < b ? -1 : 1));
  const above = quote === null ? undefined : strikes.find((strike) => strike > quote.spot);
  const optionAt = (strike: bigint, expiry: number, kind: ListedOption['kind']) =>
    series.find((option) => option.strike === strike && option.expiry === expiry && option.kind === kind);
  return (
    <div className="table-scroll">
      <p>
        A call is the right to buy one bitcoin, and a put is the right to sell one. Prices are in USD. Choose
        one to trade. <CsvButton name="Options" data={() => optionsCsv(series)} />
      </p>
      <table className="table market-chain" aria-label="Option prices">
        <thead>
          <tr>
            <th scope="col" rowSpan={2}>
              strike price
            </th>
            {expiries.map((expiry) => (
              <th key={expiry} scope="colgroup" colSpan={2}>
                {expiry > now ? `in ${durationWords(expiry - now)}` : 'expired'}
              </th>
            ))}
          </tr>
          <tr>
            {expiries.flatMap((expiry) => [
              <th key={`${expiry}c`} scope="col" className="is-number">
                call
              </th>,
              <th key={`${expiry}p`} scope="col" className="is-number">
                put
              </th>,
            ])}
          </tr>
        </thead>
        <tbody>
          {strikes.map((strike) => (
            <tr key={String(strike)} className={strike === above ? 'is-above' : ''}>
              <th scope="row">{wholeUsd(strike)}</th>
              {expiries.flatMap((expiry) =>
                (['call', 'put'] as const).map((kind) => (
                  <td key={`${expiry}${kind}`} className="is-number">
                    <Price option={optionAt(strike, expiry, kind)} chosen={chosen} onChoose={onChoose} />
                  </td>
                )),
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface PriceProps extends Pick<OptionChainProps, 'chosen' | 'onChoose'> {
  readonly option: ListedOption | undefined;
}

/** A press on the price fills in the order. */
function Price({ option, chosen, onChoose }: PriceProps) {
  if (option === undefined) return null;
  const { code, price } = option;
  const face = (
    <>
      {price === null ? '–' : usdNumber(price)} <span className="hint">{code}</span>
    </>
  );
  if (price === null) return face;
  return (
    <LinkButton aria-pressed={code === chosen} onClick={() => onChoose(option)}>
      {face}
    </LinkButton>
  );
}
