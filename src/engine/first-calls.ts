/**
 * The part of the engine that opens and plays a run. The worker starts with it, and loads the other services
 * (engine.ts) when the page first calls one of them.
 */
import { modulesIn } from '../assembly/ledger.ts';
import { invariant } from '../core/kernel/assert.ts';
import type { StartWorker } from '../core/run/worker-host.ts';
import { type Keeping, limits } from '../session/limits.ts';
import { loadingService } from '../session/loading/service.ts';
import { answer, type Service } from '../session/open/call.ts';
import { OpenSession } from '../session/open/open-session.ts';
import { playbackService } from '../session/playback/service.ts';
import { verdictService } from '../session/verdicts/service.ts';

export const firstServices = [loadingService, playbackService, verdictService] as const;

export type Answers = Record<string, (...asked: unknown[]) => Promise<unknown>>;

/** Without `startWorker`, all replicas run on the engine's thread. */
export function createSession(startWorker: StartWorker | null, keeping: Keeping = limits): OpenSession {
  return new OpenSession(
    startWorker,
    keeping,
    async (plan) => (modulesIn(plan).length === 0 ? [] : (await import('./labs.ts')).narratorsOf(plan)),
    async (id) => (await import('./captions.ts')).commentaryOf(id),
  );
}

/** The calls of these services, by name. */
export function callsOf(session: OpenSession, services: readonly Service[]): Answers {
  const calls: Answers = {};
  for (const service of services)
    for (const [name, call] of Object.entries(service(session))) {
      invariant(!(name in calls), `expected one call named ${name}, found two`);
      calls[name] = (...asked) => answer(session, call, asked);
    }
  return calls;
}
