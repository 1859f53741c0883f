/** Reads what became of each request, and which of them each replica has executed. */
import type { Assembly } from '../../assembly/assemble.ts';
import type { ClientId, Digest, ReplicaId } from '../../core/kernel/ids.ts';
import type { LogEntry } from '../../core/sim/world/reference-log.ts';
import type { RequestOutcome } from '../frames/outcome.ts';

interface Requests {
  readonly requests: readonly RequestOutcome[];
  /** By replica, as indexes into `requests`. */
  readonly logs: readonly (readonly number[])[];
}

export function readRequests(assembly: Assembly): Requests {
  const { replicas, monitor } = assembly.engine.state;
  const { world } = monitor;
  const last = Number.MAX_SAFE_INTEGER;
  const requests = listRequests(assembly).sort((a, b) => (a.sentAt ?? last) - (b.sentAt ?? last));
  const indexes = new Map(requests.map((request, index) => [idOf(request), index]));
  // Equal logs share their entries, so each is read once.
  const heads = replicas.map((_, id) => world.decidedLog(id));
  const byHead = new Map([...new Set(heads)].map((head) => [head, listExecuted(head, indexes)]));
  const logs = heads.map((head) => byHead.get(head) ?? []);
  if (!world.faultsNow().ever?.diskless.length) return { requests, logs };

  const held = new Set(logs.filter((_, id) => !world.hasLied(id)).flat());
  const isLost = (request: RequestOutcome, index: number): boolean =>
    request.wait !== null && !held.has(index) && isGoneFromDisks(assembly, request);
  return {
    requests: requests.map((request, index) => ({ ...request, isLost: isLost(request, index) })),
    logs,
  };
}

function idOf({ client, timestamp }: { readonly client: ClientId; readonly timestamp: number }): string {
  return `${client} ${timestamp}`;
}

/** A client numbers its requests from 1, in the order of its queue. */
function listRequests({ engine, application }: Assembly): RequestOutcome[] {
  const { clients, counts, monitor } = engine.state;
  const answers = new Map(counts.acceptedRequests.map((answer) => [idOf(answer), answer]));
  const repeats = new Map<string, number>();
  return clients.flatMap(({ id: client, queue, outstanding }) =>
    queue.map(({ operation, to }, index): RequestOutcome => {
      const timestamp = index + 1;
      const answer = answers.get(idOf({ client, timestamp }));
      const open = outstanding?.request.timestamp === timestamp ? outstanding : null;
      const executed = monitor.world.resultsOf(client, timestamp).find(({ sound }) => sound);
      const isRefused = executed && (application.readReceipt(executed.receipt)?.code ?? 0) !== 0;
      // A client may ask the same question twice.
      const content = `${client} ${operation}`;
      repeats.set(content, (repeats.get(content) ?? 0) + 1);
      return {
        key: `${content} ${repeats.get(content)}`,
        client,
        timestamp,
        name: null,
        sentAt: answer ? answer.at - answer.latency : (open?.sentAt ?? null),
        onlyTo: to ?? null,
        wait: answer?.latency ?? null,
        slot: executed?.slot ?? null,
        result: executed === undefined ? null : isRefused ? 'refused' : 'done',
        isLost: false,
      };
    }),
  );
}

function listExecuted(head: LogEntry | null, indexes: ReadonlyMap<string, number>): readonly number[] {
  const entries: LogEntry[] = [];
  for (let entry = head; entry !== null; entry = entry.previous) entries.push(entry);
  const requests = entries.reverse().flatMap(({ execute }) => execute);
  return [...new Set(requests.flatMap((request) => indexes.get(idOf(request)) ?? []))];
}

/** A replica that has only restarted still has the request on its disk, and may execute it again. */
function isGoneFromDisks(assembly: Assembly, { slot }: RequestOutcome): boolean {
  const { counts, monitor, replicas } = assembly.engine.state;
  const { world } = monitor;
  const diskless = world.faultsNow().ever?.diskless ?? [];
  const commit = counts.commits.find((candidate) => candidate.slot === slot);
  if (commit === undefined) return false;
  const keeps = (id: ReplicaId): boolean =>
    !diskless.includes(id) && (commit.replicas.includes(id) || mayStore(assembly, id, commit.digest));
  return !replicas.some((_, id) => !world.hasLied(id) && keeps(id));
}

/** Only a board of logs tells what a replica stores. Any other replica may have the value. */
function mayStore({ host, manifest, plan }: Assembly, self: ReplicaId, digest: Digest | null): boolean {
  const { replicas, faults, options } = plan;
  const stored = manifest.board?.entries?.(host.lastMemory(self).protocol, {
    replicas,
    faults,
    options,
    self,
  });
  return stored?.some(({ value }) => value === digest) ?? true;
}
