/**
 * The market in the ledger of one replica, shown over the stage. It follows the playhead. Accounts stand on
 * the left; the right side shows margin, options, defaults or settlement.
 */

import { useEffect, useState } from 'react';
import { BackToStage } from '../../../../app/parts/back-to-stage.tsx';
import { useActions, useUi } from '../../../../app/store/hooks/use-store.ts';
import { EmptyState } from '../../../../app/widgets/empty-state.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import { sentenceCase } from '../../../../core/text/names.ts';
import type { Default, HeldContract, MarketPicture, PriceQuote, Trader } from '../../model/picture.ts';
import { heldWords, partyWords } from '../../text/contracts.ts';
import { changeWords, duesWords, promiseWords, traderName, wholeUsd } from '../../text/market.ts';
import { AccountsTable } from './accounts-table.tsx';
import { LastCommand } from './last-command.tsx';
import { Ledgers } from './ledgers.tsx';
import { type MarketSelection, MarketTabs, type MarketTabsProps } from './market-tabs.tsx';
import { useMarket } from './use-market.ts';
import '../../../../app/screens/sandbox/cards/side-panel.css';
import './market.css';

export function MarketPanel() {
  const viewer = useUi((state) => state.frame?.viewer);
  const [chosen, setChosen] = useState(0);
  const [account, setAccount] = useState<number | null>(null);
  const [view, setView] = useState<MarketSelection>({ tab: null, series: null });
  const replica = viewer ?? chosen;
  const { value: market, problem } = useMarket(replica, account);
  useOnlyWithMarket();
  return (
    <section className="market flex-column flex-fill" aria-labelledby="market-title">
      <div className="market-head flex-row">
        <h2 id="market-title">The market</h2>
        <Ledgers replica={replica} market={market} onChoose={setChosen} />
        <p className="market-quote">{market?.quote && <Price market={market} quote={market.quote} />}</p>
        <BackToStage />
      </div>
      {problem !== null && <p className="problem">{problem}.</p>}
      {market !== null && (
        <>
          <LastCommand replica={replica} market={market} onTab={(tab) => setView({ ...view, tab })} />
          <BrokenAssumption />
          <MarketBody market={market} view={view} chosen={account} onView={setView} onChoose={setAccount} />
        </>
      )}
    </section>
  );
}

function Price({ market, quote }: { readonly market: MarketPicture; readonly quote: PriceQuote }) {
  const change = changeWords(quote.spot, market.priceBefore);
  return (
    <>
      One bitcoin costs <strong>{wholeUsd(quote.spot)} USD</strong>
      {change !== null && `, ${change}`}
    </>
  );
}

/** Why others may have to pay although every verdict holds. */
function BrokenAssumption() {
  const named = useNamed();
  const broken = useUi(
    ({ verdicts }) => verdicts.find((verdict) => verdict.brokenAssumption)?.brokenAssumption,
  );
  return broken === undefined ? null : <p className="hint">An assumption does not hold: {named(broken)}.</p>;
}

/** Shows the stage again when the visitor opens a run with payments only. */
function useOnlyWithMarket(): void {
  const hasMarket = useUi((state) => state.info?.ledgerModules?.includes('market') === true);
  const { coverStage } = useActions();
  useEffect(() => {
    if (!hasMarket) coverStage(null);
  }, [hasMarket, coverStage]);
}

interface MarketBodyProps extends MarketTabsProps {
  readonly chosen: number | null;
  readonly onChoose: (account: number) => void;
}

function MarketBody({ market, view, chosen, onView, onChoose }: MarketBodyProps) {
  const { accounts, risk, quote } = market;
  // Without a price no account is at risk, but a contract has its parties.
  const party = market.contracts.length > 0 ? (chosen ?? accounts[0]?.account) : null;
  const trader = accounts.find(({ account }) => account === (risk?.account ?? party));
  const now = quote?.time ?? 0;
  if (accounts.length === 0) return <NoMoneyYet />;
  return (
    <div className="market-body">
      <div className="stack">
        <AccountsTable accounts={accounts} now={now} chosen={trader?.account ?? null} onChoose={onChoose} />
        {trader !== undefined && (
          <Promises trader={trader} contracts={market.contracts} defaults={market.defaults} now={now} />
        )}
        <ContractsHeld contracts={market.contracts} />
      </div>
      <MarketTabs market={market} view={view} onView={onView} />
    </div>
  );
}

/** What a clearing house is for, while nobody has any money yet. */
function NoMoneyYet() {
  return (
    <EmptyState heading={<h3>Nobody has deposited money yet</h3>}>
      Press “Next turning point” to start the day. The clearing house holds margin from everybody who sells an
      option, so that the buyer is paid even if the seller defaults.
    </EmptyState>
  );
}

interface PromisesProps {
  readonly trader: Trader;
  readonly contracts: readonly HeldContract[];
  readonly defaults: readonly Default[];
  readonly now: number;
}

/** What one account promised and was promised, in plain words. */
export function Promises({ trader, contracts, defaults, now }: PromisesProps) {
  const named = useNamed();
  const { account, positions } = trader;
  const lost = positions.length > 0 ? undefined : defaults.find((entry) => entry.account === account);
  const own = contracts.filter(({ parties }) => parties.some((party) => party.account === account));
  const dues = duesWords(trader);
  return (
    <section className="inset">
      <h3>What {named(traderName(account))} holds and owes</h3>
      {positions.length + own.length + dues.length + Number(lost !== undefined) === 0 && (
        <p>It has no options or contracts.</p>
      )}
      {lost !== undefined && <p>It defaulted on these options, so others take them over.</p>}
      <ul>
        {(lost?.positions ?? positions).map((position) => (
          <li key={position.option.code}>
            {named(sentenceCase(promiseWords(account, position, now)))}{' '}
            <span className="hint">{position.option.code}</span>
          </li>
        ))}
        {dues.map((sentence) => (
          <li key={sentence}>{named(sentence)}</li>
        ))}
        {own.map((contract) => (
          <li key={contract.code}>{named(partyWords(account, contract))}</li>
        ))}
      </ul>
    </section>
  );
}

/** Contracts that hold money without the clearing house, in plain words. */
function ContractsHeld({ contracts }: { readonly contracts: readonly HeldContract[] }) {
  const named = useNamed();
  if (contracts.length === 0) return null;
  return (
    <section className="inset">
      <h3>Contracts</h3>
      <ul>
        {contracts.map((contract) => (
          <li key={contract.code}>{named(heldWords(contract))}</li>
        ))}
      </ul>
    </section>
  );
}
