/** Handles a click on a replica. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { usePage } from '../../store/hooks/use-store.ts';
import { useGestures } from './gestures.ts';

/** What a click or Enter on a replica does on this screen. */
export function useReplicaClick(): (replica: ReplicaId, anchor: Element) => void {
  const { store } = usePage();
  const { editable, onReplica } = useGestures();
  return (replica, anchor) => {
    if (onReplica !== undefined) return onReplica(replica, anchor);
    store.getState().actions.select({ kind: 'replica', replica });
    // While a lie is composed, the click has chosen the version that this replica receives.
    const { composing, actions } = store.getState();
    if (editable && composing === null) actions.openFaultMenu(replica, anchor);
  };
}
