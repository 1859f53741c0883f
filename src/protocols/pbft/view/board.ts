/** The board of PBFT: the view and the log, and during a view change what each replica carries over. */
import {
  type BoardEntry,
  type BoardVariable,
  type BoardView,
  type BoardVotes,
  type DescribeContext,
  type ReplicaId,
  votesFor,
} from '../../kit/index.ts';
import { messages, nullDigest, type ViewChange } from '../messages.ts';
import { entriesOf, isActive, type PbftState, type SlotState } from '../state.ts';
import { type Cluster, clusterOf, commitsNeeded, preparesNeeded, viewChangesNeeded } from '../turn.ts';
import { changesFor } from '../view-change/change.ts';
import { slotPhase } from './glyph.ts';

export const board: BoardView<PbftState> = {
  kind: 'logs',
  variables,
  entries: (state, ctx) => entriesOf(state).flatMap((entry) => boardEntry(state, entry, ctx) ?? []),
  windowEnd: ({ stable }, { options }) => stable.slot + options.windowSlots,
  dropsBy: ['pbft/new-view', 'pbft/certified'],
};

function variables(state: PbftState, ctx: DescribeContext): readonly BoardVariable[] {
  const { view } = state;
  const isChanging = !isActive(state);
  const reported = isChanging ? (ownReport(state, ctx)?.prepared ?? []) : [];
  const carried = reported.map(({ proposal }) => proposal.digest).filter((digest) => digest !== nullDigest);
  return [
    {
      name: 'view',
      text: isChanging ? `wants view ${view}` : String(view),
      meaning: isChanging
        ? 'It has left its view, and waits for the NEW-VIEW.'
        : 'The view that it works in.',
      ...(isChanging && {
        counts: `votes for view ${view}`,
        votes: boardVotes('VIEW-CHANGE', changesFor(state, view), ctx),
      }),
    },
    {
      name: 'carries over',
      text: isChanging && carried.length === 0 ? 'nothing' : '',
      meaning: 'Its VIEW-CHANGE reports each value that it has prepared since its last stable checkpoint.',
      values: carried,
      isIdle: !isChanging,
    },
  ];
}

/** A liar may have sent another VIEW-CHANGE than the one that it holds. */
function ownReport(state: PbftState, ctx: DescribeContext): ViewChange | null | undefined {
  const sent = ctx.lastSent?.('VIEW-CHANGE');
  if (messages.isWellFormed(sent) && sent.type === 'VIEW-CHANGE' && sent.view === state.view) return sent;
  return state.changes[ctx.self];
}

/** A prepared certificate stays when a view ends, so its value is held until a new proposal comes. */
function boardEntry(state: PbftState, entry: SlotState, ctx: DescribeContext): BoardEntry | null {
  const { slot, proposal, prepared, certificate } = entry;
  const held = certificate ?? proposal ?? prepared?.proposal;
  if (held === undefined) return null;
  const { digest, view } = held;
  const phase = certificate === null && proposal === null ? 'prepared' : slotPhase(state, entry);
  // Until a second view has begun, all entries are of view 0.
  const namesView = state.view > (isActive(state) ? 0 : 1);
  const shown = {
    slot,
    ...(namesView && { view }),
    phase,
    value: digest === nullDigest ? null : digest,
  };
  if (phase === 'pre-prepared' && proposal !== null) {
    const prepares = [proposal, ...votesFor(entry.prepares, digest)];
    return { ...shown, stage: 'held', votes: boardVotes('PREPARE', prepares, ctx) };
  }
  // Without the commit phase, the PREPAREs decided.
  if (certificate?.commits.length === 0 && prepared !== null) {
    return {
      ...shown,
      stage: 'final',
      votes: boardVotes('PREPARE', [prepared.proposal, ...prepared.prepares], ctx),
    };
  }
  const votes = boardVotes('COMMIT', certificate?.commits ?? votesFor(entry.commits, digest), ctx);
  return { ...shown, stage: phase === 'prepared' ? 'backed' : 'final', votes };
}

const votesNeeded = {
  PREPARE: (cluster: Cluster): number => preparesNeeded(cluster) + 1,
  COMMIT: commitsNeeded,
  'VIEW-CHANGE': viewChangesNeeded,
};

function boardVotes(
  type: keyof typeof votesNeeded,
  votes: readonly { readonly replica: ReplicaId }[],
  ctx: DescribeContext,
): BoardVotes {
  return { type, from: votes.map(({ replica }) => replica), needed: votesNeeded[type](clusterOf(ctx)) };
}
