/**
 * The part of the engine that opens and plays a run. The worker starts with it, and loads the other services
 * (engine.ts) when the page first calls one of them.
 */
import { listModules } from '../assembly/ledger.ts';
import { invariant } from '../core/kernel/assert.ts';
import type { StartWorker } from '../core/run/worker-host.ts';
import { limits, type RetentionLimits } from '../session/limits.ts';
import { loadingService } from '../session/loading/service.ts';
import { answerCall, type Service } from '../session/open/call.ts';
import { OpenSession } from '../session/open/open-session.ts';
import { paceService } from '../session/playback/pace-service.ts';
import { playbackService } from '../session/playback/service.ts';
import { verdictService } from '../session/verdicts/service.ts';

export const firstServices = [loadingService, playbackService, paceService, verdictService] as const;

export type Answers = Record<string, (...asked: unknown[]) => Promise<unknown>>;

/** Without `startWorker`, all replicas run on the engine's thread. */
export function createSession(
  startWorker: StartWorker | null,
  keeping: RetentionLimits = limits,
): OpenSession {
  return new OpenSession(
    startWorker,
    keeping,
    async (plan) =>
      listModules(plan).length === 0 ? [] : (await import('./narrators.ts')).loadNarrators(plan),
    (id) => import('./captions.ts').then((module) => module.loadCommentary(id)),
  );
}

export function makeCall(calls: object, name: string, asked: unknown[]): Promise<unknown> {
  const call: Answers[string] | undefined = Reflect.get(calls, name);
  invariant(call !== undefined, `expected a call of the engine, found ${name}`);
  return call(...asked);
}

export interface PartCaller {
  /** Makes another call, but answers `Unfinished` while that needs further parts with the same ticket. */
  answerPart(ticket: number, name: string, asked: unknown[], isLast?: boolean): Promise<unknown>;
}

export function partCaller(
  { longCalls }: OpenSession,
  answer: (name: string, asked: unknown[]) => Promise<unknown>,
): PartCaller {
  return {
    answerPart: (ticket, name, asked, isLast) =>
      longCalls.answerPart(ticket, () => answer(name, asked), isLast),
  };
}

/** The calls of these services, by name. */
export function collectCalls(session: OpenSession, services: readonly Service[]): Answers {
  const calls: Answers = {};
  for (const service of services)
    for (const [name, call] of Object.entries(service(session))) {
      invariant(!(name in calls), `expected one call named ${name}, found two`);
      calls[name] = (...asked) => answerCall(session, call, asked);
    }
  return calls;
}
