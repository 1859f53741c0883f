/** The traders' books at the playhead, beside the option's value or the waterfall, with the last command. */
import type { ReactNode } from 'react';
import { useLabPart } from '../../../../app/store/hooks/use-focus.ts';
import { useUi } from '../../../../app/store/hooks/use-store.ts';
import { furthestReplica } from '../../../../session/frames/furthest.ts';
import { type AccountSummary, booksOf } from '../../model/day.ts';
import { soldOptionsOf } from '../../model/drawings.ts';
import type { Default } from '../../model/picture.ts';
import { resultWords } from '../../text/commands.ts';
import { roleName, roleWords, bookWords as words } from '../../text/drawings.ts';
import { footWords, holderWords, noMarket } from '../../text/figures.ts';
import { changeWords, roundUsd } from '../../text/market.ts';
import { useMarket } from '../panel/use-market.ts';
import { ValueChart } from '../parts/value-chart.tsx';
import { Waterfall } from '../parts/waterfall.tsx';
import './figures.css';

export const BooksFigure = (): ReactNode => <Figure hasWaterfall={false} />;
export const WaterfallFigure = (): ReactNode => <Figure hasWaterfall />;

function Figure({ hasWaterfall }: { readonly hasWaterfall: boolean }): ReactNode {
  const frame = useUi((state) => state.frame);
  const part = useLabPart();
  const { value: market, loading } = useMarket(frame && furthestReplica(frame), null);
  if (frame === null || !market?.quote) return loading ? <div aria-busy /> : <p>{noMarket}</p>;
  const holders = frame.replicas.filter(({ root }) => root === market.root).map(({ id }) => id);
  const down = frame.replicas.filter(({ status }) => status === 'crashed').map(({ id }) => id);
  const {
    last,
    accounts,
    quote,
    defaults: [sale],
  } = market;
  const sold = hasWaterfall || sale?.closed ? null : soldOptionsOf(market);
  return (
    <div className="lent flex-column">
      <h2 {...part('price')}>
        {words.price(quote.spot)} <small>{changeWords(quote.spot, market.priceBefore)}</small>
      </h2>
      {sold ? (
        <ValueChart sold={sold} />
      ) : (
        (hasWaterfall || sale?.closed) && <Waterfall market={market} depth={5} />
      )}
      <ul className="lent-cards" aria-label={words.accounts}>
        {booksOf(market).map((books) => (
          <Trader key={books.account} books={books} sale={sale} />
        ))}
      </ul>
      <p className="muted">
        {last && footWords(last, market)} <b>{last && resultWords(last, accounts)}</b>{' '}
        {down.length > 0 && holders.length > 0 && holderWords(holders, down)}
      </p>
    </div>
  );
}

function Trader({
  books,
  sale,
}: {
  readonly books: AccountSummary;
  readonly sale: Default | undefined;
}): ReactNode {
  const { account, cash, worth, margin } = books;
  const shares = sale?.closed ? sale.bill.payers.flatMap((payer) => payer.shares) : [];
  const pays = shares.reduce((sum, share) => (share.account === account ? sum + share.amount : sum), 0n);
  return (
    <li {...useLabPart()(`account ${account}`)}>
      <strong>{roleName(books, sale)}</strong>
      <small className="lent-aside">{roleWords(books)}</small>
      <p>
        {words.has} {roundUsd(cash)}
      </p>
      {worth > 0n && (
        <p>
          {words.isOwed} {roundUsd(worth)}
        </p>
      )}
      {worth < 0n && (
        <p>
          {words.owes} {roundUsd(-worth)}
        </p>
      )}
      {-worth > cash ? (
        <b className="is-false">{words.lacks(-worth - cash)}</b>
      ) : (
        worth < 0n && margin > 0n && <p>{words.margin(margin)}</p>
      )}
      {pays > 0n && <b>{words.pays(pays)}</b>}
    </li>
  );
}
