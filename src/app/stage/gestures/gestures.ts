/**
 * What pointer and keys do on the ring. Without any of these, a visitor only looks: a click selects a
 * replica.
 */
import { createContext, useContext } from 'react';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { ReplicaFrame } from '../../../session/frames/frame.ts';
import type { LiarChoice } from '../../../session/frames/liar-choice.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { nextOption, selectOpenChoice, type TaskChoice } from '../../store/state/choosing.ts';

export interface Gestures {
  /** The sandbox: faults have their cures, and a stroke cuts links. */
  readonly editable?: boolean | undefined;
  /** Takes the place of what a click or Enter on a replica does. `anchor` is the replica's circle. */
  readonly onReplica?: ((replica: ReplicaId, anchor: Element) => void) | undefined;
  /** Names a replica as a plain button, in place of the sentence with its whole state. */
  readonly nameReplica?: ((replica: ReplicaFrame) => string) | undefined;
  /** The replicas that are drawn as chosen. Absent: the selected one. */
  readonly marked?: readonly ReplicaId[] | undefined;
  /** The replicas that the visitor plays. Their role ends in "(you)". */
  readonly yours?: readonly ReplicaId[] | undefined;
}

export const GesturesContext = createContext<Gestures>({});

export function useGestures(): Gestures {
  return useContext(GesturesContext);
}

/** The liar's choice that this ring shows. A ring that only follows another one shows none. */
export function useOpenChoice(): LiarChoice | null {
  const { editable } = useGestures();
  return useUi((state) => state.taskChoice?.choice ?? (editable ? selectOpenChoice(state) : null));
}

/** A lesson shows its choice alone. Elsewhere a choice lies over the usual stage. */
export function useIsChoiceAlone(): boolean {
  return useUi(({ taskChoice }) => taskChoice?.isAlone === true);
}

/** Answers the open choice. */
export function useChoose(): TaskChoice['choose'] {
  const { choose } = useActions();
  return useUi(({ taskChoice }) => taskChoice?.choose ?? choose);
}

/** Gives a receiver its next option. False if the replica is no receiver of an open choice. */
export function useNextOption(): (replica: ReplicaId) => boolean {
  const choice = useOpenChoice();
  const choose = useChoose();
  return (replica) => {
    const next = choice && nextOption(choice, replica);
    if (choice && next) void choose({ liar: choice.liar, about: choice.about, hears: { [replica]: next } });
    return next !== null;
  };
}

/** What a click or Enter on a replica does on this screen. */
export function useReplicaClick(): (replica: ReplicaId, anchor: Element) => void {
  const { pickTarget } = useActions();
  const { onReplica } = useGestures();
  const isChoiceAlone = useIsChoiceAlone();
  const selectNext = useNextOption();
  return (replica, anchor) => {
    if (onReplica !== undefined) return onReplica(replica, anchor);
    if (isChoiceAlone && selectNext(replica)) return;
    void pickTarget({ kind: 'replica', replica });
  };
}
