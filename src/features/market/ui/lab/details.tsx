/** The folds below the market's picture: the fund, the calls' value, the auction and the steps of the day. */
import { type ReactNode, useCallback, useMemo } from 'react';
import { Choice } from '../../../../app/lab/choice.tsx';
import { Fold } from '../../../../app/lab/lab-page.tsx';
import { SandboxLink } from '../../../../app/parts/to-sandbox.tsx';
import { NOWHERE } from '../../../../app/routes/place.ts';
import { encodeSessionHash } from '../../../../app/routes/session-link.ts';
import { groupDigits } from '../../../../core/text/names.ts';
import { funds, jumpAt } from '../../model/day.ts';
import { soldOptionsOf } from '../../model/drawings.ts';
import type { Moment, PlayedDay } from '../../model/outcome.ts';
import { type Explanation, explanations, dayWords as words } from '../../text/day.ts';
import { describeAuction, describeValue, listSteps } from '../../text/day-headline.ts';
import { valueWords } from '../../text/drawings.ts';
import { ValueChart } from '../parts/value-chart.tsx';
import { PriceSlider } from './price-slider.tsx';
import { Gains } from './results.tsx';
import type { ChosenDay } from './use-day.ts';

interface DetailsProps {
  readonly played: PlayedDay;
  readonly end: Moment;
  readonly chosen: ChosenDay;
}

export function Details({ played, end, chosen }: DetailsProps): ReactNode {
  return (
    <>
      <Topic text={explanations.fund}>
        <div className="lab-fields">
          <Choice
            label={words.fund}
            value={chosen.wanted.fund}
            options={funds}
            textOf={groupDigits}
            onChange={(fund) => chosen.choose({ fund })}
          />
        </div>
      </Topic>
      <Topic text={explanations.value}>
        <PriceSlider chosen={chosen} />
        <Value played={played} />
      </Topic>
      <Topic text={explanations.auction}>
        <p>{describeAuction(end)}</p>
        <Gains moment={end} withoutFault={played.withoutFault} />
      </Topic>
      <Topic text={explanations.steps}>
        <Steps played={played} end={end} />
      </Topic>
      <Topic text={explanations.faults} />
    </>
  );
}

function Topic({ text, children }: { readonly text: Explanation; readonly children?: ReactNode }): ReactNode {
  const [title, ...paragraphs] = text;
  return (
    <Fold title={title}>
      {children}
      {paragraphs.map((paragraph) => (
        <p key={paragraph}>{paragraph}</p>
      ))}
    </Fold>
  );
}

function Value({ played }: Pick<DetailsProps, 'played'>): ReactNode {
  // A default takes the calls from the seller, so their chart shows the moment of the jump.
  const jump = played.moments[jumpAt];
  const sold = useMemo(() => jump && soldOptionsOf(jump.market), [jump]);
  if (!sold) return null;
  return (
    <>
      <b>{valueWords.title(sold)}</b>
      <ValueChart sold={sold} />
      <p>{describeValue(played, sold)}</p>
    </>
  );
}

function Steps({ played, end }: Omit<DetailsProps, 'chosen'>): ReactNode {
  const writeHash = useCallback(
    () =>
      encodeSessionHash({ session: played.session, catalogue: [], place: { ...NOWHERE, at: end.cursor } }),
    [played, end],
  );
  return (
    <>
      <ol>
        {listSteps(played).map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      <p>
        <SandboxLink writeHash={writeHash} />
      </p>
      <p>
        <a href="#/trading-day?open=market">{words.wholeDay}</a>
      </p>
    </>
  );
}
