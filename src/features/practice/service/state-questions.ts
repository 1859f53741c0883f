/**
 * Questions that begin with a state. The pack generates random drafts, and a draft counts only if one of its
 * wrong rules gives another answer than the key.
 */

import type { Rng } from '../../../explore/swarm/draw/rng.ts';
import type { SituationRun } from '../../situations/model/situation.ts';
import { confirmClaim } from '../../situations/service/confirm.ts';
import { limits } from '../model/limits.ts';
import type { PackExam, StateDraft } from '../model/pack/exam.ts';
import { distinct, range } from '../model/pack/parts.ts';
import type { ClusterQuestion, QuizChoice, QuizReason } from '../model/quiz.ts';
import { stateKey } from '../model/repeats.ts';
import { selectionText } from '../text/questions.ts';
import { shuffle } from './decision.ts';

/** The topics take turns, until none gives a new question. No state is shown twice. */
export async function* generateStateQuestions(
  protocol: string,
  topics: PackExam['topics'],
  rng: Rng,
): AsyncGenerator<ClusterQuestion> {
  const turns = [...shuffle(Object.entries(topics), rng)];
  const seen = new Set<string>();
  const asked: StateDraft[] = [];
  for (let turn = turns.shift(); turn; turn = turns.shift()) {
    const [topic, generate] = turn;
    const drafts = collectDrafts(() => generate(rng), seen);
    for (const draft of rankDrafts(drafts, asked)) {
      const reasons = await confirmFindings(protocol, draft);
      if (reasons === null) continue;
      for (const state of draft.states) seen.add(stateKey(state));
      asked.push(draft);
      turns.push(turn);
      const { intro, tables, prompt } = draft;
      yield { kind: 'state', topic, intro, tables, prompt, reasons, ...createChoices(draft, rng) };
      break;
    }
  }
}

function collectDrafts(generate: () => StateDraft | null, seen: ReadonlySet<string>): readonly StateDraft[] {
  const drafts: StateDraft[] = [];
  for (let tried = 0; tried < limits.triesForQuestion && drafts.length < limits.drafts; tried++) {
    const draft = generate();
    if (draft === null || listMistakes(draft).length === 0) continue;
    const fresh = distinct(draft.states.map(stateKey)).filter((key) => !seen.has(key));
    if (fresh.length === draft.states.length) drafts.push(draft);
  }
  return drafts;
}

/** The answers of the wrong rules that differ from the key. */
function listMistakes({ mistakes, right, items }: StateDraft): readonly QuizChoice[] {
  return Object.entries(mistakes)
    .map(([mistake, selected]) => ({ mistake, text: selectionText(selected, items) }))
    .filter(({ text }) => text !== selectionText(right, items));
}

/** Prefers drafts that expose two mistakes, and other mistakes than the earlier questions did. */
function rankDrafts(drafts: readonly StateDraft[], asked: readonly StateDraft[]): readonly StateDraft[] {
  const exposed = (draft: StateDraft): readonly unknown[] =>
    listMistakes(draft).map(({ mistake }) => mistake);
  const earlier = asked.map((draft) => exposed(draft).join());
  const cost = (mistakes: readonly unknown[]): number =>
    2 * earlier.filter((other) => other === mistakes.join()).length - Math.min(2, mistakes.length);
  return drafts.toSorted((a, b) => cost(exposed(a)) - cost(exposed(b)));
}

/** Null if the solver could not tell, or the real replicas did not confirm it. */
async function confirmFindings(protocol: string, { findings }: StateDraft): Promise<QuizReason[] | null> {
  const reasons: QuizReason[] = [];
  for (const finding of findings) {
    if (typeof finding === 'string') {
      reasons.push({ text: finding });
      continue;
    }
    const { question, rows, claim } = finding;
    const { answer, headline, reason, run } = await confirmClaim({ protocol, rows, bugs: [] }, claim);
    if (answer === 'unknown') return null;
    const link = run && { run: { session: run.session, cursor: run.from } };
    reasons.push({ text: `${question} ${headline} ${run?.from === 0 ? tellRun(run) : reason}`, ...link });
  }
  return reasons;
}

/** A run that leads to a state is its only proof, so the printed key tells what happens in it. */
function tellRun(run: SituationRun): string {
  const { scenario } = run.session.session;
  return typeof scenario === 'string' ? '' : (scenario.captions ?? []).map(({ say }) => say).join(' ');
}

function createChoices(draft: StateDraft, rng: Rng): Pick<ClusterQuestion, 'choices' | 'key'> {
  const { items, plausible = listSubsets(items) } = draft;
  const right = { text: selectionText(draft.right, items) };
  const others = shuffle(plausible, rng).map((selected) => ({ text: selectionText(selected, items) }));
  const offered = [right, ...listMistakes(draft), ...others]
    .filter((choice, index, all) => all.findIndex(({ text }) => text === choice.text) === index)
    .slice(0, limits.quizChoices);
  const choices = shuffle(offered, rng);
  return { choices, key: choices.indexOf(right) };
}

function listSubsets(items: readonly string[]): readonly (readonly string[])[] {
  return range(0, 2 ** items.length - 1).map((mask) => items.filter((_, index) => mask & (1 << index)));
}
