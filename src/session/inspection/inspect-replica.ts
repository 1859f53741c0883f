/** One replica in full, for the Inspector: its protocol's state, its ledger and its receipts. */

import type { AccountProof, StateTable } from '../../core/kernel/application.ts';
import type { Digest, ReplicaId } from '../../core/kernel/ids.ts';
import type { ReplicaDetail } from '../../core/kernel/present.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { proveAccount } from '../../core/ledger/account-proof.ts';
import { applicationAt } from '../../core/run/replica-process.ts';
import { sentenceCase } from '../../core/text/names.ts';
import { blockNameIn } from '../history/block-names.ts';
import { limits } from '../limits.ts';
import { visibleFrame } from '../local-view/visible.ts';
import { noSuchReplica, type Problem } from '../open/call.ts';
import type { LocalView } from '../open/local-view.ts';
import type { PageRun } from '../run/page-run.ts';
import { changesState, listTransitions, type Transition } from './transitions.ts';

export interface ReplicaInspection {
  readonly replica: ReplicaId;
  readonly detail: ReplicaDetail | null;
  readonly root: Digest | null;
  readonly tables: readonly StateTable[];
  /** Newest first, up to a limit. */
  readonly receipts: readonly ReceiptLine[];
  /** The transitions of its statecharts up to this moment, newest first, up to a limit. Only on request. */
  readonly history?: readonly Transition[];
  /** Only on request, and while the replica is up. */
  readonly proof?: AccountProof;
}

/** Optional parts of a replica's inspection. */
export interface ReplicaMore {
  readonly history?: true;
  /** The account to prove. */
  readonly account?: number;
}

export interface ReceiptLine {
  readonly slot: number;
  readonly text: string;
  readonly code: number;
  readonly name: string;
}

export function inspectReplica(
  run: PageRun,
  cursor: number,
  replica: ReplicaId,
  more: ReplicaMore = {},
  localView: LocalView | null = null,
): ReplicaInspection | Problem {
  const { assembly, recording } = run;
  const { manifest } = assembly;
  const application = applicationAt(assembly, replica);
  const wrong = noSuchReplica(run, replica);
  if (wrong !== null) return wrong;
  const picture = recording.pictureAt(cursor);
  const state = picture.replicas[replica]?.status === 'crashed' ? null : recording.stateAt(replica, cursor);
  const ctx = { ...run.contextOf(replica), bugs: new Set(run.assembly.plan.bugs) };
  const view = state === null ? null : application.describe(state.application);
  return {
    replica,
    detail: state && withViewWord(manifest, manifest.describe(state.protocol, ctx)),
    root: view?.root ?? null,
    tables: view?.tables ?? [],
    receipts: listReceipts(run, cursor, replica),
    ...(more.history === true && { history: listHistory(run, cursor, replica, localView) }),
    ...(more.account !== undefined &&
      state !== null && { proof: proveAccount(state.application, more.account) }),
  };
}

function listHistory(
  run: PageRun,
  cursor: number,
  replica: ReplicaId,
  view: LocalView | null,
): readonly Transition[] {
  const history = listTransitions(run, cursor, replica).filter(changesState).slice(0, limits.transitions);
  if (history.every(({ about }) => about === undefined)) return history;
  const frame = run.withBoard(view === null ? run.frame(cursor) : visibleFrame(view, run.frame(cursor)));
  return history.map((transition) => {
    const { about } = transition;
    if (about === undefined) return transition;
    const name = typeof about === 'number' ? `leader of round ${about}` : blockNameIn(run, frame, about);
    return { ...transition, title: sentenceCase(name ?? 'a block') };
  });
}

/** Adds the protocol's word for a view to the log. */
function withViewWord({ viewWord }: Manifest, detail: ReplicaDetail): ReplicaDetail {
  return viewWord === undefined ? detail : { ...detail, log: { ...detail.log, viewWord } };
}

/** Newest first. */
function listReceipts(run: PageRun, cursor: number, replica: ReplicaId): readonly ReceiptLine[] {
  const { executions } = run.recording.log.work;
  const { application } = run.assembly;
  const lines: ReceiptLine[] = [];
  let row = run.recording.log.work.executionsUpTo(cursor) - 1;
  for (; row >= 0 && lines.length < limits.receipts; row--) {
    const execution = executions.at(row);
    if (execution?.replica !== replica) continue;
    const { slot, commands, receipts } = execution;
    for (const [position, receipt] of (receipts ?? []).entries()) {
      const read = application.readReceipt(receipt);
      const text = application.describeOperation(commands[position]?.operation ?? '');
      lines.push({ slot, text, code: read?.code ?? -1, name: read?.name ?? 'unreadable' });
    }
  }
  return lines;
}
