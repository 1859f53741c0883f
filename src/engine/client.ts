/** The page's end of the worker border: each call of the engine is a message, and each answer a promise. */
import { connect } from '../session/threads/connect.ts';
import type { EngineApi } from './engine.ts';
import { joinsLists } from './lists-once.ts';

/**
 * Starts the engine in a worker if possible. Calls reject only when the engine itself fails.
 * @param name of the worker; "alone" runs all replicas in it, and starts no further one
 */
export function createEngineClient(name: 'engine' | 'alone' = 'engine'): EngineApi {
  const join = joinsLists();
  return connect<EngineApi>({
    name: 'the engine',
    startWorker: () => new Worker(new URL('./engine.worker.ts', import.meta.url), { type: 'module', name }),
    loadHere: () => import('./serve.ts').then((module) => module.serveEngine),
    deserialize: (message) => ({ ...message, r: join(message.r) }),
  }).calls;
}
