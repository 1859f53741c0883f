/**
 * The page at `#/contracts`: ready-made contracts, their parts, what each side gains, and the two ways to
 * make sure that it is paid.
 */

import { useDeferredValue, useMemo, useRef } from 'react';
import { Conclusion, Fold } from '../../../../app/lab/lab-page.tsx';
import { entryId } from '../../../../app/routes/history.ts';
import { UnknownAddress } from '../../../../app/routes/unknown-address.ts';
import { useHash, useReadRoute } from '../../../../app/routes/use-route.ts';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { Checkbox } from '../../../../app/widgets/fields/checkbox.tsx';
import { NumberField } from '../../../../app/widgets/fields/number-field.tsx';
import { useSize } from '../../../../app/widgets/use-size.ts';
import { dollarWords } from '../../../../core/text/dollars.ts';
import { interestRate } from '../../model/pricing/inputs.ts';
import { contractStory, coverWords, flawWords, outcomeWords } from '../../text/contracts.ts';
import { analyseContract, type ContractAnalysis, dollars, unitsOfDollars } from './analysis.ts';
import { BlockList } from './block-list.tsx';
import { ContractFrame } from './contract-frame.tsx';
import { DealView } from './deal-view.tsx';
import { parseDealHash } from './deals.ts';
import { parseDraftHash, presetName } from './draft.ts';
import { GainsDrawing, margins } from './gains-drawing.tsx';
import { GainsTable } from './gains-table.tsx';
import { readyMade } from './ready-made.ts';
import { route } from './route.ts';
import { Safety } from './safety.tsx';
import { playOf, reportablePrice, scenarioOf } from './sending.ts';
import { type DraftEditor, useDraft } from './use-draft.ts';

export function ContractsPage() {
  const hash = useHash();
  useReadRoute(route);
  const found = parseDealHash(hash);
  const isName = /^#\/contracts\/[a-z]/i.test(hash);
  if (found === null && isName && parseDraftHash(hash) === null) return <UnknownAddress />;
  return found === null ? <Composer /> : <DealView key={`${found.deal.id} ${entryId()}`} {...found} />;
}

const refusals = {
  empty: 'This contract has no payments yet.',
  large: 'This contract is too large for an escrow.',
} as const;

/** A contract that is composed of payments. */
function Composer() {
  const editor = useDraft();
  const { draft, problems } = editor;
  // The price that is looked at changes while it is dragged, and the analysis does not depend on it.
  const { parts, paid, spot, volatility, highest } = useDeferredValue(editor.sound);
  const analysis = useMemo(
    () => analyseContract({ parts, paid, spot, volatility, highest }),
    [parts, paid, spot, volatility, highest],
  );
  const id = presetName(draft);
  const toPrice = (lookedAt: number): bigint =>
    reportablePrice(unitsOfDollars(Math.min(Math.max(lookedAt, 0), dollars(analysis.prices.high))));
  const price = toPrice(draft.lookedAt);
  // This waits for the analysis, or the old contract would be announced at the new contract's price.
  const announcedPrice = toPrice(useDeferredValue(draft.lookedAt));
  const payout = analysis.payoutAt(announcedPrice);
  const reason = analysis.escrow
    ? coverWords(payout, analysis.promisedAt(announcedPrice), analysis.highest)
    : refusals.large;
  const scenario = () => {
    const play = playOf(analysis.whole, analysis.highest, price);
    if (typeof play === 'string') return refusals[play];
    return scenarioOf(play, contractStory(price, analysis.payoutAt(price)));
  };
  return (
    <ContractFrame
      id={id}
      says={readyMade.find((preset) => preset.id === id)?.says}
      terms={<Parts editor={editor} analysis={analysis} />}
      termsKey={JSON.stringify(draft)}
      figure={{ title: 'Profit and loss, USD', note: 'Drag to choose the final price.' }}
      scenario={problems === null ? scenario : null}
      conclusion={
        <Conclusion says={outcomeWords(announcedPrice, payout)}>
          <p>{problems === null ? reason : 'Please correct the marked field first.'}</p>
        </Conclusion>
      }
      details={
        <>
          <Fold title="What makes it safe? Escrow and clearing compared">
            <Safety analysis={analysis} price={price} />
          </Fold>
          <Fold title="Profit and loss as a table">
            <GainsTable analysis={analysis} />
          </Fold>
        </>
      }
    >
      <Gains editor={editor} analysis={analysis} price={price} />
    </ContractFrame>
  );
}

interface GainsProps {
  readonly editor: DraftEditor;
  readonly analysis: ContractAnalysis;
  /** The price on the last day that is looked at. */
  readonly price: bigint;
}

/**
 * What each side gains over the price on the last day, as a drawing whose bends are exact. A price can be
 * chosen on it; below it, two bars show the prices at which escrow and clearing house pay everything.
 */
function Gains({ editor, analysis, price }: GainsProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const highest = dollars(analysis.prices.high);
  return (
    <div className="ctr-drawing" ref={box}>
      {size !== null && <GainsDrawing analysis={analysis} size={size} price={price} />}
      <input
        type="range"
        className="ctr-price"
        style={{ left: margins.left - 8, right: margins.right - 8 }}
        aria-label="Price of bitcoin on the last day, in USD"
        aria-valuetext={outcomeWords(price, analysis.payoutAt(price))}
        min={0}
        max={highest}
        step={highest / 120}
        value={dollars(price)}
        onChange={(input) => editor.change({ lookedAt: Number(input.target.value) })}
      />
    </div>
  );
}

/** The parts of the contract as sentences with fields, and today's price that is paid for them. */
function Parts({ editor, analysis }: Omit<GainsProps, 'price'>) {
  const { draft, problems, unread, change } = editor;
  const flaw = problems?.flaw ?? null;
  return (
    <>
      {unread && <Alert text="The contract in this link could not be read, so an example is shown." />}
      {flaw?.place.length === 0 && <Alert text={flawWords(flaw)} />}
      <BlockList
        blocks={draft.parts}
        place={[]}
        flaw={flaw}
        onChange={(parts, isStep) => change({ parts }, isStep)}
      />
      <div className="ctr-sentence flex-row">
        <NumberField
          label="The deposits cover prices up to"
          unit="USD."
          width={84}
          value={draft.highest}
          problem={problems?.highest}
          onChange={(highest) => change({ highest })}
        />
      </div>
      <Checkbox
        label={<span>{priceWords(analysis.worth.amount)}</span>}
        checked={draft.paid}
        onChange={() => change({ paid: !draft.paid })}
      />
      <div className="ctr-sentence flex-row">
        <NumberField
          label="Bitcoin costs"
          unit="USD today,"
          width={84}
          value={draft.spot}
          problem={problems?.spot}
          onChange={(spot) => change({ spot })}
        />
        <NumberField
          label="and its volatility is"
          unit="% a year."
          width={52}
          value={draft.volatility}
          problem={problems?.volatility}
          onChange={(volatility) => change({ volatility })}
        />
      </div>
      <p className="hint">{analysis.worth.isExact ? exactNote : approximateNote}</p>
    </>
  );
}

const exactNote = `This is the Black–Scholes price at ${interestRate} % interest, without credit risk.`;
const approximateNote =
  `This only approximates the Black–Scholes price at ${interestRate} % interest, because it treats a ` +
  'condition and its later payments as if they fell on one day.';

function priceWords(worth: bigint): string {
  if (dollarWords(worth) === dollarWords(0n))
    return 'The contract is already fair, so nobody pays a premium.';
  const price = dollarWords(worth);
  return worth > 0n
    ? `You pay the writer the fair price, ${price}.`
    : `The writer pays you the fair price, ${price}.`;
}
