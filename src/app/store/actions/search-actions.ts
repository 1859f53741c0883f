/**
 * Store actions for the filter and the search: change the filter, find matching events, and move between
 * them.
 */
import type { EngineApi } from '../../../engine/engine.ts';
import { inParts } from '../playback/in-parts.ts';
import { type Filter, NO_FILTER, toQuery } from '../state/filter.ts';
import { runKey } from '../state/run-key.ts';
import { selectCursor, type UiState, type UiStore } from '../state/state.ts';
import type { ToolActions } from '../state/tools.ts';
import { foundFrom } from './found.ts';

/** After the run has grown, the search waits this long before it covers the new events, ms. */
const GROWN_MS = 250;

export function createSearchActions(
  engine: EngineApi,
  store: UiStore,
): Pick<ToolActions, 'setFilter' | 'clearFilter' | 'walkFound'> {
  const { getState: get, setState: set } = store;
  let asked = 0;
  const find = async (restMs: number): Promise<void> => {
    const mine = ++asked;
    set({ searched: null });
    if (restMs > 0) await new Promise((resolve) => setTimeout(resolve, restMs));
    // The visitor may have typed more in the meantime.
    if (mine !== asked) return;
    const { filter, info } = get();
    const query = toQuery(filter);
    if (query === null || info === null) return set({ search: null });
    // Opening another scenario clears the filter.
    const isStopped = (): boolean => mine !== asked || get().filter !== filter;
    const progress = (searched: number): void => set({ searched });
    const found = await inParts(engine, { progress, isStopped }).search(query);
    if (mine !== asked) return;
    if (isStopped()) return set({ searched: null });
    // A long search pauses, so the user may have changed the run or chosen a replica's view meanwhile.
    if (runKey(get().info ?? info) !== runKey(info)) return find(0);
    set({ search: { query, found, length: info.length }, searched: null });
  };
  const setFilter = async (changes: Partial<Filter>, restMs = 0) => {
    set({ filter: { ...get().filter, ...changes } });
    await find(restMs);
  };
  store.subscribe((now, before) => {
    if (isOutdated(now, before)) void find(GROWN_MS);
  });
  return {
    setFilter,
    clearFilter: () => setFilter(NO_FILTER),
    walkFound: async (back) => {
      const { search, actions } = get();
      const cursor = selectCursor(get());
      const next = foundFrom(search?.found ?? [], cursor, back);
      if (next === null) {
        set({
          spoken: back ? 'Nothing was found before this event.' : 'Nothing was found after this event.',
        });
        return false;
      }
      if (!(await actions.move({ kind: 'event', target: next }))) return false;
      // Not `select`, whose evidence would replace the search in the side panel.
      set({ selection: { kind: 'event', event: next - 1 } });
      return true;
    },
  };
}

/** A search for words reads the whole run, so it is not repeated automatically when the run grows. */
function isOutdated({ info, search }: UiState, before: UiState): boolean {
  if (search === null || info === null || before.info === null || info === before.info) return false;
  if (runKey(info) !== runKey(before.info)) return true;
  return (
    info.length !== search.length && info.length !== before.info.length && search.query.words === undefined
  );
}
