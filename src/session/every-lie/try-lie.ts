/** Plays one answer to a liar's choice to its end, with the commands that `choose` would add. */
import { insertCommands } from '../choices/insert.ts';
import { planAnswer } from '../choices/service.ts';
import type { ChoiceAnswer } from '../frames/liar-choice.ts';
import { findHarm, listDecided } from '../frames/outcome.ts';
import type { OpenSession } from '../open/open-session.ts';
import { playToEnd } from '../outcome/play-to-end.ts';
import { readOutcome } from '../outcome/read-outcome.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Problem } from '../run/problem.ts';
import type { LieResult } from './model/lies.ts';
import { lieLimits } from './model/limits.ts';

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
  const isUnsafe = findHarm(outcome)?.kind === 'always';
  if (outcome.did === null) return { outcome, isUnsafe, ...readFirstPayment(played.run, start) };
  const decided = listDecided(outcome);
  return { outcome, isUnsafe, decided, wait: null, leavesBehind: false };
}

/** Looks only at the first slot after the cursor `start`, because the lie was about that slot. */
function readFirstPayment(run: PageRun, start: number): Pick<LieResult, 'decided' | 'wait' | 'leavesBehind'> {
  const { work, values, index } = run.recording.log;
  const { replicas } = run.recording.pictureAt(run.length);
  const honest = [...replicas.keys()].filter((id) => replicas[id]?.behaviour === 'honest');
  const executions = work.executions
    .slice()
    .filter(({ replica, commands }) => honest.includes(replica) && commands.length > 0);
  const earlier = new Set(executions.filter(({ cursor }) => cursor <= start).map(({ slot }) => slot));
  const first = executions.find(({ slot }) => !earlier.has(slot));
  const ofSlot = executions.filter(({ slot }) => slot === first?.slot).sort((a, b) => a.replica - b.replica);
  const letters = ofSlot.flatMap(
    ({ commands: [request], cursor }) =>
      (request && values.letterOfRequest(request.client, request.timestamp, cursor)) ?? [],
  );
  const decided = [...new Set(letters)];

  const answer = work.acceptances.slice().find(({ cursor }) => cursor > (first?.cursor ?? start));
  if (answer === undefined) return { decided, wait: null, leavesBehind: false };
  const deadline =
    index.timeOf(answer.cursor - 1) + lieLimits.slackInDelays * run.assembly.plan.network.delay.max;
  const inTime = ofSlot.filter(({ cursor }) => index.timeOf(cursor - 1) <= deadline);
  const leavesBehind = honest.some(
    (id) => replicas[id]?.status !== 'crashed' && !inTime.some(({ replica }) => replica === id),
  );
  return { decided, wait: answer.latency, leavesBehind };
}
