/** The prepared runs as places of the search and of the scenario menu. */
import { chooseAnswer } from '../../core/scenario/questions.ts';
import type { ListedRun } from '../../session/questions/prepared-runs.ts';
import type { CatalogueEntry } from '../../session/run/sources.ts';
import { questionHash, scenarioHash } from '../routes/scenario-hash.ts';
import type { Searchable } from './searchable.ts';

/** An entry of the bare catalogue has no questions. */
export type IndexedRun = CatalogueEntry & Partial<Pick<ListedRun, 'questions' | 'answer' | 'bug'>>;

export function toRunPlace(run: IndexedRun): Searchable {
  const { id, title, story, protocol, protocolTitle = protocol, replicas, questions = [], answer } = run;
  return {
    kind: 'scenario',
    hash: scenarioHash(protocol, id),
    title,
    says: `${protocolTitle}. ${story[0] ?? ''}`,
    protocol,
    hasChangedRule: run.bug !== undefined,
    // An id of one word may be meant as an ordinary word.
    also: id.includes('-') ? [id] : [],
    about: [
      ...story.slice(1),
      answer,
      ...questions.map((question) => question.answer),
      `n = ${replicas}`,
    ].join(' '),
    questions: questions.map((question, index) => ({
      ...question,
      hash: questionHash(protocol, id, index),
      answer: chooseAnswer(question, run),
    })),
  };
}
