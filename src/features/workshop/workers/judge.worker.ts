/**
 * Runs one compiled draft and judges it, inside the sandboxed frame (ADR 12). The draft can change anything
 * in this thread, so the thread serves one draft, and the page checks all that it says.
 */
import type { ProtocolModule } from '../../../assembly/custom/manifest.ts';
import { describeError, setScriptAddress } from '../../../assembly/custom/watch.ts';
import { wholeSentence } from '../../../core/text/names.ts';
import type { StageJudgement } from '../model/judgement.ts';
import type { JudgeThread } from '../schedule.ts';
import { createJudge } from '../service/judge.ts';
import { withRecording } from '../service/recording/record.ts';
import { HEARTBEAT, type JudgeTask, unjudged, workerLimits } from './messages.ts';

let thread: JudgeThread | undefined;

self.addEventListener('message', ({ ports: [port] }: MessageEvent) => {
  if (port === undefined) return;
  port.onmessage = ({ data }: MessageEvent<JudgeTask>) => judge(data, port);
  port.postMessage(HEARTBEAT);
});

async function judge({ code, request, part }: JudgeTask, port: MessagePort): Promise<void> {
  const send = (judgement: StageJudgement): void => port.postMessage(JSON.stringify(judgement));
  const [isHeartbeatDue, isReportDue] = [createThrottle(), createThrottle()];
  let reported = '';
  function onAlive(): void {
    if (isHeartbeatDue()) port.postMessage(HEARTBEAT);
  }
  function onProgress(judgement: StageJudgement): void {
    const statuses = judgement.checks.map(({ status }) => status).join();
    if (isReportDue() || statuses !== reported) send(judgement);
    // The student can step through the first failure while the other attacks run.
    const isFirstFailure = statuses.includes('failed') && !reported.includes('failed');
    if (isFirstFailure && request.record === undefined) send(withRecording(judgement));
    reported = statuses;
  }
  try {
    thread ??= createJudge({ ...evaluate(code), onAlive }, request);
    const judgement = await thread(part, onProgress);
    send(withRecording(judgement, request.record));
  } catch (error) {
    send(unjudged(wholeSentence(describeError(error, 'a protocol that the simulator can run'))));
  }
}

/** A script with an address has rows and columns in the stack traces of every browser. */
function evaluate(code: string): ProtocolModule {
  const script = new Blob([`self.draft = (console) => ${code}`], { type: 'text/javascript' });
  const address = URL.createObjectURL(script);
  setScriptAddress(address);
  importScripts(address);
  // The judge repeats each step very often, so only the recording shows what a draft logs.
  return Reflect.get(self, 'draft')(new Proxy({}, { get: () => () => {} }));
}

function createThrottle(): () => boolean {
  let next = 0;
  return () => {
    const now = performance.now();
    if (now < next) return false;
    next = now + workerLimits.reportMs;
    return true;
  };
}
