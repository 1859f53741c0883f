/** What every contract's page has: the choice of a contract, its terms beside the figure, and its run. */

import { type ReactNode, useMemo, useRef } from 'react';
import * as v from 'valibot';
import { Choice } from '../../../../app/lab/choice.tsx';
import { LabCard, LabPage, NoFigure } from '../../../../app/lab/lab-page.tsx';
import { useEntryState } from '../../../../app/routes/kept.ts';
import { useAsk } from '../../../../app/store/hooks/use-ask.ts';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { Button } from '../../../../app/widgets/button.tsx';
import { btc, usd } from '../../../../core/kernel/assets.ts';
import type { LabScenario } from '../../model/day.ts';
import type { HeldContract, MarketPicture } from '../../model/picture.ts';
import { heldWords, holdingWords, roleName } from '../../text/contracts.ts';
import { marketCalls } from '../calls.ts';
import { deals } from './deals.ts';
import { forgetLedgerMoment, LedgerPlayer } from './ledger-player.tsx';
import { readyMade } from './ready-made.ts';
import { route } from './route.ts';
import './contracts.css';

interface ContractFrameProps {
  /** The ready-made contract that it still is; null for one that was changed. */
  readonly id: string | null;
  /** What it pays, in a sentence. */
  readonly says: string | undefined;
  /** The fields that change the contract. */
  readonly terms: ReactNode;
  /** Changes with the terms, which closes the run. */
  readonly termsKey: string;
  /** The title of the figure's card, and how to use the figure. */
  readonly figure: { readonly title: string; readonly note: string };
  /** Makes the run of the contract, or says why it has none. Null while a field is wrong. */
  readonly scenario: (() => LabScenario | string) | null;
  readonly conclusion: ReactNode;
  readonly details?: ReactNode;
  readonly children: ReactNode;
}

const offered = [...readyMade, ...deals];
const ownSays = 'The contract pays according to these terms, even if one side later changes its mind.';

export function ContractFrame(props: ContractFrameProps) {
  const { id, says = ownSays, terms, termsKey, figure, scenario, conclusion, details, children } = props;
  const [sentKey, setSentKey] = useEntryState('sent contract', v.nullable(v.string()), null);
  if (sentKey !== null && sentKey !== termsKey) setSentKey(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the run stays as it was sent.
  const sent = useMemo(() => (sentKey === termsKey ? scenario?.() : undefined), [sentKey, termsKey]);
  const run = typeof sent === 'object' ? sent : null;
  const figureBox = useRef<HTMLDivElement>(null);
  const send = (): void => {
    forgetLedgerMoment();
    setSentKey(termsKey);
    // On a phone, the figure is above the terms and may be out of view.
    if (typeof scenario?.() === 'object') figureBox.current?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <LabPage
      entry={{ name: 'Contracts', title: 'What does this contract pay?', says }}
      link={<a href="#/market">Back to the market</a>}
      {...{ conclusion, details }}
    >
      <div className="lab-row">
        <div className="ctr-figure flex-column" ref={figureBox}>
          {run ? (
            <ContractRun scenario={run} />
          ) : (
            <LabCard {...figure} className="flex-fill">
              {children}
            </LabCard>
          )}
        </div>
        <LabCard title="Terms" className="ctr-terms" controls={<ContractChoice id={id} />}>
          <div className="ctr-parts flex-column flex-fill">
            <p>{says}</p>
            {terms}
          </div>
          {typeof sent === 'string' && <Alert text={sent} />}
          <Button
            look={run ? '' : 'primary'}
            disabled={scenario === null}
            onClick={run ? () => setSentKey(null) : send}
          >
            {run ? 'Close the run' : 'Send it to the replicas'}
          </Button>
        </LabCard>
      </div>
    </LabPage>
  );
}

function ContractChoice({ id }: Pick<ContractFrameProps, 'id'>) {
  return (
    <Choice
      label="Contract"
      value={id ?? ''}
      options={offered.map((offer) => offer.id)}
      textOf={(option) => offered.find((offer) => offer.id === option)?.name ?? 'Your own'}
      onChange={(name) => location.assign(route.hash({ name }))}
    />
  );
}

/** A contract on the ledger of four replicas: its money moves between the parties, command by command. */
function ContractRun({ scenario }: { readonly scenario: LabScenario }) {
  const key = JSON.stringify(scenario);
  const { value: run, problem, loading } = useAsk(key, (engine) => marketCalls(engine).played(scenario));
  if (problem !== null || run === null || loading) return <NoFigure problem={problem} />;
  return (
    <LedgerPlayer key={key} run={run}>
      {(market) => <Parties market={market} />}
    </LedgerPlayer>
  );
}

/** The contract stands between the first two parties. Columns show who has which part of the money. */
function Parties({ market: { contracts, accounts } }: { readonly market: MarketPicture }) {
  const [contract] = contracts;
  if (contract === undefined) return null;
  const holders = contract.parties
    .toSorted((a, b) => a.account - b.account)
    .map(({ party, account }) => {
      const { cash = 0n, bitcoins = 0n } = accounts.find((trader) => trader.account === account) ?? {};
      return { name: roleName(party, account), cash, bitcoins, isContract: false };
    })
    .toSpliced(1, 0, {
      name: `Contract ${contract.code}`,
      cash: heldOf(contract, usd.number),
      bitcoins: heldOf(contract, btc.number),
      isContract: true,
    });
  const assets = (['cash', 'bitcoins'] as const)
    .map((asset) => ({ asset, all: holders.reduce((sum, holder) => sum + Number(holder[asset]), 0) }))
    .filter(({ all }) => all > 0);
  return (
    <div className="parties flex-column flex-fill">
      <ul>
        {holders.map(({ name, cash, bitcoins, isContract }) => (
          <li key={name} className={isContract ? 'inset is-contract' : 'inset'}>
            <strong>{name}</strong>
            <b>{holdingWords(cash, bitcoins)}</b>
            <span>
              {assets.map(({ asset, all }) => (
                <i
                  key={asset}
                  data-colour={asset === 'cash' ? 'valueA' : 'valueB'}
                  style={{ height: `${(100 * Number({ cash, bitcoins }[asset])) / all}cqh` }}
                />
              ))}
            </span>
          </li>
        ))}
      </ul>
      <p>{contract.unpaid.length > 0 ? <strong>{heldWords(contract)}</strong> : heldWords(contract)}</p>
    </div>
  );
}

function heldOf({ held }: HeldContract, asset: number): bigint {
  return held.reduce((sum, holding) => (holding.asset === asset ? sum + holding.amount : sum), 0n);
}
