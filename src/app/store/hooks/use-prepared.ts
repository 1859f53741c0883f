/**
 * Starts the replicas' workers when the user first reaches for the page, so that the first Round is quick.
 */
import { useEffect } from 'react';
import { usePage, useUi } from './use-store.ts';

const signs = ['pointermove', 'pointerdown', 'keydown'] as const;

export function usePreparedWorkers(): void {
  const { engine } = usePage();
  const isOpen = useUi((state) => state.info !== null);
  useEffect(() => {
    if (!isOpen) return;
    const waiting = new AbortController();
    const prepare = () => {
      waiting.abort();
      void engine.prepare();
    };
    for (const sign of signs) addEventListener(sign, prepare, { signal: waiting.signal });
    return () => waiting.abort();
  }, [engine, isOpen]);
}
