/** The right side of the market: margin, options, defaults, settlement, and a check of one account. */

import { max, scaleLinear } from 'd3';
import { Tabs } from 'radix-ui';
import { Fragment, useState } from 'react';
import { lazyPart } from '../../../../app/widgets/lazy-part.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import { sentenceCase } from '../../../../core/text/names.ts';
import type {
  Bill,
  Default,
  MarketPicture,
  Payer,
  ScenarioLoss,
  SettledPart,
  Settlement,
} from '../../model/picture.ts';
import {
  bidWords,
  defaultWords,
  houseBillWords,
  inUsd,
  lossWords,
  marginWords,
  payerWords,
  roundUsd,
  settledWords,
  settlementWords,
  traderName,
} from '../../text/market.ts';
import { createCostRow, WaterfallBars } from '../parts/waterfall.tsx';
import { HeatMap } from './heat-map.tsx';
import { OptionChain, type OptionChainProps } from './option-chain.tsx';
import { Order } from './order.tsx';

const AccountCheck = lazyPart(() => import('../account-check/account-check.tsx'), 'AccountCheck');

/** Stays the same while the playhead moves, also before anybody has money. */
export interface MarketSelection {
  /** Null until somebody chooses one: then the first default opens its own tab. */
  readonly tab: string | null;
  /** The option for which an order is open. */
  readonly series: string | null;
}

export interface MarketTabsProps {
  readonly market: MarketPicture;
  readonly view: MarketSelection;
  readonly onView: (view: MarketSelection) => void;
}

export function MarketTabs({ market, view, onView }: MarketTabsProps) {
  const { defaults, risk, accounts } = market;
  const tab = view.tab ?? (defaults.length === 0 ? 'margin' : 'defaults');
  return (
    <Tabs.Root value={tab} onValueChange={(next) => onView({ ...view, tab: next })}>
      <div className="side-head">
        <Tabs.List aria-label="The market">
          <Tab value="margin" title="Margin" />
          <Tab value="options" title="Options" />
          <Tab value="defaults" title={defaults.length === 0 ? 'Defaults' : `Defaults: ${defaults.length}`} />
          <Tab value="settlement" title="Settlement" />
          <Tab value="check" title="Check" />
        </Tabs.List>
      </div>
      <Tabs.Content value="margin">
        <MarginTab market={market} />
      </Tabs.Content>
      <Tabs.Content value="options">
        <OptionsTab
          market={market}
          chosen={view.series}
          onChoose={({ code }) => onView({ ...view, series: code })}
        />
      </Tabs.Content>
      <Tabs.Content value="defaults">
        <Defaults defaults={defaults} />
      </Tabs.Content>
      <Tabs.Content value="settlement">
        <Settlements market={market} />
      </Tabs.Content>
      <Tabs.Content value="check">
        {risk && <AccountCheck account={risk.account} accounts={accounts} />}
      </Tabs.Content>
    </Tabs.Root>
  );
}

function Tab({ value, title }: { readonly value: string; readonly title: string }) {
  return <Tabs.Trigger value={value}>{title}</Tabs.Trigger>;
}

/** Traders who could not pay, and who paid instead. */
function Defaults({ defaults }: { readonly defaults: readonly Default[] }) {
  const named = useNamed();
  if (defaults.length === 0) return <p className="inset muted">No trader has defaulted so far.</p>;
  return (
    <div className="stack">
      {defaults.map((entry) => (
        <section className="stack" key={`${entry.account} ${entry.opened}`}>
          <p>{named(sentenceCase(defaultWords(entry)))}</p>
          {entry.bill.missing > 0n && <Waterfall bill={entry.bill} account={entry.account} />}
          {bidWords(entry) && <p>{named(bidWords(entry))}</p>}
        </section>
      ))}
    </div>
  );
}

/** The margin of one account: what it could lose in a day, and who would pay if it could not. */
function MarginTab({ market: { risk, accounts } }: { readonly market: MarketPicture }) {
  const named = useNamed();
  const [chosen, setChosen] = useState<number | null>(null);
  const trader = accounts.find(({ account }) => account === risk?.account);
  if (risk === null || trader === undefined)
    return <p className="inset muted">Margin cannot be computed until the oracles report a price.</p>;
  const outcome = risk.outcomes[chosen ?? risk.worst ?? 0];
  return (
    <div className="stack">
      <p>{named(sentenceCase(marginWords(trader)))}</p>
      {risk.worst !== null && outcome !== undefined && (
        <>
          <HeatMap risk={risk} chosen={outcome} onChoose={setChosen} />
          <Consequence account={trader.account} outcome={outcome} />
        </>
      )}
    </div>
  );
}

function Consequence({ account, outcome }: { readonly account: number; readonly outcome: ScenarioLoss }) {
  const named = useNamed();
  const { bill, loss } = outcome;
  return (
    <div className="stack" aria-live="polite">
      <p>
        {named(lossWords({ account }, outcome))} {bill.missing > 0n && named(missingWords(bill))}
        {bill.missing === 0n && loss > 0n && 'It could cover that loss itself.'}
      </p>
      {bill.missing > 0n && <Waterfall bill={bill} account={account} />}
    </div>
  );
}

/** What options cost, and an order for one of them. */
function OptionsTab(props: OptionChainProps) {
  const { market, chosen } = props;
  const option = market.series.find(({ code }) => code === chosen);
  return (
    <div className="stack">
      <OptionChain {...props} />
      {option !== undefined && <Order key={option.code} option={option} market={market} />}
    </div>
  );
}

/**
 * Options that expire together: who pays to the left, who is paid to the right. An outline becomes a full bar
 * when the money has moved.
 */
function Settlements({ market }: { readonly market: MarketPicture }) {
  const named = useNamed();
  const { settlements, quote } = market;
  const held = settlements.filter(({ parts }) => parts.length > 0).toSorted(byInterest);
  if (held.length === 0) return <p className="inset muted">Nobody holds options that could expire.</p>;
  const maxAmount = max(held, ({ parts }) => max(parts, sizeOf)) || 1;
  return (
    <div className="stack">
      {held.map((settlement) => (
        <section className="stack" key={settlement.time}>
          <p>{named(settlementWords(settlement, quote?.time ?? 0))}</p>
          {settlement.parts.some(({ result }) => result !== 0n) && (
            <Parts settlement={settlement} maxAmount={maxAmount} />
          )}
          {[...(settlement.bills ?? []).entries()].map(([at, bill]) => (
            <Fragment key={at}>
              <p>{named(houseBillWords(bill))}</p>
              <Waterfall bill={bill} account={0} />
            </Fragment>
          ))}
        </section>
      ))}
    </div>
  );
}

/** Those that happen now or happened last, then the next ones. */
function byInterest(a: Settlement, b: Settlement): number {
  if ((a.price === null) !== (b.price === null)) return a.price === null ? 1 : -1;
  return a.price === null ? a.time - b.time : b.time - a.time;
}

interface PartsProps {
  readonly settlement: Settlement;
  /** The largest amount of all settlements, so that their bars have one scale. */
  readonly maxAmount: number;
}

function Parts({ settlement: { parts, bills = [] }, maxAmount }: PartsProps) {
  const isShort = bills.some(({ payers }) => payers.some(({ who, pays }) => who === 'nobody' && pays > 0n));
  const width = scaleLinear([0, maxAmount], [0, 100]);
  return (
    <ul className="market-settled">
      {parts
        .toSorted((a, b) => Number(a.result - b.result))
        .map((part) => {
          const bar = (
            <i className={`market-bar is-${part.state}`} style={{ width: `${width(sizeOf(part))}%` }} />
          );
          return (
            <li key={part.account}>
              <span className="is-loss">{part.result < 0n && bar}</span>
              <span>{part.account === 0 ? 'house' : part.account}</span>
              <span>{part.result > 0n && bar}</span>
              <span className="is-number">{roundUsd(part.result)} USD</span>
              <span className="hint">
                {part.account === 0 && isShort ? 'paid in part' : settledWords(part)}
              </span>
            </li>
          );
        })}
    </ul>
  );
}

function sizeOf({ result }: SettledPart): number {
  return Math.abs(Number(result));
}

/** Who pays what a trader cannot, in the order in which they are asked. */
function Waterfall({ bill, account }: { readonly bill: Bill; readonly account: number }) {
  const named = useNamed();
  const payers = bill.payers.filter(({ has, pays }) => has > 0n || pays > 0n);
  const layers = payers.map((payer, at) => ({
    who: payer.who,
    from: payers.slice(0, at).reduce((sum, earlier) => sum + largest(earlier), 0n),
    has: largest(payer),
    paid: payer.pays,
    name: sentenceCase(payerWords(payer.who, account)),
    note: payer.has > 0n ? `of ${roundUsd(payer.has)}` : '',
  }));
  return (
    <>
      <WaterfallBars
        cost={bill.missing}
        rows={[createCostRow(bill.missing, 'The shortfall', 'USD'), ...layers]}
      />
      {payers
        .filter(({ shares }) => shares.length > 0)
        .map(({ who, shares }) => (
          <p key={who} className="hint">
            {named(sentenceCase(payerWords(who, account)))}:{' '}
            {named(
              shares.map((share) => `${inUsd(share.amount)} from ${traderName(share.account)}`).join(', '),
            )}
            .
          </p>
        ))}
    </>
  );
}

function missingWords({ missing }: Bill): string {
  return `${inUsd(missing)} would be missing. Others would cover it in this order:`;
}

function largest({ has, pays }: Payer): bigint {
  return has > pays ? has : pays;
}
