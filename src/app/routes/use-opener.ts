/** Opens a run that a lab has made. Back leads to that page again. */

import type { ScenarioSource } from '../../core/scenario/schema.ts';
import { usePage } from '../store/hooks/use-store.ts';
import { OPENING } from '../store/state/opening.ts';
import { SANDBOX } from './screens.ts';
import { hashNow } from './view-state.ts';

/** @returns a function that resolves to false if the run was refused; a notice then gives the reason */
export function useOpener(): (runWith: (protocol: string) => ScenarioSource) => Promise<boolean> {
  const { engine, store } = usePage();
  return async (runWith) => {
    const { actions } = store.getState();
    const catalogue = await engine.catalogue();
    const protocol = catalogue.find(({ id }) => id === OPENING.id)?.protocol ?? '';
    if (!(await actions.open({ kind: 'json', value: runWith(protocol) }))) return false;
    location.hash = (await hashNow(store.getState())) ?? SANDBOX;
    return true;
  };
}
