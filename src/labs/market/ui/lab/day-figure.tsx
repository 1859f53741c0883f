/** The traders' books beside the waterfall: who has what, who owes what, and who pays what is missing. */
import { sentenceCase } from '../../../../core/text/names.ts';
import { type Books, booksOf } from '../../model/day.ts';
import type { Default, Market } from '../../model/picture.ts';
import type { PlayedMarket } from '../../service/played.ts';
import { billWords, dayWords, roleWords } from '../../text/day.ts';
import { changeWords, payerWords, roundUsd } from '../../text/market.ts';

interface DayFigureProps {
  readonly market: Market;
  readonly run: PlayedMarket;
  /** The default as it ends. Before that, only the sizes of its layers are shown. */
  readonly end: Default;
}

export function DayFigure({ market, run, end }: DayFigureProps) {
  const all = run.steps.flatMap((step) => booksOf(step.market));
  const most = Math.max(...all.flatMap(({ cash, worth }) => [Number(cash), Math.abs(Number(worth))]));
  const spot = market.quote?.spot ?? 0n;
  const change = changeWords(spot, market.priceBefore);
  return (
    <div className="lab-panel day">
      <section aria-label={dayWords.accounts}>
        <h2>
          {dayWords.price(spot)} {change !== null && <small>{change}</small>}
        </h2>
        {booksOf(market).map((books) => (
          <Trader key={books.account} books={books} most={most} />
        ))}
      </section>
      <Waterfall now={market.defaults[0]} end={end} />
    </div>
  );
}

function Trader({ books, most }: { readonly books: Books; readonly most: number }) {
  const { account, cash, worth } = books;
  const bar = (name: string, amount: bigint, look: string) => (
    <p className={`day-bar ${look}`}>
      <span>{name}</span> <i style={{ width: `${(60 * Number(amount)) / most}%` }} /> {roundUsd(amount)}
    </p>
  );
  return (
    <div className={books.isDefaulted || -worth > cash ? 'day-trader is-short' : 'day-trader'}>
      <p>
        <strong>{dayWords.trader(account)}</strong> {roleWords(books)}
      </p>
      <div>
        {bar(dayWords.has, cash, 'is-cash')}
        {worth < 0n && bar(dayWords.owes, -worth, 'is-debt')}
        {worth > 0n && bar(dayWords.isOwed, worth, 'is-claim')}
      </div>
    </div>
  );
}

function Waterfall({ now, end }: { readonly now: Default | undefined; readonly end: Default }) {
  const { payers } = (now ?? end).bill;
  const most = Math.max(
    ...[...payers, ...end.bill.payers].flatMap(({ has, pays }) => [Number(has), Number(pays)]),
  );
  const width = (amount: bigint) => ({ width: `${(100 * Number(amount)) / most}%` });
  return (
    <section
      className={now?.closed === null ? 'day-fall is-open' : 'day-fall'}
      aria-label={dayWords.waterfall}
    >
      <h2>{billWords(now)}</h2>
      <ol>
        {payers.map(({ who, has, pays }, place) => {
          const paid = now === undefined ? 0n : pays;
          return (
            <li key={who} className={`is-${who}`}>
              <span>
                {place + 1}. {sentenceCase(payerWords(who, end.account))}
              </span>
              <b>{paid > 0n && roundUsd(paid)}</b>
              <span className="day-layer">
                {has > 0n && <i style={width(has)} />}
                {paid > 0n && <i className="is-paid" style={width(paid)} />}
              </span>
            </li>
          );
        })}
      </ol>
    </section>
  );
}
