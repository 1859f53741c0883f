/** Collects the proposals and first votes that some replicas have received. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { PageRun } from '../../../session/run/page-run.ts';
import type { Statement } from '../model/statements.ts';

/** The first view is over long before. */
const MAX_EVENTS = 2_000;

export function statementsTo(
  run: PageRun,
  replicas: readonly ReplicaId[],
  cursor: number,
): readonly Statement[] {
  const { manifest } = run.assembly;
  const types = manifest.messages
    .filter(({ hue }) => hue === 'proposal' || hue === 'vote1')
    .map(({ type }) => type);
  return run.recording.slice(0, Math.min(cursor, MAX_EVENTS)).flatMap((event) => {
    if (event.kind !== 'replica' || event.input.kind !== 'message' || !replicas.includes(event.replica))
      return [];
    const { from, message } = event.input.envelope;
    const { type, view, slot, digest } = manifest.summary(message);
    if (typeof from !== 'number' || !types.includes(type) || view !== 0 || slot === null || digest === null)
      return [];
    // A replica may pass on what another one has signed.
    if ('replica' in message && message.replica !== from) return [];
    const payment = run.frame(event.index + 1).payments[digest] ?? null;
    return [{ from, to: event.replica, slot, digest, payment }];
  });
}
