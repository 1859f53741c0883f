/** Two bars for beginners: the money of the seller of options, and what it owes or must keep. */
import type { CSSProperties, ReactNode } from 'react';
import { useLabPart } from '../../../../app/store/hooks/use-focus.ts';
import { useUi } from '../../../../app/store/hooks/use-store.ts';
import { furthestReplica } from '../../../../session/frames/furthest.ts';
import { type SellerBars, sellerBarsOf } from '../../model/seller-bars.ts';
import { bookWords } from '../../text/drawings.ts';
import { noMarket, sellerWords as words } from '../../text/figures.ts';
import { changeWords } from '../../text/market.ts';
import { useMarket } from '../panel/use-market.ts';
import { BooksFigure } from './books.tsx';
import './figures.css';
import './seller.css';

export const DebtFigure = (): ReactNode => <Figure hasMargin={false} />;
export const MarginFigure = (): ReactNode => <Figure hasMargin />;

/** The bars have room for this many times the seller's money, so that they keep their scale as they grow. */
const ROOM = 1.5;

function Figure({ hasMargin }: { readonly hasMargin: boolean }): ReactNode {
  const frame = useUi((state) => state.frame);
  const part = useLabPart();
  const { value: market, loading } = useMarket(frame && furthestReplica(frame), null);
  if (!market?.quote) return loading ? <div aria-busy /> : <p>{noMarket}</p>;
  const seller = sellerBarsOf(market);
  // After a default, the options are somebody else's.
  if (seller === null || market.defaults[0]?.closed) return <BooksFigure />;
  return (
    <div className="lent seller flex-column">
      <h2 {...part('price')}>
        {bookWords.price(market.quote.spot)}{' '}
        <small>{changeWords(market.quote.spot, market.priceBefore)}</small>
      </h2>
      <Bars seller={seller} hasMargin={hasMargin} />
    </div>
  );
}

function Bars({
  seller,
  hasMargin,
}: {
  readonly seller: SellerBars;
  readonly hasMargin: boolean;
}): ReactNode {
  const part = useLabPart();
  const { account, cash, debt, margin, isRefused } = seller;
  const needed = hasMargin ? debt + margin : debt;
  const scale = Math.max(ROOM * Number(cash), Number(needed));
  const share = (amount: bigint): string => `${(100 * Number(amount)) / scale}%`;
  const width = (amount: bigint): CSSProperties => ({ width: share(amount) });
  return (
    <div className="seller-bars">
      <strong {...part(`account ${account}`)}>{words.title(seller)}</strong>
      <p>{words.money(cash)}</p>
      <div className="seller-bar">
        <i className="seller-money" style={width(cash)} />
      </div>
      <p>{hasMargin ? words.mustKeep(debt, margin) : words.debt(debt)}</p>
      <div className="seller-bar">
        <i className="seller-debt" style={width(debt)} />
        {hasMargin && <i className="seller-margin" style={width(margin)} />}
        <i className="seller-limit" style={{ left: share(cash) }} />
      </div>
      <b className={needed > cash ? 'is-false' : undefined}>{words.balance(cash - needed, isRefused)}</b>
    </div>
  );
}
