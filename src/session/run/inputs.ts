/** What a run of a protocol with inputs has in place of clients and a ledger. */
import type { Assembly } from '../../assembly/assemble.ts';
import type { ClientId, Digest, ReplicaId } from '../../core/kernel/ids.ts';
import { nameOfValue } from '../../core/kernel/verdicts/values.ts';
import type { RecordedRun } from './on-disk.ts';

/** Nobody listens to its clients, so the page leaves them out. */
export function clientsShown({ manifest, plan }: Assembly): readonly ClientId[] {
  return manifest.spec?.values ? [] : plan.clients.map(({ id }) => id);
}

/** The last decision of a replica before the cursor. Its digest is null for "no value". */
export function decisionAt(
  { assembly, recording }: RecordedRun,
  replica: ReplicaId,
  cursor: number,
): { readonly digest: Digest | null; readonly name: string } | undefined {
  const values = assembly.manifest.spec?.values;
  if (!values) return undefined;
  const { work } = recording.log;
  const done = work.executions.findLast(
    (execution) => execution.replica === replica,
    work.executionsUpTo(cursor),
  );
  return done && { digest: done.digest ?? null, name: nameOfValue(values, done.digest ?? null) };
}
