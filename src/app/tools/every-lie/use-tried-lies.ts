/** Asks the engine for one lie after the other, so that other calls get their turn in between. */
import { useEffect, useState } from 'react';
import type { TriedLie } from '../../../session/every-lie/model/groups.ts';
import { tableNotes } from '../../../session/every-lie/text/table.ts';
import type { ChoiceAnswer } from '../../../session/frames/liar-choice.ts';
import { useEngine } from '../../store/hooks/use-store.ts';
import { inParts } from '../../store/playback/in-parts.ts';

export interface Trial {
  readonly answers: readonly ChoiceAnswer[];
  readonly tried: readonly TriedLie[];
  readonly problem: string | null;
}

const FAILED = 'The lies could not be tried. Close the table, and try again';

/** Results belong to the list that they were asked for, so those of an earlier run are never returned. */
export function useTriedLies(cursor: number, answers: readonly ChoiceAnswer[]): Trial {
  const engine = useEngine();
  const [trial, setTrial] = useState<Trial | null>(null);
  useEffect(() => {
    let isStale = false;
    // The table shows its progress in lies.
    const engineInParts = inParts(engine, { progress() {}, isStopped: () => isStale });
    const tryAll = async (): Promise<void> => {
      let tried: readonly TriedLie[] = [];
      for (const answer of answers) {
        const result = await engineInParts.tryLie(cursor, answer).catch(() => ({ problem: FAILED }));
        if (isStale) return;
        if ('problem' in result) return setTrial({ answers, tried: [], problem: result.problem });
        tried = [...tried, { ...result, answer }];
        setTrial({ answers, tried, problem: null });
      }
    };
    void tryAll();
    return () => {
      isStale = true;
    };
  }, [engine, cursor, answers]);
  if (answers.length === 0) return { answers, tried: [], problem: tableNotes.tooLarge };
  return trial?.answers === answers ? trial : { answers, tried: [], problem: null };
}
