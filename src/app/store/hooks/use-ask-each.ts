/** Asks the engine one question after the other, and a long one in parts, so that other calls pass. */
import { useEffect, useState } from 'react';
import type { EngineApi } from '../../../engine/engine.ts';
import type { Problem } from '../../../session/open/call.ts';
import { retryLater } from '../../widgets/load-failure.ts';
import { inParts } from '../playback/in-parts.ts';
import { useEngine } from './use-store.ts';

export interface AskedEach<Answer> {
  /** The answers for this key that have arrived so far. */
  readonly answers: readonly Answer[];
  /** The last complete list, which may belong to an earlier key. Empty after a problem. */
  readonly complete: readonly Answer[];
  /** The first problem ends the questions. */
  readonly problem: string | null;
  readonly loading: boolean;
  /** The events so far of the latest question that has taken a while. Null if none has, and at the end. */
  readonly simulated: number | null;
}

type Keyed<Answer> = AskedEach<Answer> & { readonly key: string | null };

const UNASKED = {
  key: null,
  answers: [],
  complete: [],
  problem: null,
  loading: true,
  simulated: null,
} as const;

/** Starts again whenever `key` changes. */
export function useAskEach<Question, Answer extends object>(
  key: string,
  questions: readonly Question[],
  ask: (engine: EngineApi, question: Question) => Promise<Answer | Problem>,
): AskedEach<Answer> {
  const engine = useEngine();
  const [asked, setAsked] = useState<Keyed<Answer>>(UNASKED);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the questions and for `ask`.
  useEffect(() => {
    let stale = false;
    const engineInParts = inParts(engine, {
      progress: (simulated) => setAsked((before) => ({ ...selectForKey(before, key), key, simulated })),
      isStopped: () => stale,
    });
    const askAll = async (): Promise<void> => {
      let answers: readonly Answer[] = [];
      for (const question of questions) {
        const answer = await ask(engineInParts, question);
        if (stale) return;
        if ('problem' in answer)
          return setAsked({ ...UNASKED, key, answers, problem: answer.problem, loading: false });
        answers = [...answers, answer];
        setAsked((before) => ({ ...selectForKey(before, key), key, answers }));
      }
      setAsked({ ...UNASKED, key, answers, complete: answers, loading: false });
    };
    const attempt = (): void => void (stale || askAll().catch(retryLater(attempt)));
    attempt();
    return () => {
      stale = true;
    };
  }, [key, engine]);
  return selectForKey(asked, key);
}

/** Of the answers for another key, only the complete list counts. */
function selectForKey<Answer>(asked: Keyed<Answer>, key: string): Keyed<Answer> {
  return asked.key === key ? asked : { ...UNASKED, complete: asked.complete };
}
