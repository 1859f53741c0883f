/** The picture of the loop at the playhead, with its twin in words. It fills its box. */
import { type ReactNode, useRef } from 'react';
import { sentenceCase } from '../../core/text/names.ts';
import type { FailedView, LoopPeriod } from '../../session/frames/loop.ts';
import { describeExplanation } from '../../session/narration/text/reason.ts';
import { useValueColours } from '../parts/value-chip.tsx';
import { useAsk, useRunKey } from '../store/hooks/use-ask.ts';
import { useCursor, useUi } from '../store/hooks/use-store.ts';
import { NotLoaded } from '../widgets/lazy-part.tsx';
import { useNamed } from '../widgets/names.ts';
import { useTextSpacing } from '../widgets/text-spacing.ts';
import { useSize } from '../widgets/use-size.ts';
import { fitPeriod } from './draw-period.tsx';
import '../stage/reason/reason.css';
import './loop.css';

interface LoopFigureProps {
  /** Stands below the picture. */
  readonly renderFoot?: (shown: LoopPeriod) => ReactNode;
}

export function LoopFigure({ renderFoot }: LoopFigureProps): ReactNode {
  const cursor = useCursor();
  const period = useUi(({ frame }) => frame?.loop?.period ?? 0);
  const viewWord = useUi(({ info }) => info?.protocol.viewWord ?? 'view');
  const {
    value: shown,
    problem,
    loading,
  } = useAsk(`${useRunKey()} ${cursor}`, (engine) => engine.loopPeriod(cursor));
  const box = useRef<HTMLElement>(null);
  const size = useSize(box);
  const colourOf = useValueColours();
  const named = useNamed();
  // The widths of words depend on the spacing.
  useTextSpacing();
  const fitted = shown && size && fitPeriod({ ...shown, period, viewWord, colourOf }, size);
  return (
    <div className="loop flex-column flex-fill">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it. */}
      <section className="loop-figure" ref={box} aria-label="One repetition" aria-busy={loading} tabIndex={0}>
        {problem !== null && <NotLoaded />}
        {fitted && (
          <svg
            className="reason-bubble"
            aria-hidden="true"
            width={Math.floor(fitted.drawing.width * fitted.scale)}
            height={Math.floor(fitted.drawing.height * fitted.scale)}
            viewBox={`0 0 ${fitted.drawing.width} ${fitted.drawing.height}`}
          >
            {fitted.drawing.node}
          </svg>
        )}
        <ol className="visually-hidden">
          {shown?.views.map((view) => (
            <li key={view.view}>{named(describeView(view, viewWord))}</li>
          ))}
        </ol>
      </section>
      {shown && renderFoot?.(shown)}
    </div>
  );
}

function describeView({ view, steps }: FailedView, viewWord: string): string {
  const sentences = steps.flatMap(({ arrival, ...step }) => [
    ...(arrival ? [`R${arrival.to} receives the ${arrival.type} from R${arrival.from}.`] : []),
    describeExplanation(step),
  ]);
  return `${sentenceCase(viewWord)} ${view}. ${sentences.join(' ')}`;
}
