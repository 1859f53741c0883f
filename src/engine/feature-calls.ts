/** How a feature's screens call its service in the engine's worker. */
import type { Remote, Service } from '../session/open/call.ts';

/** The engine's one call for all features. It is untyped, so that the engine's type depends on no feature. */
export interface FeatureCaller {
  /** @param folder the one below src/features that holds the `service.ts`: "cut", or "course/lessons" */
  feature(folder: string, name: string, asked: unknown[]): Promise<unknown>;
}

/** A service's typed calls: `featureCalls<typeof service>(engine, folder)`. Import `service` as a type. */
export function featureCalls<Own extends Service>(
  engine: FeatureCaller,
  folder: string,
): Remote<ReturnType<Own>> {
  const caller =
    (name: string) =>
    (...asked: unknown[]) =>
      engine.feature(folder, name, asked);
  // With a `then`, the calls would pass for a promise.
  return new Proxy({} as Remote<ReturnType<Own>>, {
    get: (_, name) => (typeof name === 'string' && name !== 'then' ? caller(name) : undefined),
  });
}
