/**
 * Starts the judge's worker in a new sandboxed frame. The frame can fetch nothing, so it is sent the program.
 */
import frameAddress from '../../workers/frame.html?url';
import judgeAddress from '../../workers/judge.worker.ts?url';
import { workerLimits } from '../../workers/messages.ts';
import { startCountdown } from './countdown.ts';

let program: Promise<string> | null = null;

/** Rejects if the program cannot be loaded. The next call then tries again. */
export function fetchJudge(): Promise<string> {
  program ??= fetch(judgeAddress)
    .then((response) => (response.ok ? response.text() : Promise.reject(new Error(response.statusText))))
    .catch((error: unknown) => {
      program = null;
      throw error;
    });
  return program;
}

/** Resolves with the port of a worker that is ready. The signal removes the frame, which ends the worker. */
export async function openFrame(signal: AbortSignal): Promise<MessagePort> {
  const text = await fetchJudge();
  signal.throwIfAborted();
  const { port1, port2 } = new MessageChannel();
  const frame = Object.assign(document.createElement('iframe'), { src: frameAddress, hidden: true });
  signal.addEventListener('abort', () => {
    port1.close();
    frame.remove();
  });
  return new Promise((resolve, reject) => {
    frame.onload = () => {
      // The inner frame has no origin by which to address it.
      if (frame.contentWindow?.length) frame.contentWindow[0]?.postMessage(text, '*', [port2]);
      else reject(new Error('the frame did not load'));
    };
    port1.onmessage = () => resolve(port1);
    startCountdown(workerLimits.answerSeconds, signal, () => reject(new Error('the worker did not start')));
    document.body.append(frame);
  });
}
