/**
 * Adds the recording of one run to a judgement. Until then, a run has only kept the arguments of its steps.
 */
import { copyValue } from '../../../../assembly/custom/recorder.ts';
import type { Grammar } from '../../../../core/kernel/grammar.ts';
import { remembered } from '../../../../core/kernel/maps/remembered.ts';
import { toReceived } from '../../../../protocols/kit/small/messages.ts';
import type { StageJudgement } from '../../model/judgement.ts';
import { recordingLimits as limits, type ShownStep } from '../../model/recording.ts';
import { drawnRuns } from '../diagram.ts';
import { listHonestSteps } from '../facts.ts';
import { fieldKind } from '../stored-attack.ts';
import { describeStep, type MessageReader } from './steps.ts';
import { ValueTable } from './values.ts';

/** @param check without it, the first check that failed */
export function withRecording(
  judgement: StageJudgement,
  check: number = judgement.checks.findIndex(({ status }) => status === 'failed'),
): StageJudgement {
  const replay = judgement.checks[check]?.replay;
  const drawn = replay && drawnRuns.get(replay);
  if (!replay || !drawn) return judgement;
  const { run, moments } = drawn;
  const [table, read] = [new ValueTable(), createReader(run.manifest.grammar)];
  const events = listHonestSteps(run);
  // The steps of the trail come first, so that no limit leaves them out.
  const trail = events.filter(({ index }) => replay.trail.some(({ event }) => event === index));
  const steps: ShownStep[] = [];
  for (const event of new Set([...trail, ...events])) {
    if (steps.length === limits.steps || table.characters > limits.characters || table.work > limits.work)
      break;
    const recorded = run.recorder.stepAt(event.index);
    if (recorded === undefined) continue;
    steps.push({
      ...describeStep(event, recorded, read, table, run.solves === 'broadcast'),
      at: moments[event.index] ?? 0,
    });
    table.characters += JSON.stringify(steps.at(-1)).length;
  }
  steps.sort((a, b) => a.at - b.at || a.replica - b.replica || a.event - b.event);
  const omittedSteps = events.length - steps.length;
  return { ...judgement, recording: { steps, omittedSteps, values: table.values } };
}

function createReader(grammar: Grammar): MessageReader {
  const kinds = grammar.types.map(({ type, fields }) => [
    type,
    Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, fieldKind(field, grammar)])),
  ]);
  const messages = Object.fromEntries(kinds);
  return remembered((message: object) => {
    try {
      return Object(copyValue(toReceived(messages, Object(message))));
    } catch {
      // A liar can send what no handler would get.
      return { type: 'a malformed message', from: Reflect.get(message, 'replica') };
    }
  });
}
