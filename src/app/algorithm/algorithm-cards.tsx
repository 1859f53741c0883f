/** The sandbox's listing, in which the rules can be changed, and the answer that then covers the stage. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { listLines, listPhrases } from '../../core/text/listing.ts';
import { formatCount } from '../../core/text/names.ts';
import type { Algorithm } from '../../session/algorithm/service.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import type { RestartWith } from '../../session/run/sources.ts';
import { extensions } from '../extensions/extensions.ts';
import { NoticeFor } from '../parts/notice-for.tsx';
import { hasProof } from '../routes/protocols.ts';
import { useAsk } from '../store/hooks/use-ask.ts';
import { useActions, usePage, useUi } from '../store/hooks/use-store.ts';
import { selectCursor } from '../store/state/state.ts';
import { Button, LinkButton } from '../widgets/button.tsx';
import { CloseButton } from '../widgets/close-button.tsx';
import { Loading } from '../widgets/loading.tsx';
import { ALGORITHM_BUTTON, selectHasChangedRules } from './algorithm-button.tsx';
import { Answer } from './answer/answer.tsx';
import { RunningListing } from './running-listing.tsx';
import { useAlgorithm } from './use-algorithm.ts';
import './algorithm-cards.css';

const FIXED = 'The numbers count replicas, so they are fixed in a run with weights or changing members.';

/** @param isAlone true in a small window, which has no room for the stage beside the listing */
export function AlgorithmCards({ isAlone }: { readonly isAlone: boolean }): ReactNode {
  const { engine } = usePage();
  const { pause, restart, setPanel } = useActions();
  const info = useUi((state) => state.info);
  const isChanged = useUi(selectHasChangedRules);
  const algorithm = useAlgorithm();
  const [wantsAnswer, setWantsAnswer] = useWantsAnswer();
  const showsAnswer = wantsAnswer && isChanged;
  const card = useRef<HTMLElement>(null);
  useEffect(() => passFocus(card.current), []);
  // This loads the conditions and the proof, so that the first change need not wait for them.
  useAsk(algorithm?.protocol ?? null, () => engine.ruleAnswer());

  const bugs = info?.bugs?.map(({ id }) => id) ?? [];
  const whyFixed = algorithm?.hasFixedNumbers ? FIXED : undefined;
  const close = (): void => setPanel('algorithm', false);
  const change = async (changes: RestartWith | Promise<RestartWith>): Promise<void> => {
    if (await restart(changes, 'algorithm')) setWantsAnswer(true);
  };
  const strike = (bug: string, isStruck: boolean): void =>
    void change({ bugs: isStruck ? [...bugs, bug] : bugs.filter((other) => other !== bug) });
  const setNumber = (name: string, value: number): void => void change(engine.planThreshold(name, value));
  // These two remove the button that has the focus.
  const restore = (): void => {
    card.current?.focus();
    void change(engine.planPaperRules());
  };
  const showStage = (): void => {
    card.current?.focus();
    setWantsAnswer(false);
    if (isAlone) close();
  };
  const showAnswer = (): void => {
    pause();
    setWantsAnswer(true);
  };
  return (
    <>
      <section
        className="algorithm surface flex-column"
        aria-label="Algorithm"
        ref={card}
        tabIndex={-1}
        data-not-in-figure
      >
        <header>
          <h2>{info && describeCluster(info)}</h2>
          {info && algorithm && (
            <p className="hint">
              {isChanged && (
                <LinkButton onClick={showsAnswer ? showStage : showAnswer}>
                  {showsAnswer ? 'Show the stage' : 'What does this change break?'}
                </LinkButton>
              )}{' '}
              {whyFixed ?? (!isChanged && suggestChange(info, algorithm))}{' '}
              {!isChanged && extensions.ProofLink && hasProof(info.protocol.id) && (
                <extensions.ProofLink question={{ protocol: info.protocol.id, without: [] }}>
                  Why is it safe?
                </extensions.ProofLink>
              )}
            </p>
          )}
          {isChanged && (
            <Button look="algorithm-restore" onClick={restore}>
              Restore the paper’s rules
            </Button>
          )}
          <CloseButton label="Close the algorithm" onClose={close} />
        </header>
        <NoticeFor control="algorithm" />
        {info && algorithm ? (
          <RunningListing
            listing={algorithm.listing}
            hidesMarks={showsAnswer}
            onStrike={strike}
            steppers={{ max: info.replicas, onChange: setNumber, whyFixed }}
          />
        ) : (
          <Loading />
        )}
      </section>
      {showsAnswer && (
        <div className="algorithm-answer">
          <Answer onShowStage={showStage} />
        </div>
      )}
    </>
  );
}

/** The answer gives way when the user moves the run or opens a view of it. */
function useWantsAnswer(): readonly [boolean, (wants: boolean) => void] {
  const { store } = usePage();
  const [wants, setWants] = useState(() => store.getState().frame?.at === 0);
  useEffect(
    () =>
      store.subscribe((now, before) => {
        const isSameRun = now.info?.generation === before.info?.generation;
        const hasMoved = isSameRun && selectCursor(now) !== selectCursor(before);
        const hasOpened = (['side', 'cover', 'beside'] as const).some((key) => now[key] && !before[key]);
        if (hasMoved || hasOpened || now.mode === 'playing' || now.mode === 'moving') setWants(false);
      }),
    [store],
  );
  return [wants, setWants];
}

/** The card takes the focus from its button. The result gives it back when the card has closed. */
function passFocus(card: HTMLElement | null): () => void {
  if (document.activeElement?.id === ALGORITHM_BUTTON) card?.focus({ preventScroll: true });
  return () => {
    if (document.activeElement === document.body) document.getElementById(ALGORITHM_BUTTON)?.focus();
  };
}

function describeCluster({ protocol, replicas, faults, cluster, task }: RunInfo): string {
  const size = `${protocol.title}, with ${formatCount(replicas, 'replica')}`;
  // The listings of logs without liars count majorities, and never mention f.
  return cluster.byWork || (cluster.model === 'crash' && !task) ? size : `${size} and f = ${faults}`;
}

function suggestChange({ thresholds }: RunInfo, { listing }: Algorithm): string {
  if (thresholds) return 'Change a number, or click an underlined phrase to strike it out.';
  const hasPhrases = [...listing.otherBugs, ...listLines(listing).flatMap(listPhrases)].length > 0;
  return hasPhrases ? 'Click an underlined phrase to strike it out.' : '';
}
