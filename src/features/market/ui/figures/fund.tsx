/** Each member's share of the guarantee fund below the waterfall, and the requests that decided who pays. */
import type { ReactNode } from 'react';
import { useLabPart } from '../../../../app/store/hooks/use-focus.ts';
import { useUi } from '../../../../app/store/hooks/use-store.ts';
import { furthestReplica } from '../../../../session/frames/furthest.ts';
import { booksOf, fundRequests, fundShares } from '../../model/day.ts';
import { commandWords, resultWords } from '../../text/commands.ts';
import { roleName, waterfallTitle } from '../../text/drawings.ts';
import { fundWords, noMarket } from '../../text/figures.ts';
import { useMarket } from '../panel/use-market.ts';
import { Waterfall } from '../parts/waterfall.tsx';
import './figures.css';

export function FundFigure(): ReactNode {
  const part = useLabPart();
  const frame = useUi((state) => state.frame);
  const { value: market, loading } = useMarket(frame && furthestReplica(frame), null);
  if (market === null) return loading ? <div aria-busy /> : <p>{noMarket}</p>;
  const names = new Map(booksOf(market).map((books) => [books.account, roleName(books, market.defaults[0])]));
  const requests = fundRequests(market);
  return (
    <div className="lent flex-column">
      <h2>{waterfallTitle}</h2>
      <Waterfall market={market} />
      <ul className="lent-cards" aria-label={fundWords.title}>
        {fundShares(market).map(({ account, share, lost }) => (
          <li key={account} {...part(`account ${account}`)}>
            <strong>{names.get(account)}</strong>
            <p>{fundWords.share(share)}</p>
            {lost > 0n && <b>{fundWords.loses(lost)}</b>}
          </li>
        ))}
      </ul>
      {requests.length > 1 && (
        <ol>
          {requests.map((request) => (
            <li key={request.slot}>
              <b>{fundWords.slot(request.slot)}</b> {commandWords(request, market)}{' '}
              {request.refused !== null && <b>{resultWords(request, market.accounts)}</b>}
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}
