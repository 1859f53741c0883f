/**
 * All accounts of a replica's ledger. A bar shows how much of what an account has is needed as security for
 * its promises: a full bar means that it is called for more.
 */

import { CsvButton } from '../../../../app/parts/export/csv-button.tsx';
import { Term } from '../../../../app/parts/term.tsx';
import { LinkButton } from '../../../../app/widgets/button.tsx';
import { sentenceCase } from '../../../../core/text/names.ts';
import type { OptionPosition, Trader } from '../../model/picture.ts';
import { inUsd, marketTerms, promiseWords, roundUsd, statusMeanings } from '../../text/market.ts';
import { accountsCsv } from './tables.ts';

interface AccountsTableProps {
  readonly accounts: readonly Trader[];
  /** The time of the last price. */
  readonly now: number;
  /** Null before the first price. */
  readonly chosen: number | null;
  readonly onChoose: (account: number) => void;
}

export function AccountsTable({ accounts, now, chosen, onChoose }: AccountsTableProps) {
  return (
    <div className="table-scroll">
      <table className="table market-accounts">
        <caption className="visually-hidden">Accounts</caption>
        <thead>
          <tr>
            <th scope="col">account</th>
            <th scope="col">
              <Meaning of="options" />
            </th>
            <th scope="col" className="is-number">
              cash
              <Unit />
            </th>
            <th scope="col" className="is-number">
              <Meaning of="equity" />
              <Unit />
            </th>
            <th scope="col" className="is-number">
              <Meaning of="margin" />
              <Unit />
            </th>
            <th scope="col">
              <Meaning of="in use" />
            </th>
            <th scope="col">status</th>
          </tr>
        </thead>
        <tbody>
          {accounts.map((trader) => (
            <Row
              key={trader.account}
              trader={trader}
              now={now}
              isChosen={trader.account === chosen}
              onChoose={onChoose}
            />
          ))}
        </tbody>
      </table>
      <CsvButton name="Accounts" data={() => accountsCsv(accounts)} />
    </div>
  );
}

/** Left out where there is no room for it. */
function Unit() {
  return <span className="market-unit">, USD</span>;
}

function Meaning({ of }: { readonly of: keyof typeof marketTerms }) {
  return <Term word={of} meaning={marketTerms[of]} />;
}

interface RowProps {
  readonly trader: Trader;
  readonly now: number;
  readonly isChosen: boolean;
  readonly onChoose: (account: number) => void;
}

function Row({ trader, now, isChosen, onChoose }: RowProps) {
  const { account, positions, cash, equity, maintenance, deadline } = trader;
  const status = shownStatus(trader);
  return (
    <tr className={isChosen ? 'is-chosen' : ''}>
      <th scope="row">
        <LinkButton aria-pressed={isChosen} onClick={() => onChoose(account)}>
          {account === 0 ? 'clearing house' : account}
        </LinkButton>
      </th>
      <td className="market-held">
        {positions.map((position) => (
          <Term
            key={position.option.code}
            word={positionText(position)}
            meaning={sentenceCase(promiseWords(account, position, now))}
          />
        ))}
      </td>
      <Money amount={cash} />
      <Money amount={equity} />
      <Money amount={maintenance === 0n ? null : maintenance} />
      <td>{maintenance > 0n && <NeededBar trader={trader} />}</td>
      <td className={status === 'normal' ? undefined : 'is-alarm'}>
        {status === 'normal' ? status : <Term word={status} meaning={statusMeanings[status]} />}
        {deadline !== undefined && ` until command ${deadline}`}
      </td>
    </tr>
  );
}

/** Only a check changes the status in the ledger, so "normal" can be out of date. */
export function shownStatus(trader: Trader): Trader['status'] | 'unchecked' {
  return trader.status === 'normal' && neededShare(trader) > 1 ? 'unchecked' : trader.status;
}

/** Whole dollars; the tooltip is exact. */
function Money({ amount }: { readonly amount: bigint | null }) {
  return (
    <td className="is-number" title={amount === null ? undefined : inUsd(amount)}>
      {amount === null ? '–' : roundUsd(amount)}
    </td>
  );
}

/** "−10 C66" */
function positionText({ option, quantity }: OptionPosition): string {
  return `${String(quantity).replace('-', '−')} ${option.code}`;
}

function NeededBar({ trader }: { readonly trader: Trader }) {
  const share = neededShare(trader);
  const percent = Math.round(100 * Math.min(share, 1));
  return (
    <span
      className="market-need"
      role="img"
      aria-label={`${percent} % of its equity`}
      title={`${percent} % of its equity is needed as margin`}
    >
      <i className="market-bar is-done" style={{ width: `${percent}%` }} />
    </span>
  );
}

/** Margin as a part of what the account has; more than 1 if it has too little. */
function neededShare({ equity, maintenance }: Trader): number {
  if (maintenance === 0n || equity === null) return 0;
  return equity <= 0n ? Number.POSITIVE_INFINITY : Number(maintenance) / Number(equity);
}
