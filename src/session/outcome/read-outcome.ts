/** Reads the outcome from a copy that has been played to its end. */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { listControlled } from '../choices/control.ts';
import { withRepairs } from '../faults/repairs.ts';
import type { Frame } from '../frames/frame.ts';
import { isHeldBack } from '../frames/holding.ts';
import type { Outcome, OutcomeValue } from '../frames/outcome.ts';
import { listUndecided } from '../frames/undecided.ts';
import type { LoggedExecution } from '../history/work-log.ts';
import type { PageRun } from '../run/page-run.ts';
import type { PlayedCopy } from './play-to-end.ts';

type Results = Pick<Outcome, 'values' | 'waits' | 'open' | 'behind'>;

export function readOutcome({ run, ending }: PlayedCopy): Outcome {
  const frame = withRepairs(run, run.frame(run.length));
  const { marks, work } = run.recording.log;
  const alarm = marks.find(({ broken }) => broken !== undefined);
  const isHonest = (id: ReplicaId): boolean => frame.replicas[id]?.behaviour === 'honest';
  const executions = work.executions.slice().filter(({ replica }) => isHonest(replica));
  const [client, ...others] = frame.clients.filter(({ submitted }) => submitted > 0);
  const isOnlyClient = client !== undefined && others.length === 0;
  const { kind: board } = run.assembly.manifest.board ?? {};
  const isChain = board === 'tree' || board === 'graph';
  return {
    ending,
    at: alarm?.at ?? frame.at,
    violation: alarm?.broken ?? null,
    ...(frame.task ? readDecisions(run, frame, executions) : readPayments(run, frame, executions)),
    corrupted: frame.replicas.filter(({ corrupted }) => corrupted).map(({ id }) => id),
    leaderChanges: isChain ? 0 : countLeaderChanges(run, executions),
    crashedLeader: isChain ? null : findCrashedLeader(frame),
    playedLiars: [...listControlled(run, run.length)].sort((a, b) => a - b),
    isHolding: frame.inFlight.some((flight) => isHeldBack(flight, frame.at)),
    hasLostLiveness: frame.faulty.liveness.broken.some(({ kind }) => kind === 'count'),
    client: isOnlyClient ? { id: client.id, name: frame.names?.clients?.[client.id] } : null,
    did: frame.task?.did ?? null,
  };
}

function readDecisions(run: PageRun, frame: Frame, executions: readonly LoggedExecution[]): Results {
  const honest = frame.replicas.filter(({ behaviour }) => behaviour === 'honest');
  const names = new Set(honest.flatMap(({ decided }) => decided ?? []));
  return {
    values: [...names].map((name) => ({ key: name, name })),
    waits: executions.map(({ cursor }) => run.recording.log.index.timeOf(cursor - 1)),
    open: 0,
    behind: listUndecided(frame).map(({ id }) => id),
  };
}

function readPayments(run: PageRun, frame: Frame, executions: readonly LoggedExecution[]): Results {
  const { clients, monitor } = run.assembly.engine.state;
  const { answered, executedSlot } = monitor.world;
  const running = frame.replicas.filter(({ status }) => status !== 'crashed');
  const honest = running.filter(({ behaviour }) => behaviour === 'honest').map(({ id }) => id);
  return {
    values: listPayments(run, executions),
    waits: run.recording.log.work.acceptances.slice().map(({ latency }) => latency),
    open: clients.reduce((sum, { queue, next, outstanding }) => {
      return sum + queue.length - next + (outstanding === null ? 0 : 1);
    }, 0),
    behind: honest.filter((id) => executedSlot(id) < answered),
  };
}

/** The payments that the ledger has accepted. Of two executions of a slot, the later one counts. */
function listPayments(
  { assembly, recording }: PageRun,
  executions: readonly LoggedExecution[],
): readonly OutcomeValue[] {
  const decided = executions.filter(({ digest }) => digest !== undefined);
  const bySlot = new Map(decided.map((execution) => [execution.slot, execution]));
  return [...bySlot.values()].flatMap(({ commands, receipts, cursor }) =>
    commands.flatMap(({ client, timestamp, operation }, index) => {
      const code = assembly.application.readReceipt(receipts?.[index] ?? '')?.code ?? 0;
      if (code !== 0) return [];
      const name = recording.log.values.letterOfRequest(client, timestamp, cursor);
      return { key: `${client} ${operation}`, name };
    }),
  );
}

/** One replica's timeout already marks a new view, so a mark counts only if a decision has followed it. */
function countLeaderChanges(run: PageRun, executions: readonly LoggedExecution[]): number {
  const decisions = executions.filter(({ commands }) => commands.length > 0);
  let { leaders: current } = run.firstView;
  let changes = 0;
  for (const { kind, leaders = [], number: view = 0, slot } of run.recording.log.marks) {
    if (kind !== 'view' || leaders.length === 0) continue;
    const isNew = current.length > 0 && leaders.join() !== current.join();
    current = leaders;
    // Where views begin at 0 in every slot, the first leader of a slot replaces nobody.
    if (!isNew || (slot !== undefined && view === 0)) continue;
    const isOfSlot = (decision: LoggedExecution): boolean => slot === undefined || decision.slot === slot;
    if (decisions.some((decision) => isOfSlot(decision) && (decision.view ?? -1) >= view)) changes++;
  }
  return changes;
}

function findCrashedLeader({ replicas }: Frame): ReplicaId | null {
  const running = replicas.filter(({ status, behaviour }) => status !== 'crashed' && behaviour === 'honest');
  const [leader, ...others] = new Set(running.flatMap(({ glyph }) => glyph?.leaders ?? []));
  return leader !== undefined && others.length === 0 && replicas[leader]?.status === 'crashed'
    ? leader
    : null;
}
