/** The picture of a loop in the place of the sandbox's ring, with its headline and its buttons. */
import { Play } from 'lucide-react';
import { type ReactNode, useEffect } from 'react';
import { describeLoop } from '../../core/text/loop.ts';
import type { LoopPeriod } from '../../session/frames/loop.ts';
import { BackToStage } from '../parts/back-to-stage.tsx';
import { restoreFocus, STAGE_ID } from '../parts/skip-to-stage.tsx';
import { useActions, usePage, useUi } from '../store/hooks/use-store.ts';
import { Button } from '../widgets/button.tsx';
import { useNamed } from '../widgets/names.ts';
import { endLoop } from './end-loop.ts';
import { LoopFigure } from './loop-figure.tsx';

export function LoopPanel(): ReactNode {
  const loop = useUi(({ frame }) => frame?.loop);
  const viewWord = useUi(({ info }) => info?.protocol.viewWord);
  const { coverStage } = useActions();
  // The button that has opened the picture is hidden now.
  useEffect(restoreFocus, []);
  useEffect(() => {
    if (loop === undefined) coverStage(null);
  }, [loop, coverStage]);
  if (loop === undefined) return null;
  return (
    <div className="loop-panel flex-column flex-fill">
      <div className="loop-head">
        <h2>{describeLoop(loop, viewWord)}</h2>
        <BackToStage />
      </div>
      <LoopFigure renderFoot={(shown) => <LoopButtons shown={shown} />} />
    </div>
  );
}

function LoopButtons({ shown: { cursor, remedy } }: { readonly shown: LoopPeriod }): ReactNode {
  const { store, engine } = usePage();
  const { coverStage, jumpTo, play } = useActions();
  const named = useNamed();
  const leave = (): void => {
    document.getElementById(STAGE_ID)?.focus();
    coverStage(null);
  };
  const watch = async (): Promise<void> => {
    leave();
    if (await jumpTo(cursor)) play();
  };
  const end = async (): Promise<void> => {
    leave();
    if (remedy) await endLoop(store, engine, remedy);
  };
  return (
    <div className="flex-row" data-not-in-figure>
      {remedy && (
        <Button look="primary" onClick={end}>
          {remedy.kind === 'rules'
            ? 'End it with the real rule'
            : named(`End it by crashing R${remedy.replica}`)}
        </Button>
      )}
      <Button onClick={watch}>
        <Play size={14} /> Watch it repeat
      </Button>
    </div>
  );
}
