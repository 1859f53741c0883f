/**
 * The page at `#/market` states a trade, lets the visitor move the price, and draws whose money covers the
 * loss. The replicas' books join the picture when the visitor plants a fault.
 */
import type { ReactNode } from 'react';
import { Choice } from '../../../../app/lab/choice.tsx';
import { Conclusion, LabCard, LabPage } from '../../../../app/lab/lab-page.tsx';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { Loading } from '../../../../app/widgets/loading.tsx';
import { faults } from '../../model/day.ts';
import { faultNames, dayWords as words } from '../../text/day.ts';
import { describeEnd, describeJump, describeReplicas } from '../../text/day-headline.ts';
import { collateralEntry, entry } from '../entry.tsx';
import { collateralRoute } from '../routes.ts';
import { Details } from './details.tsx';
import { LossWaterfall } from './loss-waterfall.tsx';
import { PriceSlider } from './price-slider.tsx';
import { SetsOfBooks } from './sets-of-books.tsx';
import { type ChosenDay, useDay } from './use-day.ts';
import './lab.css';

export function MarketPage(): ReactNode {
  const chosen = useDay();
  const { value: played, wanted } = chosen;
  const end = played?.moments.at(-1);
  return (
    <LabPage
      entry={entry}
      link={
        <>
          <a href={collateralRoute.hash(wanted)}>{collateralEntry.name}</a>
          <a href="#/contracts">{words.contracts}</a>
        </>
      }
      conclusion={<p className="day-trade">{words.trade}</p>}
      details={played && end && <Details played={played} end={end} chosen={chosen} />}
    >
      <div className="day-cards">
        <LossCard chosen={chosen} />
        <div className="day-fault lab-card flex-row">
          <Choice
            label={words.fault}
            value={wanted.fault}
            options={faults}
            textOf={(fault) => faultNames[fault]}
            onChange={(fault) => chosen.choose({ fault })}
          />
          <p>{end && describeReplicas(end)}</p>
        </div>
        {end && end.verdict !== 'agreed' && (
          <LabCard title={words.replicas} className="day-replicas">
            <SetsOfBooks moment={end} />
          </LabCard>
        )}
      </div>
    </LabPage>
  );
}

function LossCard({ chosen }: { readonly chosen: ChosenDay }): ReactNode {
  const { value: played, problem, loading } = chosen;
  const end = played?.moments.at(-1);
  const answer = played && end && (
    <>
      {describeJump(end, played.day)} <b>{describeEnd(end, played.withoutFault)}</b>
      {/* A screen reader hears the result and the fault as one announcement. */}
      {end.verdict !== 'agreed' && <span className="visually-hidden"> {describeReplicas(end)}</span>}
    </>
  );
  return (
    <div className="day-loss lab-card flex-column">
      <PriceSlider chosen={chosen} />
      <Conclusion
        says={answer ?? (problem ? words.failed : words.running)}
        isBroken={end?.verdict === 'wrong' || end?.verdict === 'forked'}
        isBusy={loading}
      />
      {problem && <Alert text={problem} />}
      {end ? <LossWaterfall moment={end} /> : loading && <Loading />}
    </div>
  );
}
