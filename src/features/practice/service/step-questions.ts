/** Questions about the next step of one replica, at the moments where a common mistake gives another step. */

import type { Rng } from '../../../explore/swarm/draw/rng.ts';
import { limits } from '../model/limits.ts';
import type { PitfallSpec } from '../model/pack/tables.ts';
import type { StepQuestion } from '../model/quiz.ts';
import { stepKey } from '../model/repeats.ts';
import { createDecision, shuffle } from './decision.ts';
import type { LoadedPractice } from './protocols.ts';
import { playDrawnRun } from './run.ts';
import type { SeatSituation } from './situations.ts';

/** The pitfalls take turns, until none gives a new question. */
export async function* generateStepQuestions(data: LoadedPractice, rng: Rng): AsyncGenerator<StepQuestion> {
  const turns = [...shuffle(data.practice.pitfalls, rng)];
  const seen = new Set<string>();
  for (let pitfall = turns.shift(); pitfall; pitfall = turns.shift()) {
    const question = await findQuestion(data, pitfall, seen, rng);
    if (question === null) continue;
    seen.add(stepKey(question));
    turns.push(pitfall);
    yield question;
  }
}

async function findQuestion(
  data: LoadedPractice,
  pitfall: PitfallSpec,
  seen: ReadonlySet<string>,
  rng: Rng,
): Promise<StepQuestion | null> {
  const { rule, mistake } = pitfall;
  for (let tried = 0; tried < limits.runsForQuestion; tried++) {
    const run = await playDrawnRun(data, rule, rng);
    const moments = run.moments.filter(
      ({ situation }) => situation.rule === rule && situation.meets(pitfall),
    );
    for (const moment of shuffle(moments, rng)) {
      const decision = createDecision(run, moment, rng, (situation) => reword(situation, pitfall));
      if (!seen.has(stepKey(decision))) return { ...decision, kind: 'step', mistake, session: run.session };
    }
  }
  return null;
}

function reword(situation: SeatSituation, { prompt }: PitfallSpec): SeatSituation {
  if (prompt === undefined) return situation;
  const options = situation.options.flatMap((option) =>
    option.answer ? { ...option, text: option.answer } : [],
  );
  return { ...situation, prompt, options };
}
