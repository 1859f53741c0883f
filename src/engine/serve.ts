/** The engine's end of the worker border. It answers calls one at a time, in the order in which they came. */

import { createBirpc } from 'birpc';
import type { StartWorker } from '../core/run/worker-host.ts';
import type { Service } from '../session/open/call.ts';
import type { OpenSession } from '../session/open/open-session.ts';
import type { Port, RpcMessage } from '../session/threads/connect.ts';
import { featureCaller } from './feature-services.ts';
import { collectCalls, createSession, firstServices, makeCall, partCaller } from './first-calls.ts';
import { shortensLists } from './lists-once.ts';

export function serveEngine(port: Port, startWorker: StartWorker | null = null): void {
  const shorten = shortensLists();
  let before: Promise<unknown> = Promise.resolve();
  const inTurn = (work: () => unknown): Promise<unknown> => {
    const answered = before.then(work).then(shorten);
    before = answered.catch(() => null);
    return answered;
  };
  const session = createSession(startWorker);
  const answer = async (name: string, asked: unknown[]): Promise<unknown> => {
    for (const load of loadersFor(name)) {
      // A service that is there already keeps its state.
      if (!Object.hasOwn(calls, name)) Object.assign(calls, { ...(await load(session)), ...calls });
    }
    return makeCall(calls, name, asked);
  };
  const calls = {
    ...collectCalls(session, firstServices),
    ...featureCaller(session),
    ...partCaller(session, answer),
  };
  createBirpc(calls, {
    on: port.on,
    post: (message: RpcMessage) => port.post(message, findTransferables(message.r)),
    resolver:
      (name) =>
      (...asked) =>
        inTurn(() => answer(name, asked)),
    // The page then gets the error of an answer that cannot be sent, and does not wait for ever.
    onGeneralError: () => true,
  });
}

type LoadCalls = (session: OpenSession) => Promise<object>;

/** Where a call is looked for, from the smallest download to the whole engine with all protocols (ADR 10). */
function loadersFor(name: string): readonly LoadCalls[] {
  const likely = async (): Promise<readonly Service[]> => {
    if (name === 'outline') return [(await import('../session/outline/service.ts')).outlineService];
    if (name === 'story') return [(await import('../session/story/service.ts')).storyService];
    if (name === 'inside') return [(await import('../session/inspection/inside/service.ts')).insideService];
    if (name === 'majorities') return [(await import('../session/board/majorities.ts')).majorityService];
    if (name === 'arrows' || name === 'laneMarks')
      return [(await import('../session/timeline/diagram-service.ts')).diagramService];
    if (['listRuns', 'openRun', 'decidingMoment'].includes(name))
      return [(await import('../session/questions/service.ts')).questionService];
    return (await import('./session-calls.ts')).sessionServices;
  };
  return [
    async (session) => collectCalls(session, await likely()),
    async (session) => (await import('./engine.ts')).engineForSession(session),
  ];
}

/** The columns of an answer. They are transferred to the page, not copied. */
function findTransferables(answer: unknown): ArrayBuffer[] {
  if (typeof answer !== 'object' || answer === null) return [];
  return Object.values(answer).flatMap((column: unknown) =>
    ArrayBuffer.isView(column) && column.buffer instanceof ArrayBuffer ? [column.buffer] : [],
  );
}
