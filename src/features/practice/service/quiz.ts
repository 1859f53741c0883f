/**
 * Generates a quiz. The kinds of questions take turns, and a kind that runs out leaves its turns to others.
 */
import { accept, type Checked, refuse, show } from '../../../core/scenario/problem.ts';
import { createRng } from '../../../explore/swarm/draw/rng.ts';
import {
  MAX_QUESTIONS,
  type Quiz,
  type QuizKind,
  type QuizQuestion,
  type QuizRequest,
} from '../model/quiz.ts';
import { shortfallText } from '../text/questions.ts';
import { loadExam, loadPractice } from './protocols.ts';
import { generateRuleQuestions } from './rule-questions.ts';
import { generateStateQuestions } from './state-questions.ts';
import { generateStepQuestions } from './step-questions.ts';

const KINDS_IN_TURN: readonly QuizKind[] = [
  'state',
  'rule',
  'state',
  'step',
  'state',
  'state',
  'rule',
  'state',
];

export async function drawQuiz(
  request: QuizRequest,
  onProgress?: (drawn: number) => void,
): Promise<Checked<Quiz>> {
  const { protocol, seed, count, kind } = request;
  const loaded = await loadPractice(request);
  if (!loaded.ok) return loaded;
  if (!Number.isInteger(count) || count < 1 || count > MAX_QUESTIONS)
    return refuse(`expected a count from 1 to ${MAX_QUESTIONS}, found ${show(count)}`);
  const { pack } = loaded.value;
  const { topics = {}, changes = {} } = await loadExam(protocol);
  const rng = createRng(seed);
  const sources = {
    state: generateStateQuestions(protocol, topics, rng),
    rule: generateRuleQuestions(loaded.value, changes, rng),
    step: generateStepQuestions(loaded.value, rng),
  };
  const turns = KINDS_IN_TURN.filter((turn) => turn === (kind ?? turn));
  const questions: QuizQuestion[] = [];
  for (let turn = turns.shift(); turn && questions.length < count; turn = turns.shift()) {
    onProgress?.(questions.length);
    const next = await sources[turn].next();
    if (next.done) continue;
    questions.push(next.value);
    turns.push(turn);
  }
  const shortfall = questions.length < count && { shortfall: shortfallText(questions.length, count) };
  return accept({ protocol, title: pack.definition.title, seed, kind, questions, ...shortfall });
}
