/** The calls about challenges. Each attempt of a hand-in is replayed in a run of its own. */

import { known } from '../../../assembly/known.ts';
import { runScenario } from '../../../assembly/run.ts';
import { workloadRows } from '../../../assembly/workload.ts';
import { call, type Problem } from '../../../session/open/call.ts';
import type { OpenSession } from '../../../session/open/open-session.ts';
import { challenges } from '../model/challenges.ts';
import { checkHandIn } from '../model/hand-in.ts';
import { type Judgement, judge, type Tried, triesIn } from '../model/judge.ts';
import { statementsTo } from './statements.ts';

export const challengeService = (session: OpenSession) => ({
  challenges: call({ full: () => challenges, local: 'same' }),
  /** A visitor may take any replica's seat, so what each one has received is no secret. */
  statementsTo: call({
    full: (replicas: readonly number[], cursor: number) =>
      statementsTo(session.run, replicas, session.within(cursor)),
    local: 'same',
  }),
  /** A hand-in that names a hidden liar correctly opens that run to the full view. */
  gradeChallenge: call({ full: (handIn: unknown) => grade(session, handIn), local: 'same' }),
});

async function grade(
  session: OpenSession,
  value: unknown,
): Promise<(Judgement & { tries: number }) | Problem> {
  const checked = checkHandIn(value, known);
  if (!checked.ok) return { problem: checked.problem };
  const { handIn, challenge, runs } = checked.value;
  const tried: Tried[] = [];
  for (const [at, scenario] of runs.entries()) {
    const rows = workloadRows(scenario, null);
    const attempt = handIn.attempts[at];
    if (!rows.ok) return { problem: rows.problem };
    if (attempt !== undefined) tried.push({ ...attempt, report: await runScenario(scenario, rows.value) });
  }
  const judgement = judge(challenge, tried, handIn.predictions);
  const last = runs.at(-1);
  if (judgement.solved && challenge.goal.goal === 'name-liar' && last !== undefined) session.revealLiar(last);
  return { ...judgement, tries: triesIn(tried) };
}
