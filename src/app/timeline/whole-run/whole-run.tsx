/** The enlarged diagram when it shows the run to its end, with the outcome as its headline. */
import { Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { wholeSentence } from '../../../core/text/names.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { describeResult } from '../../../session/outcome/text/outcome.ts';
import { Simulating } from '../../parts/simulating.tsx';
import { withChips } from '../../parts/value-chip.tsx';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { selectHasFaults, type UiState } from '../../store/state/state.ts';
import { Button } from '../../widgets/button.tsx';
import { DropDown } from '../../widgets/drop-down.tsx';
import { LIVE_TEXT } from '../../widgets/live-text.ts';
import { Loading } from '../../widgets/loading.tsx';
import { useNamed } from '../../widgets/names.ts';
import { DiagramKey } from '../diagram-key.tsx';
import { listKey } from '../drawing/key.ts';
import { Filters } from '../tools.tsx';
import { TOOL_HINTS } from './aim.ts';
import { WholeFigure } from './figure.tsx';
import { explainCut, explainRun } from './reason.ts';
import { type Preview, usePreview, useWholeRun } from './use-preview.ts';
import '../timeline.css';
import './whole-run.css';

/** @param children the list of faults */
export function WholeRunView({ children }: { readonly children?: ReactNode }): ReactNode {
  const info = useUi((state) => state.info);
  return info && <WholeRun info={info}>{children}</WholeRun>;
}

function WholeRun({ info, children }: { readonly info: RunInfo; readonly children: ReactNode }): ReactNode {
  const named = useNamed();
  const asked = useWholeRun();
  const preview = usePreview(info, asked);
  // Until there is a fault to explain, the hint stands below the headline.
  const hint = useUi((state) => (selectHasFaults(state) ? selectHint(state) : ''));
  const { setSwapped, setShowsEnd } = useActions();
  const events = asked.simulated ?? preview?.simulated ?? null;
  const stop = preview?.drag ? preview.cancel : () => setShowsEnd(false);
  const progress = events !== null && (
    <Simulating words="Playing the run to its end" events={events} onStop={stop} />
  );
  if (preview === null)
    return progress ? <div className="whole-run flex-column">{progress}</div> : <Loading />;
  return (
    <section className="whole-run flex-column" aria-label="Timeline">
      <Headline preview={preview} />
      {progress}
      <WholeFigure info={info} preview={preview}>
        {({ input, cutAt }, note) => (
          <div className="whole-run-foot" data-not-in-figure>
            <div className="whole-run-faults">{children}</div>
            <div className="whole-run-actions">
              <p className="hint">
                {cutAt !== null && `${named(explainCut(preview.rest.picture, cutAt))} `}
                {named(note)} {hint}
              </p>
              <DropDown button={{ label: KEY, face: KEY }} look="quiet" label={KEY} className="whole-run-key">
                <div className="timeline-tools flex-wrap">
                  <Filters info={info} />
                </div>
                {input.current && <DiagramKey entries={listKey(input.current, [])} />}
              </DropDown>
              <Button look="quiet" onClick={() => setShowsEnd(false)}>
                Hide the future
              </Button>
              <Button onClick={() => setSwapped(false)}>
                <Play size={14} /> Watch it on the ring
              </Button>
            </div>
          </div>
        )}
      </WholeFigure>
    </section>
  );
}

const KEY = 'Filters and key';
const NO_TOOL = 'Pick a tool to add a fault at any moment, or click a moment to go there.';

function selectHint({ activeTool }: UiState): string {
  return activeTool === null ? NO_TOOL : TOOL_HINTS[activeTool.tool];
}

function Headline({ preview }: { readonly preview: Preview }): ReactNode {
  const named = useNamed();
  const hint = useUi(selectHint);
  const { whole, shown, isStale } = preview;
  const { outcome, sideEffects } = shown.picture;
  const reason = sideEffects || explainRun(shown, whole.usual);
  const hasFault = useUi(selectHasFaults);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a long text scrolls.
    <div className="whole-run-headline" tabIndex={0} {...LIVE_TEXT} aria-busy={isStale}>
      <strong className={outcome.ending === 'violated' ? 'is-violated' : ''}>
        {withChips(wholeSentence(describeResult(outcome, whole.usual)))}
      </strong>
      <p>{hasFault ? withChips(reason) : named(hint)}</p>
    </div>
  );
}
