/** The newest batch and its dispute in the open run, read from the ledger of a replica. */
import { isRefusal } from '../../../assembly/assemble.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { snapshotToTrie } from '../../../core/ledger/application.ts';
import { createVerifier } from '../../../core/ledger/keys.ts';
import { paymentRules } from '../../../core/ledger/ledger-rules.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import type { Trie } from '../../../core/ledger/trie/trie.ts';
import type { LoggedExecution } from '../../../session/history/work-log.ts';
import type { PageRun } from '../../../session/run/page-run.ts';
import { judgeStep, samplePayments, updateScene } from '../game/read-scene.ts';
import { emptyScene, hasEnded, type ReplicaRoots, type Scene } from '../game/scene.ts';
import { readRollup, tipOf } from '../model/bridge/book.ts';
import { programsOf } from '../model/execution/program.ts';
import type { LocalLedger } from '../model/play/local-ledger.ts';
import { firstParticipants, participantsAfter } from '../model/play/participants.ts';
import { gainedSince, netWorths, type Participants } from '../model/play/scripts.ts';

export interface BatchStatus extends Scene {
  /** A challenge was refused after the batch had become final. */
  readonly isChallengeLate: boolean;
}

/** What is known after an execution. */
interface Known extends BatchStatus {
  readonly programs: LocalLedger['programs'];
  readonly participants: Participants;
  /** What everybody was worth before the batch with payments. */
  readonly worths: readonly bigint[] | null;
}

const known = new WeakMap<LoggedExecution, Known>();

export function batchStatusAt(run: PageRun, cursor: number, replica: ReplicaId): BatchStatus {
  const { work } = run.recording.log;
  const programs = programsOf(paymentRules, createVerifier(run.assembly.authenticator));
  const participants = firstParticipants(programs);
  let now: Known = { ...emptyScene, isChallengeLate: false, programs, participants, worths: null };
  for (const execution of work.executions.slice(0, work.executionsUpTo(cursor))) {
    if (execution.replica !== replica) continue;
    now = known.get(execution) ?? after(run, now, execution);
    known.set(execution, now);
  }
  const { programs: _programs, participants: _participants, worths: _worths, ...status } = now;
  return status;
}

export function replicaRootsAt({ assembly, recording }: PageRun, cursor: number): readonly ReplicaRoots[] {
  return Array.from({ length: assembly.plan.replicas }, (_, id) => {
    const state = recording.stateAt(id, cursor);
    if (state === null) return { id, root: null, hash: null };
    const ledger = snapshotToTrie(state.application);
    const view = createTrieView(ledger);
    const rollup = readRollup(view);
    return { id, root: rollup && tipOf(view, rollup).root, hash: ledger.hash };
  });
}

function after(run: PageRun, before: Known, execution: LoggedExecution): Known {
  const ledger = ledgerAt(run, execution, 0);
  const now = withRulings(run, withBatches(run, before, execution), execution);
  const { programs, participants, worths } = now;
  if (ledger === null || worths === null) return now;
  const scene = updateScene(now, ledger, participants, programs);
  return { ...now, ...scene, end: hasEnded(scene) ? gainedSince(worths, ledger, participants) : null };
}

function withBatches(run: PageRun, known: Known, execution: LoggedExecution): Known {
  const { application } = run.assembly;
  let now = known;
  for (const [at, { operation }] of execution.commands.entries()) {
    const row = application.readOperation(operation)?.row;
    if (row?.kind !== 'batch' || isRefusal(application, execution.receipts?.[at] ?? '')) continue;
    const before = ledgerAt(run, execution, 1);
    if (before === null) continue;
    const participants = participantsAfter(now.participants, now.programs, before, row);
    const executed = participants === now.participants ? undefined : participants.poster.runs.at(-1);
    const [payments, root] = [Number(row['transactions']), String(row['root'])];
    now = { ...now, participants };
    if (payments === 0) continue;
    const content = { payments, root, samples: executed ? samplePayments(executed, now.programs) : null };
    now = { ...now, ...emptyScene, content, isChallengeLate: false, worths: netWorths(before, participants) };
  }
  return now;
}

function withRulings(run: PageRun, known: Known, execution: LoggedExecution): Known {
  const { application } = run.assembly;
  let { judged, isChallengeLate } = known;
  for (const [at, { operation }] of execution.commands.entries()) {
    const row = application.readOperation(operation)?.row;
    const isRefused = isRefusal(application, execution.receipts?.[at] ?? '');
    if (row?.kind === 'challenge') isChallengeLate = isRefused && known.batch === 'final';
    const ledger = row?.kind === 'prove' && !isRefused ? ledgerAt(run, execution, 0) : null;
    if (ledger !== null) judged = judgeStep(known, ledger, known.participants, known.programs);
  }
  return { ...known, judged, isChallengeLate };
}

/** The ledger of the replica after the execution, or one event earlier. */
function ledgerAt({ recording }: PageRun, { replica, cursor }: LoggedExecution, earlier: 0 | 1): Trie | null {
  const state = recording.stateAt(replica, cursor - earlier);
  return state && snapshotToTrie(state.application);
}
