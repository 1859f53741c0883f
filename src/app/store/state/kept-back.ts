/** Tells whether messages of some kind are being kept back, so that others may do their job. */
import type { UiState } from './state.ts';

export function selectKeepsBack({ frame }: Pick<UiState, 'frame'>): boolean {
  if (frame === null) return false;
  const withholds = frame.replicas.some(
    ({ behaviour, also }) => behaviour === 'withhold' || also?.includes('withhold'),
  );
  return withholds || frame.rules !== undefined;
}
