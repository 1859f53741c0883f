/** The page's end of the compiler's worker. The worker starts at its first use, and stays. */
import compilerAddress from '../../workers/compiler.worker.ts?url';
import { type CompiledDraft, timedOut, workerLimits } from '../../workers/messages.ts';
import { startCountdown } from './countdown.ts';

let started: Promise<Worker> | null = null;

/** Rejects if the compiler cannot be loaded. The next call then tries again. */
export function startCompiler(): Promise<Worker> {
  started ??= createWorker().catch((error: unknown) => {
    started = null;
    throw error;
  });
  return started;
}

/** The download may take any time. The first answer shows that it has ended. */
async function createWorker(): Promise<Worker> {
  const worker = new Worker(compilerAddress, { type: 'module' });
  await new Promise((resolve, reject) => {
    worker.onerror = reject;
    ask(worker, '', resolve);
  });
  return worker;
}

export async function compileDraft(source: string): Promise<CompiledDraft> {
  const worker = await startCompiler();
  const done = new AbortController();
  const { answerSeconds: seconds } = workerLimits;
  return new Promise<CompiledDraft>((resolve) => {
    ask(worker, source, resolve);
    startCountdown(seconds, done.signal, () => {
      worker.terminate();
      started = null;
      resolve({ mistake: timedOut('code that compiles', seconds) });
    });
  }).finally(() => done.abort());
}

function ask(worker: Worker, source: string, onAnswer: (answer: CompiledDraft) => void): void {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }: MessageEvent<CompiledDraft>) => {
    port1.close();
    onAnswer(data);
  };
  worker.postMessage(source, [port2]);
}
