/**
 * Starts the replicas' workers as soon as a run is shown, so that the first Deliver need not wait for them.
 */
import { useEffect } from 'react';
import { usePage, useUi } from './use-store.ts';

export function usePreparedWorkers(isNeeded = true): void {
  const { engine } = usePage();
  const run = useUi(
    ({ info }) => info && `${info.scenario.id} ${info.protocol.id} ${info.replicas} ${info.seed}`,
  );
  useEffect(() => {
    if (isNeeded && run !== null) void engine.prepare();
  }, [engine, run, isNeeded]);
}
