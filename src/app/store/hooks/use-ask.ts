/**
 * Asks the engine for a detail and keeps the last answer until the next one arrives, so that panels do not
 * flicker while the playhead moves. Outdated answers are dropped.
 */
import { useEffect, useState } from 'react';
import type { EngineApi } from '../../../engine/engine.ts';
import type { Problem } from '../../../session/open/call.ts';
import { onRetry, retryLater } from '../../widgets/load-failure.ts';
import { inParts } from '../playback/in-parts.ts';
import { runKey } from '../state/run-key.ts';
import { useEngine, useUi } from './use-store.ts';

export interface AskState<T> {
  /** The last answer; null before the first one and after a problem. */
  readonly value: T | null;
  readonly problem: string | null;
  readonly loading: boolean;
  /** The events so far of a question in parts, once it has taken a while. Otherwise null. */
  readonly simulated: number | null;
}

/** @param engineInParts for a question that may simulate a long run. It ends when the key changes. */
type Ask<T> = (engine: EngineApi, engineInParts: EngineApi) => Promise<T | Problem>;

type Answer<T> = Pick<AskState<T>, 'value' | 'problem'>;
type KeyedAnswer<T> = Answer<T> & { readonly key: string | null };

const UNASKED = { key: null, value: null, problem: null } as const;

/** Asks again whenever `key` changes. A null key asks nothing. */
export function useAsk<T>(key: string | null, ask: Ask<T>): AskState<T> {
  const engine = useEngine();
  const [answered, setAnswered] = useState<KeyedAnswer<T>>(UNASKED);
  const [simulated, setSimulated] = useState<number | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for what `ask` closes over.
  useEffect(() => {
    if (key === null) {
      setAnswered(UNASKED);
      return;
    }
    let stale = false;
    const engineInParts = inParts(engine, { progress: setSimulated, isStopped: () => stale });
    const attempt = (): void => {
      if (stale) return;
      ask(engine, engineInParts).then((answer) => {
        const state = toAskState(answer);
        if (state.problem !== null) onRetry(attempt);
        if (!stale) setAnswered({ key, ...state });
      }, retryLater(attempt));
    };
    attempt();
    return () => {
      stale = true;
      setSimulated(null);
    };
  }, [key, engine]);
  // It follows from the key. Set in the effect, it would call an outdated answer complete for one frame.
  const loading = key !== null && key !== answered.key;
  return { value: answered.value, problem: answered.problem, loading, simulated: loading ? simulated : null };
}

function toAskState<T>(answer: T | Problem): Answer<T> {
  if (typeof answer === 'object' && answer !== null && 'problem' in answer) {
    return { value: null, problem: answer.problem };
  }
  return { value: answer as T, problem: null };
}

/** Identifies the open run in the key of a question. */
export function useRunKey(): string {
  return useUi(({ info }) => (info === null ? '' : runKey(info)));
}
