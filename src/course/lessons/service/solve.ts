/** Finds the answers to a question, and the right ones, by measuring the run. Lessons contain no answers. */
import { endpointName } from '../../../core/text/names.ts';
import type { LessonQuestion } from '../model/picture.ts';
import type { Question } from '../model/types.ts';
import { holds } from './claims.ts';
import { measure, numberOf } from './measures.ts';
import { replicaIds, type Window } from './window.ts';

export interface Solution {
  readonly answers: LessonQuestion['answers'];
  readonly right: readonly number[];
}

export function solve(ask: Question, window: Window): Solution {
  switch (ask.ask) {
    case 'number': {
      const all = new Set([ask.answer, ...ask.others].map((amount) => numberOf(amount, window)));
      const answers = [...all].sort((a, b) => a - b).map((value) => ({ value, text: String(value) }));
      return { answers, right: [numberOf(ask.answer, window)] };
    }
    case 'replica': {
      const named = measure(ask.answer, window);
      const ids = replicaIds(window.run);
      return {
        answers: ids.map((value) => ({ value, text: endpointName(value) })),
        right: ids.filter((id) => Array.isArray(named) && named.includes(id)),
      };
    }
    case 'choice':
      return {
        answers: ask.choices.map(({ text }, value) => ({ value, text })),
        right: ask.choices.flatMap((choice, value) => (holds(choice.holds, window) ? [value] : [])),
      };
  }
}
