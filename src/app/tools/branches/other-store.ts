/**
 * The store for the second stage: a copy of the page's store with the other branch's frame. It follows the
 * page and refuses every act, because acts go to the open branch.
 */

import { useEffect, useMemo, useSyncExternalStore } from 'react';
import { createStore } from 'zustand/vanilla';
import type { Frame, StepSubject } from '../../../session/frames/frame.ts';
import { usePage, useUi } from '../../store/hooks/use-store.ts';
import type { UiActions, UiState, UiStore } from '../../store/state/state.ts';
import { selectSubjectSlot } from '../../store/state/subject.ts';

/** The other branch's frame for the time on the clock; null until the first one has loaded. */
export function useBesideFrame(): Frame | null {
  const { clock } = usePage();
  const beside = useUi((state) => state.beside);
  const frameNow = () => beside?.way.findLast(({ at }) => at <= clock.time()) ?? beside?.way[0] ?? null;
  return useSyncExternalStore(clock.subscribe, frameNow, frameNow);
}

/** Creates one store, which lasts as long as the second stage is open. */
export function useOtherStore(own: Frame | null): UiStore {
  const { store } = usePage();
  const open = useUi((state) => state.frame);
  const isSameProtocol = useUi(({ beside }) => beside?.info === undefined);
  const frame = useMemo(() => {
    const subject = own && open && findSameSubject(own, open, isSameProtocol);
    return own && subject ? { ...own, subject } : own;
  }, [own, open, isSameProtocol]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the first frame; later ones follow below.
  const other = useMemo(() => createStore(() => otherState(store, frame)) as UiStore, [store]);
  useEffect(() => {
    const follow = () => other.setState(otherState(store, frame), true);
    follow();
    return store.subscribe(follow);
  }, [store, other, frame]);
  return other;
}

/** Another protocol, or another chain of blocks, may hold the subject's value in another slot. */
function findSameSubject(own: Frame, open: Frame, isSameProtocol: boolean): StepSubject | undefined {
  const { subject, board, letters } = open;
  if (subject === undefined || (isSameProtocol && board && 'columns' in board)) return subject;
  const letter = letters?.[subject.value ?? ''];
  const held = own.replicas
    .flatMap(({ glyph }) => glyph?.slots ?? [])
    .find(({ digest }) => letter && own.letters?.[digest ?? ''] === letter);
  return held && { ...subject, slot: held.slot, value: held.digest };
}

function otherState(store: UiStore, frame: Frame | null): UiState & { readonly actions: UiActions } {
  const state = store.getState();
  const { selection, actions } = state;
  const shared = selection?.kind === 'replica' || selection?.kind === 'client' ? selection : null;
  return {
    ...state,
    frame,
    landed: frame,
    info: state.beside?.info ?? state.info,
    // Seen from this stage, the run beside it is the open one.
    beside: state.beside && { ...state.beside, way: state.frame ? [state.frame] : [] },
    ...(state.beside?.viewer !== undefined && { pinnedSlot: selectSubjectSlot(state) }),
    selection: shared,
    activeTool: null,
    actions: looking(actions, () => store.getState()),
  };
}

/** Replaces every action that changes the run by a refusal with its reason. */
function looking(actions: UiActions, state: () => Pick<UiState, 'beside' | 'info'>): UiActions {
  const inLocalView = () => state().beside?.viewer !== undefined;
  const refuse = (): void => {
    const { beside, info } = state();
    const text = inLocalView()
      ? 'This side shows what one replica knows. Act in the first picture.'
      : beside?.without !== undefined ||
          (beside?.info?.unplayed !== undefined && info?.unplayed === undefined)
        ? 'Act on the first run. What you do there happens in both.'
        : 'Actions only apply to the open branch, so open this branch first.';
    actions.notify('branches', { tone: 'info', text });
  };
  const refuseAction = async (): Promise<boolean> => {
    refuse();
    return false;
  };
  return {
    ...actions,
    select: (selection) => {
      if (selection === null || selection.kind === 'replica' || selection.kind === 'client') {
        return actions.select(selection);
      }
      const text = inLocalView()
        ? 'This side shows what one replica knows. Open messages in the first picture.'
        : 'You can open messages only in the first of the two runs.';
      actions.notify('branches', { tone: 'info', text });
    },
    intervene: refuseAction,
    interveneAll: refuseAction,
    applyFault: refuseAction,
    followCorruption: refuseAction,
    move: refuseAction,
  };
}
