/** The program that answers the page's questions about a situation, behind the worker border. */
import { createBirpc } from 'birpc';
import { accept } from '../../../core/scenario/problem.ts';
import type { Port } from '../../../session/threads/connect.ts';
import type { Inquiry } from '../model/link.ts';
import type {
  Fate,
  FollowUp,
  SituationAnswer,
  SituationReport,
  SituationResult,
} from '../model/situation.ts';
import { type AskedSituation, askSituation } from '../service/ask.ts';

/** The page asks for one part after the other, so that a quick answer does not wait for a slow one. */
export interface PartInquiry extends Inquiry {
  readonly part: keyof Findings;
}

/** A topic is absent if it was not asked for, and null if the situation has no such question. */
export interface Findings {
  readonly report: SituationReport;
  readonly loss?: LossFinding | null;
  readonly leader?: LeaderFinding | null;
}

export interface LossFinding {
  readonly question: FollowUp;
  readonly fate: Fate;
}

export interface LeaderFinding {
  readonly question: FollowUp;
  readonly answer: SituationAnswer;
  /** The answer for each value that the next leader might propose. Empty for questions of another kind. */
  readonly overview: readonly (FollowUp & Pick<SituationAnswer, 'answer'>)[];
}

export interface SolverCalls {
  inquire(inquiry: PartInquiry): Promise<SituationResult<Findings>>;
}

/** What the program calls on the page. */
export interface SolverWatcher {
  onProgress(tried: number): void;
}

export function serveSolver(port: Port): void {
  const inquire = createInquirer((tried) => void page.onProgress.asEvent(tried));
  const page = createBirpc<SolverWatcher, SolverCalls>({ inquire }, port);
}

/** It keeps the last situation with its answers, so that another question does not repeat a search. */
export function createInquirer(onProgress: SolverWatcher['onProgress']): SolverCalls['inquire'] {
  let last: { readonly key: string; readonly result: SituationResult<AskedSituation> } | undefined;
  return async ({ situation, asked, part }) => {
    const key = JSON.stringify(situation);
    if (last?.key !== key) {
      const result = await askSituation(situation, onProgress);
      last = { key, result: result.ok ? accept(withMemory(result.value)) : result };
    }
    if (!last.result.ok) return last.result;
    const solved = last.result.value;
    const { report } = solved;
    if (part === 'report') return accept({ report });
    const questions = report.questions.filter(({ topic }) => topic === part);
    const [question = questions[0]] = asked.flatMap((id) => questions.filter((other) => other.id === id));
    if (question === undefined) return accept({ report, [part]: null });
    if (part === 'loss') return accept({ report, loss: { question, fate: await solved.fate(question.id) } });
    const overview = await answerProposals(solved, questions);
    return accept({ report, leader: { question, answer: await solved.answer(question.id), overview } });
  };
}

/** Questions about whole rows need no overview, because the notes beside the rows give it. */
function answerProposals(
  { answer }: AskedSituation,
  questions: readonly FollowUp[],
): Promise<LeaderFinding['overview']> {
  const proposals = questions.filter(({ places }) => places.every(({ column }) => column !== undefined));
  return Promise.all(
    proposals.map(async (question) => ({ ...question, answer: (await answer(question.id)).answer })),
  );
}

function withMemory(solved: AskedSituation): AskedSituation {
  return { ...solved, answer: remember(solved.answer), fate: remember(solved.fate) };
}

function remember<T>(find: (id: string) => T): (id: string) => T {
  const found = new Map<string, T>();
  return (id) => {
    const result = found.get(id) ?? find(id);
    found.set(id, result);
    return result;
  };
}
