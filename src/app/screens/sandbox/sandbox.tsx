/**
 * The sandbox screen shows the header, the cards and the transport. Most components load after the picture is
 * first drawn.
 */

import { type ReactNode, useEffect, useMemo } from 'react';
import { HeldContext } from '../../board/grid/held-context.ts';
import { useHeldDisplay } from '../../board/held/use-held-display.ts';
import { HeldSummaryContext } from '../../board/parts/held-summary.ts';
import { selectIsAtStart } from '../../controls/transport/move-button.tsx';
import { Transport } from '../../controls/transport/transport.tsx';
import { SkipToStage } from '../../parts/skip-to-stage.tsx';
import { DescriptionContext, SANDBOX_PICTURE } from '../../store/hooks/use-description.ts';
import { usePreparedWorkers } from '../../store/hooks/use-prepared.ts';
import { useActions, usePage, useUi } from '../../store/hooks/use-store.ts';
import { runQueuedCalls } from '../../store/state/sandbox-queue.ts';
import type { UiState, UiStore } from '../../store/state/state.ts';
import { lazyPart } from '../../widgets/lazy-part.tsx';
import { SMALL_WINDOW } from '../../widgets/small-window.ts';
import { useMedia } from '../../widgets/use-media.ts';
import { useTitle } from '../../widgets/use-title.ts';
import { SandboxCards } from './cards/cards.tsx';

import { selectHasSide, selectListsBelowDiagram } from './cards/layout.ts';
import { closePastMessage } from './close-past-message.ts';
import { type LetterKeys, listenForKeys } from './keys.ts';
import { usePinnedSlot } from './pinned-slot.ts';
import { syncWithUrl } from './url-sync.ts';
import './sandbox.css';

const HeaderBar = lazyPart(() => import('./cards/controls.ts'), 'HeaderBar');
const AlgorithmButton = lazyPart(() => import('./cards/controls.ts'), 'AlgorithmButton');

interface SandboxProps {
  /** Further buttons for the header. */
  readonly buttons?: ReactNode;
  /** Stands below the transport. */
  readonly footer?: ReactNode;
  readonly moreKeys?: LetterKeys;
}

export function Sandbox({ buttons, footer, moreKeys }: SandboxProps) {
  const page = usePage();
  const isBoardEnlarged = useUi(({ enlarged }) => enlarged === 'board');
  const description = useMemo(
    () => ({ ...SANDBOX_PICTURE, showsCounts: isBoardEnlarged }),
    [isBoardEnlarged],
  );
  const { setOffersChoices } = useActions();
  const heldDisplay = useHeldDisplay();
  usePreparedWorkers();
  useEffect(() => {
    setOffersChoices(true);
    return () => setOffersChoices(false);
  }, [setOffersChoices]);
  // These calls must start before the URL's session opens, because the engine handles requests in order.
  useEffect(() => runQueuedCalls(page.engine), [page]);
  useEffect(() => syncWithUrl(page), [page]);
  useEffect(() => listenForKeys(page, moreKeys), [page, moreKeys]);
  useEffect(() => closePastMessage(page.store), [page]);
  useEffect(() => noteFirstTouch(page.store), [page]);
  useEffect(() => notifyOfProtocol(page.store), [page]);
  return (
    <DescriptionContext.Provider value={description}>
      <HeldContext.Provider value={heldDisplay}>
        <HeldSummaryContext.Provider value={heldDisplay?.summarise}>
          <Laboratory buttons={buttons} footer={footer} />
        </HeldSummaryContext.Provider>
      </HeldContext.Provider>
    </DescriptionContext.Provider>
  );
}

function Laboratory({ buttons, footer }: SandboxProps) {
  const title = useUi((state) => state.info?.scenario.title ?? 'Sandbox');
  const isPresenting = useUi((state) => state.isPresenting);
  const hidesTools = useUi((state) => state.hidesTools);
  const isUntouched = useUi((state) => state.isUntouched);
  const isSmall = useMedia(SMALL_WINDOW);
  const showsFaults = useUi(
    (state) => selectHasSide(state, isSmall) || selectListsBelowDiagram(state, isSmall),
  );
  const { setSkipsRoutine } = useActions();
  // The title of a scenario would tell a class how it ends.
  useTitle(isPresenting ? 'Presentation' : title);
  useEffect(() => {
    setSkipsRoutine(true);
    return () => setSkipsRoutine(false);
  }, [setSkipsRoutine]);
  usePinnedSlot();
  return (
    <main
      className={`sandbox flex-column${isPresenting ? ' is-lecture' : ''}`}
      data-untouched={isUntouched || undefined}
    >
      <h1 className="visually-hidden">Sandbox</h1>
      {!hidesTools && (
        <>
          <SkipToStage />
          <div className="sandbox-head">
            <HeaderBar rules={<AlgorithmButton />} listsFaults={!showsFaults}>
              {buttons}
            </HeaderBar>
          </div>
          <SandboxCards />
          <Transport />
        </>
      )}
      {footer}
    </main>
  );
}

/** Ends `isUntouched` when the run first moves or the visitor acts. Returns an unsubscribe function. */
function noteFirstTouch(store: UiStore): () => void {
  const check = (state: UiState): void => {
    const hasHistory = !selectIsAtStart(state) || state.info?.canUndo;
    if (state.isUntouched && (hasHistory || state.isPresenting)) store.setState({ isUntouched: false });
  };
  check(store.getState());
  return store.subscribe(check);
}

/**
 * Shows a notice when a scenario, a file or a link changes the protocol. Returns an unsubscribe function.
 */
function notifyOfProtocol(store: UiStore): () => void {
  return store.subscribe(({ info, isPresenting, actions }, { info: before }) => {
    if (isPresenting || info === null || before === null || info.protocol.id === before.protocol.id) return;
    const text = `The protocol is now ${info.protocol.title}. Before, it was ${before.protocol.title}.`;
    actions.notify('scenario', { tone: 'info', text });
  });
}
