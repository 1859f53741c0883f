/** Says so when another scenario, a file or a link brings another protocol. */
import type { UiStore } from '../../store/state/state.ts';

/** Returns a function that stops it. */
export function tellOfProtocol(store: UiStore): () => void {
  return store.subscribe(({ info, actions }, { info: before }) => {
    if (info === null || before === null || info.protocol.id === before.protocol.id) return;
    const text = `The protocol is now ${info.protocol.title}. Before, it was ${before.protocol.title}.`;
    actions.notify('scenario', { tone: 'info', text });
  });
}
