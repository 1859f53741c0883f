/**
 * Calls across a worker border, with birpc. Where the browser has no workers or forbids them, the same
 * program runs on the page's thread, which is then blocked while it computes.
 */
import { type BirpcReturn, createBirpc } from 'birpc';
import { createCopyPostponer } from './postpone-copy.ts';

/** A message of birpc. In an answer, `r` is the result. */
export interface RpcMessage {
  readonly r?: unknown;
}

type Listener = (message: RpcMessage) => void;

/** The program's end of the border. */
export interface Port {
  readonly post: (message: RpcMessage, transfer?: ArrayBuffer[]) => void;
  readonly on: (listener: Listener) => void;
}

/** Vite's event for a failed `import()`. A worker passes it on to the page, which offers to try again. */
const NOT_LOADED = 'vite:preloadError';

/** The port of a program that runs in a worker. */
export const workerPort: Port = {
  post: (message, transfer = []) => self.postMessage(message, { transfer }),
  on(listener) {
    self.addEventListener('message', ({ data }: MessageEvent<RpcMessage>) => listener(data));
    self.addEventListener(NOT_LOADED, () => self.postMessage(NOT_LOADED));
  },
};

interface Program {
  /** For the error with which calls reject when it stops. */
  readonly name: string;
  readonly startWorker: () => Worker;
  /** Loads the function by which the worker serves its port. */
  readonly loadHere: () => Promise<(port: Port) => void>;
  /** What the program may call on the page. */
  readonly callbacks?: object;
  readonly deserialize?: (message: RpcMessage) => RpcMessage;
}

export interface Connection<Calls extends object> {
  readonly calls: BirpcReturn<Calls, object>;
  close(): void;
}

export function connect<Calls extends object>(program: Program): Connection<Calls> {
  const { name, startWorker, loadHere, callbacks = {}, deserialize = (message) => message } = program;
  const fail = (problem: string) =>
    void calls.$rejectPendingCalls(({ reject }) => reject(new Error(`${name} stopped: ${problem}`)));
  const postponeCopy = createCopyPostponer();
  let receive: Listener | null = null;
  let line: Line | null = null;
  // A program that could not be loaded has no state yet, so the next call starts it again.
  const loadOrForget = () =>
    loadHere().catch((reason: unknown) => {
      line = null;
      throw reason;
    });
  const port: Port = {
    post(message) {
      postponeCopy();
      // The first call starts the program.
      line ??= openLine(startWorker, loadOrForget, (answer) => receive?.(answer), fail);
      line.post(message);
    },
    on(listener) {
      receive = listener;
    },
  };
  // A long simulation is no fault, so a call has no time limit.
  const calls = createBirpc<Calls, object>(callbacks, { ...port, deserialize, timeout: -1 });
  return { calls, close: () => line?.close() };
}

interface Line {
  readonly post: Listener;
  close(): void;
}

/** The page's end. If the worker fails before its first message, the page's thread takes over its calls. */
function openLine(
  startWorker: Program['startWorker'],
  loadHere: Program['loadHere'],
  receive: Listener,
  fail: (problem: string) => void,
): Line {
  const serveHere = () => onThisThread(loadHere, receive, fail);
  const worker = tryToStart(startWorker);
  let send: Listener = worker === null ? serveHere() : (message) => worker.postMessage(message);
  /** Null once it is known who answers. */
  let unanswered: RpcMessage[] | null = worker === null ? null : [];
  worker?.addEventListener('message', ({ data }: MessageEvent<RpcMessage | typeof NOT_LOADED>) => {
    unanswered = null;
    if (data === NOT_LOADED) self.dispatchEvent(new Event(NOT_LOADED));
    else receive(data);
  });
  worker?.addEventListener('error', ({ message }) => {
    if (unanswered === null) return fail(message);
    worker.terminate();
    send = serveHere();
    for (const call of unanswered) send(call);
    unanswered = null;
  });
  return {
    post(message) {
      unanswered?.push(message);
      send(message);
    },
    close: () => worker?.terminate(),
  };
}

function tryToStart(startWorker: Program['startWorker']): Worker | null {
  try {
    return startWorker();
  } catch {
    return null;
  }
}

/** Returns the function that sends a message to the program, once that is loaded. */
function onThisThread(
  loadHere: Program['loadHere'],
  post: Listener,
  fail: (problem: string) => void,
): Listener {
  const listening = loadHere().then((serve) => new Promise<Listener>((on) => serve({ post, on })));
  return (message) =>
    void listening.then(
      (listener) => listener(message),
      (reason: unknown) => fail(String(reason)),
    );
}
