/** "How does it end?" The answer is hidden until it is asked for or reached, so a class can predict it. */
import { FastForward } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { OutcomeReport } from '../../../session/frames/outcome-report.ts';
import { describeEffect, listCaveats, summariseReport } from '../../../session/outcome/text/report.ts';
import { reportWithShownLetters } from '../../format/shown-letters.ts';
import { Simulating } from '../../parts/simulating.tsx';
import { SummaryText } from '../../parts/summary-text.tsx';
import { withChips } from '../../parts/value-chip.tsx';
import { useAsk } from '../../store/hooks/use-ask.ts';
import { useShownLetters } from '../../store/hooks/use-shown-letters.ts';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import { getOutcomeStore } from '../../store/playback/outcome-store.ts';
import { selectHasEnded } from '../../store/playback/run-end.ts';
import { Button } from '../../widgets/button.tsx';
import { LIVE_TEXT } from '../../widgets/live-text.ts';
import { useNamed } from '../../widgets/names.ts';
import './outcome.css';

const PLAYING = 'Playing the run to its end';

interface FaultsOutcomeProps {
  /** The screen has the answer as its headline, so only the effects of the faults are needed. */
  readonly isShownElsewhere?: boolean;
  /** Further buttons that reveal the future. */
  readonly children?: ReactNode;
}

export function FaultsOutcome({ isShownElsewhere = false, children }: FaultsOutcomeProps): ReactNode {
  const store = getOutcomeStore(usePage().store);
  const { key, isAsked, isStopped, report } = useStore(store);
  const hasEnded = useUi(selectHasEnded);
  const isLocal = useUi(({ info }) => info?.viewer !== undefined);
  const answer = useRef<HTMLParagraphElement>(null);
  const isWanted = !isLocal && !isStopped && (isAsked || hasEnded || isShownElsewhere);
  // The user may have played beyond the limit of an earlier try, so the end of the run asks again.
  const { value, loading, simulated } = useAsk(
    isWanted ? `${hasEnded} ${key}` : null,
    async (_, inParts) => ({
      key,
      report: await inParts.outcome(),
    }),
  );
  useEffect(() => {
    if (!loading && value?.key === store.getState().key) store.setState({ report: value.report });
  }, [store, value, loading]);
  if (isLocal || isShownElsewhere) return null;

  const setAsked = (isNowAsked: boolean): void => {
    store.setState({ isAsked: isNowAsked, isStopped: !isNowAsked });
    // The button is about to disappear, and the keyboard must not lose its place.
    answer.current?.focus({ preventScroll: true });
  };
  // When the run reaches its end, the caption is announced, and one action has one announcement.
  const liveText = isAsked ? LIVE_TEXT : {};
  const isWaiting = report === null && isAsked;
  return (
    <div className="faults-outcome flex-line">
      <p ref={answer} className="outcome-answer" {...liveText} tabIndex={-1}>
        {isWaiting && simulated === null && <span className="hint">{PLAYING}…</span>}
        {report !== null && <Answer report={report} />}
      </p>
      {isWaiting && simulated !== null && (
        <Simulating words={PLAYING} events={simulated} onStop={() => setAsked(false)} />
      )}
      {report === null && !isAsked && (
        <Button onClick={() => setAsked(true)}>
          <FastForward size={14} /> How does it end?
        </Button>
      )}
      {children}
    </div>
  );
}

function Answer({ report }: { readonly report: OutcomeReport }): ReactNode {
  const named = useNamed();
  const shown = useShownLetters();
  return (
    <>
      <SummaryText summary={summariseReport(reportWithShownLetters(report, shown))} />{' '}
      <span className="hint">{named(listCaveats(report).join(' '))}</span>
    </>
  );
}

/** What one fault has changed, in a few words. Nothing while the outcome is hidden. */
export function FaultEffect({ id }: { readonly id: string }): ReactNode {
  const known = useStore(getOutcomeStore(usePage().store), (state) => state.report);
  const shown = useShownLetters();
  const report = known && reportWithShownLetters(known, shown);
  const effect = report?.effects.find((candidate) => candidate.id === id);
  if (report === null || effect === undefined) return null;
  return <span className="fault-effect hint">{withChips(describeEffect(effect, report))}</span>;
}
