/**
 * A task with `tools: deliver`, in which the learner hands the payments to the replicas. The learner's
 * deliveries take the place of those in an answer, and that answer explains the run which follows.
 */
import type { Problem } from '../../../../../session/open/call.ts';
import { sessionFile } from '../../../../../session/run/session-data.ts';
import { showsAccounts } from '../../../script/model/accounts.ts';
import { limits } from '../../../script/model/limits.ts';
import type { ScriptLine } from '../../../script/model/lines.ts';
import { expectedError, Mistake } from '../../../script/model/mistake.ts';
import { type ScriptState, stretchOf } from '../../../script/service/script-state.ts';
import { type Delivery, parseDeliveries } from '../../model/accounts.ts';
import type { LessonStep } from '../../model/lesson.ts';
import type { PlayedStep } from '../../model/played.ts';
import { REFUSALS } from '../../text/attempt.ts';
import { describeDeliveries, describePaid } from '../../text/deliveries.ts';
import { explainMove, startingAt } from '../answer-after.ts';
import type { Task } from '../picture-task.ts';
import type { Replay } from '../shot.ts';
import { letterPayments, readAccounts } from './accounts.ts';

export interface DeliveryTask extends Task {
  /** The line `tools:`. */
  readonly deliveryLine: ScriptLine;
}

export function readDeliveryTask(
  line: ScriptLine,
  step: LessonStep,
  scene: ScriptState,
  replay: Replay,
): DeliveryTask {
  if (!showsAccounts(scene.show))
    throw expectedError('the picture "accounts" for "tools: deliver"', scene.show, line.line);
  if (readAccounts(stretchOf(scene)).replicas.every(({ deliverable }) => deliverable.length === 0))
    throw new Mistake('expected a payment on its way to an honest replica, found none', line.line);
  const repeated = step.answers.find((answer) => answer.for !== undefined)?.for;
  if (repeated)
    throw expectedError('an answer without "for:" with "tools: deliver"', repeated.text, repeated.line);
  return { deliveryLine: line, step, scene, replay };
}

/** The step, in which the learner's run has replaced that of the answer with the same result. */
export async function withDeliveries(
  played: PlayedStep,
  task: DeliveryTask,
  did: string,
): Promise<PlayedStep | Problem> {
  const asked = parseDeliveries(did);
  if (asked.length > limits.gestures) return { problem: REFUSALS.tooMany };
  const { acted, made } = await deliver(asked, task);
  if (made.length === 0) return played;
  const { run, cursor } = acted;
  const preview = {
    ...played.shot,
    session: sessionFile(run.session),
    from: cursor,
    to: cursor,
    highlights: [],
  };
  const isReplaced = ({ text }: ScriptLine): boolean => text.startsWith('deliver the payment ');
  const { index, answer } = await explainMove(played, task, acted, isReplaced);
  const given = describeDeliveries(made);
  const own = { ...startingAt(answer, cursor), text: `Give ${given}.`, move: `You gave ${given}.`, preview };
  const text = describePaid(readAccounts(stretchOf(acted)), acted.show, answer.isRight);
  return { ...played, answers: played.answers.toSpliced(index, 1, own), attempt: { text, shot: preview } };
}

/** A delivery that is not possible, such as a repeated one, is skipped. */
async function deliver(
  asked: readonly Delivery[],
  { scene, deliveryLine, replay }: DeliveryTask,
): Promise<{ readonly acted: ScriptState; readonly made: readonly Delivery[] }> {
  const payments = letterPayments(stretchOf(scene));
  const made: Delivery[] = [];
  let acted = scene;
  for (const { letter, replica } of asked) {
    if (!readAccounts(stretchOf(acted)).replicas[replica]?.deliverable.includes(letter)) continue;
    const client = payments.find((payment) => payment.letter === letter)?.client;
    const text = `deliver the payment of ${client} to R${replica}`;
    acted = await replay.playOn([{ ...deliveryLine, key: 'do', text }], acted);
    made.push({ letter, replica });
  }
  return { acted, made };
}
