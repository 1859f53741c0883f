/**
 * Reads what the judge's worker says, and gives up on one that hangs. The draft may have written any of it.
 */
import * as v from 'valibot';
import { remembered } from '../../../../core/kernel/maps/remembered.ts';
import { judgementSchema, type StageJudgement } from '../../model/judgement.ts';
import { HEARTBEAT, workerLimits as limits, timedOut, unjudged } from '../../workers/messages.ts';
import { startCountdown } from './countdown.ts';

/** All jobs of an attempt have the same signal, so they share this limit. */
const waitForTotalLimit = remembered(
  (signal: AbortSignal) => new Promise<void>((end) => startCountdown(limits.totalSeconds, signal, end)),
);

/** Resolves with the last judgement of one job. The signal ends the time limits. */
export function readReports(
  port: Pick<MessagePort, 'onmessage'>,
  onProgress: (judgement: StageJudgement) => void,
  signal: AbortSignal,
): Promise<StageJudgement> {
  return new Promise((resolve) => {
    const allow = (seconds: number, expected: string): (() => void) =>
      startCountdown(seconds, signal, () => resolve(timedOut(expected, seconds)));
    const onHeartbeat = allow(limits.silentSeconds, 'code that ends and fits into the memory');
    const onReport = allow(limits.answerSeconds, 'a run that ends');
    void waitForTotalLimit(signal).then(() =>
      resolve(timedOut('code that is fast enough for the search', limits.totalSeconds)),
    );
    const start = performance.now();
    let messages = 0;
    /** A recording is large, so later reports of progress do not repeat it. */
    let recording: StageJudgement['recording'];
    port.onmessage = ({ data }: MessageEvent<unknown>) => {
      const seconds = (performance.now() - start) / 1_000;
      if (++messages > limits.messages + seconds * limits.messagesPerSecond)
        return resolve(unjudged('Expected a few answers from the judge, found a flood.'));
      onHeartbeat();
      if (data === HEARTBEAT) return;
      onReport();
      const judgement = parseReport(data);
      recording ??= judgement.recording;
      if (judgement.status === 'running') onProgress({ ...judgement, recording });
      else resolve(judgement);
    };
  });
}

function parseReport(data: unknown): StageJudgement {
  try {
    const json = v.parse(v.pipe(v.string(), v.maxLength(limits.characters)), data);
    return v.parse(judgementSchema, JSON.parse(json), { abortEarly: true });
  } catch (error) {
    const path = v.isValiError(error) ? v.getDotPath(error.issues[0]) : null;
    return unjudged(`Expected an answer from the judge, found other data${path ? `, at ${path}` : ''}.`);
  }
}
