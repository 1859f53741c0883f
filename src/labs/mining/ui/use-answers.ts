/** Asks the lab's service one question after the other, and has the answers as they come. */
import { useEffect, useState } from 'react';
import { useEngine } from '../../../app/store/hooks/use-store.ts';
import { labCalls } from '../../../engine/lab-calls.ts';
import type { Problem, Remote } from '../../../session/open/call.ts';
import type { service } from '../service.ts';

interface Answers<Answer> {
  readonly list: readonly Answer[];
  readonly problem: string | null;
}

const NONE = { list: [], problem: null } as const;

/** @param key what the questions belong to; with another key, they begin anew */
export function useAnswers<Question, Answer extends object>(
  key: string,
  questions: readonly Question[],
  ask: (calls: Remote<ReturnType<typeof service>>, question: Question) => Promise<Answer | Problem>,
): Answers<Answer> {
  const engine = useEngine();
  const [found, setFound] = useState<Answers<Answer> & { readonly key: string }>({ key, ...NONE });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the questions and for `ask`.
  useEffect(() => {
    let isCurrent = true;
    void (async () => {
      let list: readonly Answer[] = [];
      for (const question of questions) {
        const answer = await ask(labCalls<typeof service>(engine, 'mining'), question);
        if (!isCurrent) return;
        if ('problem' in answer) return setFound({ key, list, problem: answer.problem });
        list = [...list, answer];
        setFound({ key, list, problem: null });
      }
    })();
    return () => {
      isCurrent = false;
    };
  }, [key, engine]);
  return found.key === key ? found : NONE;
}
