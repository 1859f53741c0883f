/**
 * Runs one compiled draft and judges it, inside the sandboxed frame (ADR 12). The draft runs behind the
 * same inner fence as under `grade`. Still, the thread serves one draft, and the page checks all that it
 * says.
 */
import { evaluateFenced, lockDown } from '../../../assembly/custom/fence.ts';
import type { ProtocolModule } from '../../../assembly/custom/manifest.ts';
import { describeError, setScriptAddress } from '../../../assembly/custom/watch.ts';
import { wholeSentence } from '../../../core/text/names.ts';
import type { StageJudgement } from '../model/judgement.ts';
import type { JudgeThread } from '../schedule.ts';
import { createJudge } from '../service/judge.ts';
import { withRecording } from '../service/recording/record.ts';
import { HEARTBEAT, type JudgeTask, unjudged, workerLimits } from './messages.ts';

const lockedDown = lockDown();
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
    await lockedDown;
    thread ??= createJudge({ ...loadDraft(code), onAlive }, request);
    const judgement = await thread(part, onProgress);
    send(withRecording(judgement, request.record));
  } catch (error) {
    send(unjudged(wholeSentence(describeError(error, 'a protocol that the simulator can run'))));
  }
}

function loadDraft(code: string): ProtocolModule {
  // The judge repeats each step very often, so only the recording shows what a draft logs.
  const silent = Object.fromEntries(Object.keys(console).map((name) => [name, () => {}]));
  return evaluateFenced(code, evaluate, silent);
}

/** A script with an address has rows and columns in the stack traces of every browser. */
function evaluate<T>(script: string): T {
  const address = URL.createObjectURL(new Blob([`self.draft = ${script}`], { type: 'text/javascript' }));
  setScriptAddress(address);
  importScripts(address);
  return Reflect.get(self, 'draft');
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
