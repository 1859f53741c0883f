/** Plays one answer to a liar's choice to its end, with the commands that `choose` would add. */

import { insertCommands } from '../choices/insert.ts';
import type { Option } from '../choices/options.ts';
import { planAnswer } from '../choices/service.ts';
import { type ChoiceAnswer, isSide } from '../frames/liar-choice.ts';
import type { Outcome } from '../frames/outcome.ts';
import type { OpenSession } from '../open/open-session.ts';
import { playToEnd } from '../outcome/play-to-end.ts';
import { readOutcome } from '../outcome/read-outcome.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Problem } from '../run/problem.ts';
import type { LieResult } from './model/lies.ts';

export async function tryLie(
  session: OpenSession,
  cursor: number,
  answer: ChoiceAnswer,
): Promise<LieResult | Problem> {
  const { run } = session;
  const plan = planAnswer(run, cursor, answer);
  if ('problem' in plan) return plan;
  const { event } = plan.before.spoken;
  const changed = await insertCommands(run, cursor, event.index, plan.parts);
  if ('problem' in changed) return changed;
  const start = run.recording.log.index.instantStart(event.index);
  const played = await playToEnd(session, changed.session, { run, cursor: start });
  const outcome = readOutcome(played);
  return { outcome, contested: listContested(played.run, outcome, plan.answered.options.filter(isSide)) };
}

/** The requests that the two sides are told, as indexes into the record. */
function listContested(run: PageRun, { requests }: Outcome, sides: readonly Option[]): readonly number[] {
  const proposed = sides.flatMap(
    ({ value, request }) =>
      (value && run.recording.log.values.names.find(value)?.requests) || (request ?? []),
  );
  return requests.flatMap(({ client, timestamp }, index) =>
    proposed.some((request) => request.client === client && request.timestamp === timestamp) ? index : [],
  );
}
