/** A run of the market, command by command. The figure shows the ledger of R0 after each one. */
import { type ReactNode, useEffect, useState } from 'react';
import { LabCard } from '../../../../app/lab/lab-page.tsx';
import { type StoryPlayback, useStory } from '../../../../app/lab/use-story.ts';
import { NoticeFor } from '../../../../app/parts/notice-for.tsx';
import { ToSandbox } from '../../../../app/parts/to-sandbox.tsx';
import { recallMoment, rememberMoment } from '../../../../app/player/kept-moment.ts';
import { PlaybackBar } from '../../../../app/player/playback-bar.tsx';
import { usePlayed } from '../../../../app/player/use-played.ts';
import { useActions } from '../../../../app/store/hooks/use-store.ts';
import { useReducedMotion } from '../../../../app/store/hooks/use-theme.ts';
import type { MarketPicture } from '../../model/picture.ts';
import type { PlayedMarket } from '../../service/played.ts';
import { commandWords, resultWords } from '../../text/commands.ts';

interface LedgerPlayerProps {
  /** Another run needs another `key`. */
  readonly run: PlayedMarket;
  readonly children: (market: MarketPicture) => ReactNode;
}

/** The time to read one command, ms. */
const STEP_MS = 3_500;
const KEPT_AS = 'contract';

const STEP_NAMES: Readonly<Record<string, string>> = {
  contract: 'Signing',
  input: 'Deposit',
  decide: 'Decision',
  price: 'Price',
  step: 'Payout',
};

/** The next run starts at its first command, and not where the visitor left the last one. */
export function forgetLedgerMoment(): void {
  rememberMoment(KEPT_AS, 0);
}

export function LedgerPlayer({ run, children }: LedgerPlayerProps): ReactNode {
  const playback = useSteps(run);
  const market = run.steps[playback.position]?.market;
  const phases = run.steps.map((step, at) => ({
    name: `${at + 1}. ${STEP_NAMES[step.market.last?.row?.kind ?? ''] ?? 'Command'}`,
    from: at,
  }));
  return (
    <>
      <LabCard title="Who holds the money" note="Four replicas agree on each step." className="flex-fill">
        <NoticeFor control="scenario" />
        <p className="lab-caption" aria-live={playback.isPlaying ? 'off' : 'polite'}>
          {market?.last && (
            <>
              {commandWords(market.last, market)} <strong>{resultWords(market.last, market.accounts)}</strong>
            </>
          )}
        </p>
        {market && children(market)}
      </LabCard>
      <PlaybackBar forwardName="Next" className="surface" phases={phases} {...playback}>
        <ToSandbox />
      </PlaybackBar>
    </>
  );
}

function useSteps({ source, steps }: PlayedMarket): StoryPlayback {
  const [kept] = useState(() => recallMoment(KEPT_AS));
  const autoplay = !useReducedMotion() && kept === undefined;
  const playback = useStory(steps, { first: kept ?? 0, autoplay, durationMs: () => STEP_MS });
  useEffect(() => rememberMoment(KEPT_AS, playback.position), [playback.position]);
  const isOpen = usePlayed({ source });
  const { scrubTo } = useActions();
  const cursor = steps[playback.position]?.cursor ?? 0;
  // The playhead follows, so that the sandbox can open the same moment.
  useEffect(() => {
    if (isOpen) scrubTo(cursor);
  }, [isOpen, cursor, scrubTo]);
  return playback;
}
