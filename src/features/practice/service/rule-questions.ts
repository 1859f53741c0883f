/**
 * Questions about a changed rule. The key follows from what the planted bug's scenario violates, or from the
 * pack's argument for a setting that no scenario shows.
 */
import { loadProof } from '../../../assembly/on-demand/proof.ts';
import { invariant } from '../../../core/kernel/assert.ts';
import { findResult } from '../../../core/proof/results.ts';
import type { Rng } from '../../../explore/swarm/draw/rng.ts';
import type { ChangeOutcome, PackExam, RuleChange } from '../model/pack/exam.ts';
import type { ClusterQuestion, QuizReason } from '../model/quiz.ts';
import {
  CHANGE_PROMPT,
  changeIntro,
  droppedRuleText,
  outcomeTexts,
  STILL_PROVED,
} from '../text/questions.ts';
import { outcomeOf, shuffle } from './decision.ts';
import type { LoadedPractice } from './protocols.ts';

interface SolvedChange {
  readonly topic: string;
  readonly bug: string;
  readonly assumption: string;
  readonly replicas: number;
  readonly outcome: ChangeOutcome;
  readonly reasons: readonly QuizReason[];
}

export async function* generateRuleQuestions(
  loaded: LoadedPractice,
  changes: PackExam['changes'],
  rng: Rng,
): AsyncGenerator<ClusterQuestion> {
  let left = Object.entries(changes).map(([topic, change]) => solveChange(loaded, topic, change));
  // Most bugs violate safety. The outcome is picked first, so that this is not a good guess.
  while (left.length > 0) {
    const outcome = rng.pick('outcome', [...new Set(left.map((change) => change.outcome))]);
    const candidates = left.filter((change) => change.outcome === outcome);
    const picked = rng.pick('change', candidates);
    left = left.filter((change) => change !== picked);
    yield await createQuestion(loaded, picked, rng);
  }
}

function solveChange({ pack }: LoadedPractice, topic: string, change: RuleChange): SolvedChange {
  const { bug = topic, setting, assumption = '', argument = '' } = change;
  if (setting !== undefined) return { topic, bug, assumption, ...setting, reasons: [{ text: argument }] };
  const scenario = pack.plantedBugs.find(({ protocol }) => protocol.bugs?.includes(bug));
  const replicas = scenario?.protocol.replicas;
  invariant(scenario && replicas, `expected a scenario or a setting for ${topic}, found neither`);
  // A story begins with the change, which the question has already stated.
  const story = scenario.story?.slice(1) ?? [];
  const reasons = [
    { text: story.join(' '), run: scenario.id },
    { text: `${pack.definition.bugs[bug]?.why} ${argument}`.trim() },
  ];
  const outcome = worstOutcome(scenario.until?.violated, change);
  return { topic, bug, assumption, replicas, outcome, reasons };
}

function worstOutcome(violated: string | undefined, { needsFault }: RuleChange): ChangeOutcome {
  if (violated === undefined) return 'harmless';
  if (outcomeOf(violated) === 'stall') return 'stall';
  return needsFault ? 'unsafe with fault' : 'unsafe';
}

async function createQuestion(
  { pack, practice }: LoadedPractice,
  change: SolvedChange,
  rng: Rng,
): Promise<ClusterQuestion> {
  const { title, bugs, rules } = pack.definition;
  const bug = bugs[change.bug];
  invariant(bug?.drops && bug.instead, `expected a planted bug of ${title}, found ${change.bug}`);
  const proof = await loadProof(pack.definition.id);
  const isProved = proof !== undefined && findResult(proof, [change.bug])?.result === 'proved';
  const mayLie = practice.runs.lies.length > 0;
  const outcomes = outcomeTexts(mayLie);
  const choices = shuffle(Object.values(outcomes), rng);
  return {
    kind: 'rule',
    topic: change.topic,
    intro: `${changeIntro(title, bug.instead, change.replicas, mayLie)} ${change.assumption}`.trim(),
    tables: [],
    prompt: CHANGE_PROMPT,
    choices: choices.map((text) => ({ text })),
    key: choices.indexOf(outcomes[change.outcome]),
    reasons: [
      ...change.reasons,
      ...(isProved ? [{ text: STILL_PROVED }] : []),
      { text: droppedRuleText(bug.drops, bug.source ?? rules[bug.rule]?.source ?? title) },
    ],
  };
}
